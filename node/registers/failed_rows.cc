#include "node/registers/failed_rows.h"

#include <algorithm>
#include <map>

#include "node/registers/columns.h"
#include "node/registers/csv.h"
#include "node/registers/file_text.h"
#include "node/registers/table.h"
#include "proto/base/assert.h"
#include "proto/base/json_object.h"

namespace kimberlite::registers {
namespace {

namespace json = boost::json;

/// Error texts by line number.
using Problems = std::map<std::uint64_t, std::string>;

std::string failed_sheet(Table table, const ImportFile& file, const Problems& problems) {
  // A certificate may span several rows, and all of them must be copied.
  std::map<std::uint64_t, std::uint64_t> lasts;
  for (const ImportLine& line : file.lines)
    if (problems.contains(line.number)) lasts[line.number] = line.last;
  const auto known = std::ranges::find(table.names, kProblemKey, column_key);
  const auto column = static_cast<std::size_t>(known - table.names.begin());
  if (known == table.names.end()) table.names.emplace_back(kProblemKey);
  // The byte order mark makes spreadsheets open the file as UTF-8.
  std::string rows = "\xEF\xBB\xBF" + csv_row(table.names, table.separator);
  for (Row& row : table.rows) {
    auto failed = lasts.upper_bound(row.line);
    if (failed == lasts.begin() || std::prev(failed)->second < row.line) continue;
    row.cells.resize(std::max(row.cells.size(), table.names.size()));
    const auto problem = problems.find(row.line);
    row.cells[column] = problem == problems.end() ? std::string() : problem->second;
    rows += csv_row(row.cells, table.separator);
  }
  return rows;
}

std::string failed_objects(std::string_view text, const Problems& problems) {
  std::string rows;
  std::uint64_t number = 0;
  while (!text.empty()) {
    const std::string_view row = text.substr(0, text.find('\n'));
    text.remove_prefix(std::min(text.size(), row.size() + 1));
    const auto problem = problems.find(++number);
    if (problem == problems.end()) continue;
    auto object = parse_object(row, "json");
    if (object && !object->contains(kProblemKey)) {
      // Keep the original text, because serializing the object again would reformat its numbers.
      rows.append(row.substr(0, row.rfind('}'))).append(object->empty() ? "" : ",");
      rows += "\"" + std::string(kProblemKey) + "\":" + json::serialize(json::string(problem->second)) + "}\n";
    } else if (object) {
      (*object)[kProblemKey] = problem->second;
      rows += json::serialize(*object) + "\n";
    } else {
      rows.append(row).append("\n");  // the line is not a JSON object, so copy it without adding the error
    }
  }
  return rows;
}

}  // namespace

std::string failed_rows(std::string_view bytes, const ReadingOptions& options, const ImportFile& file,
                        const std::vector<Problem>& problems) {
  Problems by_line;
  for (const Problem& problem : problems) by_line[problem.line] = problem.text;
  if (options.format == ImportFormat::kSheet) {
    TableSource source = options.source;
    source.sheet = file.sheet;
    auto table = read_table(bytes, source);
    KIMBERLITE_ASSERT(table.has_value(), "a sheet that was imported can be read again");
    return failed_sheet(*std::move(table), file, by_line);
  }
  const auto text = text_of_file(bytes, options.source.encoding, options.source.name);
  KIMBERLITE_ASSERT(text.has_value(), "a text file that was imported can be read again");
  return failed_objects(*text, by_line);
}

}  // namespace kimberlite::registers
