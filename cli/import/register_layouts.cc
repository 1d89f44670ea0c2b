#include "cli/import/register_layouts.h"

#include <algorithm>
#include <functional>
#include <map>
#include <system_error>

#include "cli/home/files.h"
#include "cli/home/home.h"
#include "node/registers/columns.h"
#include "node/registers/map_proposal.h"

namespace kimberlite::cli {
namespace {

using registers::RegisterMap;

/// Maximum number of stored layouts to search for a column. Offices accumulate layouts over the years.
constexpr std::size_t kLayoutsMax = 100;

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
    if (layouts.size() < kLayoutsMax) layouts.push_back(std::move(path));
  return layouts;
}

Result<RegisterMap> read_layout(const std::filesystem::path& path) {
  const auto text = read_file(path);
  return text ? registers::parse_register_map(*text, path.string()) : std::unexpected(text.error());
}

/// Returns a mapping for `labels` that is assembled from the other stored layouts. Newer layouts take precedence.
RegisterMap merge_layouts(const std::vector<std::string>& labels, const std::vector<std::filesystem::path>& layouts,
                          const std::string& event) {
  RegisterMap all;
  for (const auto& path : layouts) {
    const auto layout = read_layout(path);
    if (!layout || (!event.empty() && layout->event != event) || (!all.event.empty() && layout->event != all.event))
      continue;
    const std::size_t before = all.columns.size();
    for (const auto& [name, key] : layout->columns) {
      const bool is_here = std::ranges::find(labels, name) != labels.end();
      const bool is_new = std::ranges::none_of(
          all.columns, [&](const auto& one) { return one.first == name || (!key.empty() && one.second == key); });
      if (!is_here || !is_new || key == registers::kUndecidedKey) continue;
      all.columns.emplace_back(name, key);
      for (const auto part : {&RegisterMap::notation, &RegisterMap::empty})
        if (const auto setting = ((*layout).*part).find(name); setting != ((*layout).*part).end())
          (all.*part).insert(*setting);
    }
    if (all.columns.size() == before) continue;
    all.event = layout->event;
    all.defaults.insert(layout->defaults.begin(), layout->defaults.end());
    all.values.insert(layout->values.begin(), layout->values.end());
  }
  return all;
}

}  // namespace

std::filesystem::path imports_folder(const Context& context) {
  return std::filesystem::path(context.options.home) / "imports";
}

Result<RegisterMap> RegisterLayouts::load(const std::vector<std::string>& labels) {
  if (!load_home_genesis(context_.options)) return RegisterMap();
  file_ = registers::register_map_path(imports_folder(context_), labels, event_);
  std::error_code status;
  is_saved_ = std::filesystem::exists(file_, status);
  reviewed_ = is_saved_;
  if (is_saved_) return read_layout(file_);
  RegisterMap others = merge_layouts(labels, layouts_in(imports_folder(context_)), event_);
  reviewed_ = std::ranges::all_of(labels, [&](const std::string& label) {
    return registers::column_key(label) == registers::kProblemKey ||
           std::ranges::find(others.columns, label, [](const auto& one) { return one.first; }) != others.columns.end();
  });
  return others;
}

Result<void> RegisterLayouts::save_if_new(const registers::RegisterReading& reading) {
  if (file_.empty() || is_saved_) return {};
  TRY(make_folder(file_.parent_path()));
  return write_new_file(file_, registers::format_register_map(reading.map, reading.questions));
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
  return ExitCode::kOk;
}

}  // namespace kimberlite::cli
