#include "node/tables/query_result.h"

#include <algorithm>
#include <boost/json.hpp>
#include <utility>

#include "proto/base/whole_number.h"

namespace kimberlite::tables {
namespace {

/// Column name suffixes of amounts that are stored in hundredths, each with the unit that is displayed.
constexpr std::pair<std::string_view, std::string_view> kHundredths[] = {{"centicarats", "ct"}, {"cents", "USD"}};

boost::json::object object_of(const QueryResult& result, const std::vector<QueryResult::Cell>& row) {
  boost::json::object object(row.size());
  for (std::size_t column = 0; column < row.size(); ++column) {
    const QueryResult::Cell& cell = row[column];
    if (cell.is_null) continue;
    const auto number = cell.is_number ? parse_whole_number<std::int64_t>(cell.text) : std::nullopt;
    object[result.columns[column]] = number ? boost::json::value(*number) : boost::json::value(cell.text);
  }
  return object;
}

constexpr std::pair<const char*, std::int64_t FlowSummary::*> kSummaryFigures[] = {
    {"all_centicarats", &FlowSummary::all_centicarats},
    {"unknown_centicarats", &FlowSummary::unknown_centicarats},
    {"unknown_basis_points", &FlowSummary::unknown_basis_points},
    {"possibly_unknown_centicarats", &FlowSummary::possibly_unknown_centicarats},
    {"presented_twice_centicarats", &FlowSummary::presented_twice_centicarats},
    {"presented_twice_certificates", &FlowSummary::presented_twice_certificates},
};
constexpr const char* kSummaryIds = "presented_twice_ids";

boost::json::object flow_summary_to_json(const FlowSummary& summary) {
  boost::json::object object;
  for (const auto& [name, member] : kSummaryFigures) object[name] = summary.*member;
  object[kSummaryIds] = boost::json::value_from(summary.presented_twice_ids);
  return object;
}

/// Returns nullopt if `json` has another shape.
std::optional<FlowSummary> flow_summary_from_json(const boost::json::value& json) {
  if (!json.is_object()) return std::nullopt;
  FlowSummary summary;
  for (const auto& [name, member] : kSummaryFigures) {
    const boost::json::value* figure = json.get_object().if_contains(name);
    if (figure == nullptr || !figure->is_int64() || figure->get_int64() < 0) return std::nullopt;
    summary.*member = figure->get_int64();
  }
  const boost::json::value* ids = json.get_object().if_contains(kSummaryIds);
  if (ids == nullptr || !ids->is_array()) return std::nullopt;
  for (const boost::json::value& id : ids->get_array()) {
    if (!id.is_string()) return std::nullopt;
    summary.presented_twice_ids.emplace_back(id.get_string());
  }
  return summary;
}

}  // namespace

std::vector<std::string> to_json_lines(const QueryResult& result) {
  std::vector<std::string> lines;
  for (const auto& row : result.rows) lines.push_back(boost::json::serialize(object_of(result, row)));
  return lines;
}

std::string to_json(const QueryResult& result) {
  boost::json::array rows;
  for (const auto& row : result.rows) rows.push_back(object_of(result, row));
  boost::json::array columns(result.columns.begin(), result.columns.end());
  boost::json::object object{{"columns", std::move(columns)}, {"rows", std::move(rows)}, {"more", result.more}};
  if (!result.next.empty()) object["next"] = result.next;
  if (result.height != 0) object["height"] = result.height;
  if (!result.time.empty()) object["time"] = result.time;
  if (!result.omits.empty()) object["omits"] = result.omits;
  if (result.summary) object["summary"] = flow_summary_to_json(*result.summary);
  return boost::json::serialize(object);
}

Result<QueryResult> query_result_from_json(std::string_view json) {
  boost::system::error_code error;
  const boost::json::value read = boost::json::parse(json, error);
  const auto wrong = [] {
    return fail(Reason::BAD_REQUEST, "answer", "the node's response is not a table",
                "Check that the address is that of a Kimberlite node.");
  };
  if (error || !read.is_object()) return wrong();
  const boost::json::value* columns = read.as_object().if_contains("columns");
  const boost::json::value* rows = read.as_object().if_contains("rows");
  const boost::json::value* more = read.as_object().if_contains("more");
  const boost::json::value* next = read.as_object().if_contains("next");
  const boost::json::value* height = read.as_object().if_contains("height");
  const boost::json::value* time = read.as_object().if_contains("time");
  if (columns == nullptr || !columns->is_array() || rows == nullptr || !rows->is_array()) return wrong();
  QueryResult result;
  result.more = more != nullptr && more->is_bool() && more->as_bool();
  if (next != nullptr && next->is_string()) result.next = next->as_string();
  if (height != nullptr && height->is_number()) result.height = height->to_number<std::uint64_t>(error);
  if (time != nullptr && time->is_string()) result.time = time->as_string();
  if (const boost::json::value* summary = read.as_object().if_contains("summary")) {
    result.summary = flow_summary_from_json(*summary);
    if (!result.summary) return wrong();
  }
  for (const boost::json::value& column : columns->as_array()) {
    if (!column.is_string()) return wrong();
    result.columns.emplace_back(column.as_string());
  }
  for (const boost::json::value& row : rows->as_array()) {
    if (!row.is_object()) return wrong();
    std::vector<QueryResult::Cell> cells;
    for (const std::string& column : result.columns) {
      const boost::json::value* cell = row.as_object().if_contains(column);
      if (cell == nullptr)
        cells.push_back({"", true, false});
      else if (cell->is_string())
        cells.push_back({std::string(cell->as_string()), false, false});
      else
        cells.push_back({boost::json::serialize(*cell), false, true});
    }
    result.rows.push_back(std::move(cells));
  }
  return result;
}

bool has_numbers(const QueryResult& result, std::size_t column) {
  return std::ranges::any_of(result.rows, [column](const auto& row) { return row[column].is_number; });
}

std::string readable_name(std::string_view column) {
  std::string name(column);
  for (const auto& [unit, shown] : kHundredths)
    if (name.ends_with(unit)) name.replace(name.size() - unit.size(), unit.size(), shown);
  for (char& c : name) c = c == '_' ? ' ' : c;
  return name;
}

std::string decimal_cell(std::string_view column, const QueryResult::Cell& cell) {
  const bool amount = column.ends_with(kHundredths[0].first) || column.ends_with(kHundredths[1].first);
  if (!cell.is_number || !amount) return cell.text;
  const bool negative = cell.text.starts_with('-');
  std::string digits = cell.text.substr(negative ? 1 : 0);
  if (digits.size() < 3) digits.insert(0, 3 - digits.size(), '0');
  digits.insert(digits.size() - 2, ".");
  return (negative ? "-" : "") + digits;
}

std::string readable_cell(const QueryResult& result, std::size_t row, std::size_t column) {
  const QueryResult::Cell& cell = result.rows[row][column];
  std::string text = decimal_cell(result.columns[column], cell);
  if (text == cell.text) return text;
  const std::size_t first = text.starts_with('-') ? 1 : 0;
  for (std::size_t at = text.size() - 3; at > first + 3; at -= 3) text.insert(at - 3, ",");
  return text;
}

}  // namespace kimberlite::tables
