#include "cli/import/register_layouts.h"

#include <algorithm>
#include <functional>
#include <map>
#include <system_error>

#include "cli/home/files.h"
#include "cli/home/home.h"
#include "node/registers/mapping/map_proposal.h"

namespace kimberlite::cli {
namespace {

using registers::RegisterMap;

/// Returns the layout files in `folder`, newest first.
std::vector<std::filesystem::path> layouts_in(const std::filesystem::path& folder) {
  std::multimap<std::filesystem::file_time_type, std::filesystem::path, std::greater<>> by_time;
  std::error_code status;
  for (const auto& entry : std::filesystem::directory_iterator(folder, status)) {
    const std::string name = entry.path().filename().string();
    if (name.starts_with("columns-") && name.ends_with(".toml"))
      by_time.emplace(std::filesystem::last_write_time(entry.path(), status), entry.path());
  }
  std::vector<std::filesystem::path> layouts;
  for (auto& [time, path] : by_time)
    if (layouts.size() < registers::kLayoutsMax) layouts.push_back(std::move(path));
  return layouts;
}

Result<RegisterMap> read_layout(const std::filesystem::path& path) {
  const auto text = read_file(path);
  return text ? registers::parse_register_map(*text, path.string()) : std::unexpected(text.error());
}

RegisterMap with_sorted_columns(RegisterMap map) {
  std::ranges::sort(map.columns);
  return map;
}

}  // namespace

std::filesystem::path imports_folder(const Context& context) {
  return std::filesystem::path(context.options.home) / "imports";
}

Result<registers::SavedMaps> RegisterLayouts::load(const std::string& layout) {
  registers::SavedMaps maps;
  saved_.reset();
  if (!load_home_genesis(context_.options)) return maps;
  file_ = imports_folder(context_) / ("columns-" + layout + ".toml");
  if (std::error_code status; std::filesystem::exists(file_, status)) {
    TRY_ASSIGN(saved_, read_layout(file_));
    maps.own = saved_;
  }
  for (const auto& path : layouts_in(imports_folder(context_)))
    if (auto other = read_layout(path); other && path != file_) maps.others.push_back(*std::move(other));
  return maps;
}

Result<void> RegisterLayouts::save(const registers::SheetReading& reading) {
  const bool has_questions = !std::ranges::all_of(reading.questions, &registers::Question::is_option);
  // Leave the file as the user wrote it unless there is something to add. An event sheet needs no file otherwise.
  const bool is_current = saved_ ? with_sorted_columns(*saved_) == with_sorted_columns(reading.map)
                                 : reading.kind == registers::SheetKind::kEvents;
  if (file_.empty() || (is_current && !has_questions)) return {};
  TRY(make_folder(file_.parent_path()));
  return replace_output_file(file_, registers::format_register_map(reading.map, reading.questions));
}

ExitCode write_template(const Context& context, const std::string& file) {
  const std::string text = registers::template_text();
  if (file == kStandardInput) {
    context.out << text;
    return ExitCode::kOk;
  }
  if (auto written = write_new_file(file, text); !written) return context.report(written.error());
  context.err << "Wrote " << file
              << ". Fill in one row for each certificate, save the file as CSV, then run `kimberlite import --check "
              << file << "`.\n";
  context.print_saved(file);
  return ExitCode::kOk;
}

}  // namespace kimberlite::cli
