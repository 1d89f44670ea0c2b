#include "cli/terminal/context.h"

#include <CLI/CLI.hpp>
#include <boost/json.hpp>
#include <vector>

#include "cli/terminal/colour.h"
#include "cli/terminal/table.h"
#include "proto/base/printable.h"
#include "proto/text/message_json.h"

namespace kimberlite::cli {
namespace {

/// An error can quote an argument of any length. A longer line keeps only its two ends, which have the cause and the
/// fix.
constexpr std::size_t kErrorLineBytesMax = 8'000;
constexpr std::size_t kErrorLineEndBytes = 250;

std::string shortened_error(const std::string& line) {
  if (line.size() <= kErrorLineBytesMax) return line;
  const std::size_t end = utf8_prefix(line, line.size() - kErrorLineEndBytes).size();
  return std::string(utf8_prefix(line, kErrorLineEndBytes)).append(" [...] ").append(line, end);
}

}  // namespace

CommandError::CommandError(Error cause, std::optional<ExitCode> exit_code)
    : error(std::move(cause)), code(exit_code.value_or(exit_code_of(error.reason))) {}

void Context::on_run(CLI::App& command, std::function<CommandResult()> chosen) {
  command.callback([this, run = std::move(chosen)] { action = run; });
}

void Context::print_saved(const std::string& file) const {
  print({{"outcome", "saved"}, {"file", file}}, "");
}

void Context::print(const boost::json::value& json, const std::string& text) const {
  out << (options.json ? boost::json::serialize(json) + '\n' : text);
}

void Context::print_table(const boost::json::array& rows,
                          std::initializer_list<std::pair<const char*, const char*>> columns) const {
  if (options.json) return print(rows, "");
  std::vector<std::string> headers;
  for (const auto& [header, key] : columns) headers.emplace_back(header);
  Table table(std::move(headers));
  for (const boost::json::value& row : rows) {
    std::vector<std::string> cells;
    for (const auto& [header, key] : columns) cells.push_back(json_text(row.at(key)));
    table.add(std::move(cells));
  }
  table.print(out);
}

ExitCode Context::report(const Error& error, std::optional<ExitCode> code) const {
  if (!first_error) first_error = error;
  // A configuration error may list one problem per line. Other messages can quote untrusted text, so escape their
  // newlines.
  const bool lines = error.reason == Reason::BAD_CONFIGURATION;
  err << coloured("error:", Colour::kBad, err) << ' '
      << (lines ? printable_lines(error.to_string()) : printable(shortened_error(error.to_string()))) << '\n';
  return code.value_or(exit_code_of(error.reason));
}

}  // namespace kimberlite::cli
