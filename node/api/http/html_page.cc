#include "node/api/http/html_page.h"

#include <algorithm>
#include <utility>
#include <vector>

#include "node/tables/anomaly_figures.h"
#include "node/tables/named_cells.h"
#include "node/tables/omitted_concerns.h"
#include "node/tables/origins/origin_filters.h"
#include "node/tables/origins/readable_origins.h"
#include "proto/base/civil_time.h"
#include "proto/base/formats.h"

namespace kimberlite::api {
namespace {

/// The style sheet is inline, so that a saved page is readable offline. It includes print styles.
constexpr std::string_view kStyle =
    "body{font:15px/1.5 sans-serif;max-width:75rem;margin:2rem auto;padding:0 1rem}"
    "td{max-width:30rem;overflow-wrap:break-word}table{border-collapse:collapse}th,td{padding:.25rem .8rem .25rem "
    "0;vertical-align:top;text-align:left}"
    "th{border-bottom:2px solid;white-space:nowrap}tr+tr td{border-top:1px solid #ddd}"
    ".number{text-align:right;font-variant-numeric:tabular-nums}.path{font-family:monospace;white-space:nowrap}"
    "nav a{margin-right:1rem}h2{font-size:1.1rem;margin:1.5rem 0 .3rem}.signature{margin-top:3rem}"
    "@media print{nav{display:none}body{font-size:10px;margin:0}thead{display:table-header-group}section{break-inside:"
    "avoid}}";

constexpr std::string_view kEndpoints = R"(<table>
<tr><td><a href="/checkpoint">/checkpoint</a></td><td>The newest published checkpoint, signed by the participants' nodes
(C2SP tlog-checkpoint)</td></tr>
<tr><td><a href="/log-keys">/log-keys</a></td><td>The public keys that sign checkpoints, for log clients
(C2SP verifier keys)</td></tr>
<tr><td><a href="/log-policy">/log-policy</a></td><td>The signatures that a checkpoint needs, for log clients and
witnesses (C2SP tlog-policy)</td></tr>
<tr><td>/tile/&lt;L&gt;/&lt;N&gt;[.p/&lt;W&gt;]</td><td>Hashes of the log, such as /tile/0/x001/234
(C2SP tlog-tiles)</td></tr>
<tr><td>/tile/entries/&lt;N&gt;[.p/&lt;W&gt;]</td><td>Entries of the log</td></tr>
<tr><td><a href="/v1/">/v1/</a></td><td>The ledger as tables that you can query. For example,
<a href="/v1/today?format=csv">/v1/today?format=csv</a> lists pending duties</td></tr>
<tr><td><a href="/epochs">/epochs</a></td><td>Proof of each change of validators, from the genesis document
to the current validators</td></tr>
<tr><td><a href="/genesis">/genesis</a></td><td>The genesis document, with the founding participants and their
keys</td></tr>
<tr><td><a href="/readyz">/readyz</a></td><td>Readiness check: whether this node is making progress, and
if not, why</td></tr>
<tr><td><a href="/livez">/livez</a></td><td>Liveness check: whether the process responds</td></tr>
<tr><td><a href="/metrics">/metrics</a></td><td>Metrics in the Prometheus text format</td></tr>
</table>
<p>You do not have to trust this node. <code>kimberlite audit</code> and <code>kimberlite verify</code> check its data
against the participants' keys.</p>
)";

/// The most commonly queried tables, with their titles.
constexpr std::pair<std::string_view, std::string_view> kFeaturedTables[] = {
    {"today", "Pending duties"},
    {"certificates", "Certificates"},
    {"flows", "Exports and imports by quarter and partner"},
    {"summary", "Annual summary by participant"},
    {"published", "Published statistics"},
    {"anomalies", "Anomalies to review (not proof of wrongdoing)"},
    {"trace", "Sources and destinations of a certificate's diamonds"},
    {"history", "History of a certificate"},
};

std::string title_of(std::string_view table) {
  for (const auto& [name, title] : kFeaturedTables)
    if (name == table) return std::string(title);
  return tables::readable_name(table);
}

std::string link(const tables::Query& query, std::string_view text) {
  return "<a href=\"/v1/" + escape_html(tables::to_target(query)) + "\">" + escape_html(text) + "</a>";
}

/// Returns a link to the HTML page of a table. The table `today` is sorted by due date.
std::string link_to_page(std::string_view table, std::string_view text) {
  return link({.table = std::string(table), .order = table == "today" ? "due" : "", .format = tables::Format::kHtml},
              text);
}

/// Returns the navigation bar: links to common tables, to this query as CSV, and to the previous and next page.
std::string navigation(const tables::Query& query, const tables::QueryResult& result) {
  std::string html = "<nav><p><a href=\"/\">Node</a>";
  for (const char* table : {"today", "certificates", "flows", "summary", "anomalies"})
    html += link_to_page(table, table);
  html += "</p><p>";
  tables::Query other = query;
  other.format = tables::Format::kSheet;
  other.limit = tables::kAllRows;
  other.offset = 0;
  other.after.clear();
  html += link(other, "Download as CSV");
  other = query;
  other.format = tables::Format::kHtml;
  if (query.offset > 0) {
    other.offset = query.offset - std::min(query.offset, query.limit);
    html += link(other, "Previous page");
  }
  if (!result.next.empty()) html += "<a href=\"/v1/" + escape_html(result.next) + "\">Next page</a>";
  return html + "</p></nav>";
}

/// The table that holds a participant's printable annual report.
constexpr std::string_view kYearbook = "yearbook";
/// If a query result has a column with this name, its HTML page has one section for each value in that column.
constexpr std::string_view kSection = "section";

/// Returns the participant's code as a link to its annual report, or as plain text if the row has no year.
std::string link_to_year(const tables::QueryResult& result, std::size_t row, const std::string& participant) {
  const std::size_t year = tables::column_index(result, "year");
  if (year == result.columns.size() || participant == "all") return escape_html(participant);
  return link({.table = std::string(kYearbook),
               .conditions = {{"participant", participant}, {"year", result.rows[row][year].text}},
               .limit = tables::kRowsMax,
               .format = tables::Format::kHtml},
              participant);
}

/// Renders one table cell. A certificate number links to the trace of its goods.
std::string cell_of(const tables::QueryResult& result, std::size_t row, std::size_t column) {
  const tables::QueryResult::Cell& cell = result.rows[row][column];
  const std::string text = tables::readable_cell(result, row, column);
  if (cell.is_number) return "<td class=\"number\">" + escape_html(text) + "</td>";
  const std::string& name = result.columns[column];
  if (name == "participant") return "<td>" + link_to_year(result, row, text) + "</td>";
  const bool certificate =
      is_certificate_id(text) && (name == "number" || name == "id" || name == "about" || name == "source");
  if (!certificate) return "<td>" + escape_html(text) + "</td>";
  return "<td>" +
         link({.table = std::string(tables::kTrace), .conditions = {{"number", text}}, .format = tables::Format::kHtml},
              text) +
         "</td>";
}

bool has_empty_dollars(const tables::QueryResult& result) {
  for (std::size_t column = 0; column < result.columns.size(); ++column)
    if (result.columns[column].ends_with("cents") &&
        std::ranges::any_of(result.rows, [&](const auto& row) { return row[column].is_null; }))
      return true;
  return false;
}

/// Renders rows [`first`, `end`) as an HTML table, starting at the column with index `column`. If these are not all
/// rows of the result, omits the columns that are NULL in every rendered row.
std::string table_of(const tables::QueryResult& result, std::size_t column, std::size_t first, std::size_t end) {
  std::vector<std::size_t> shown;
  for (; column < result.columns.size(); ++column) {
    bool has_values = end - first == result.rows.size();
    for (std::size_t row = first; row < end; ++row) has_values |= !result.rows[row][column].is_null;
    if (has_values) shown.push_back(column);
  }
  std::string html = "<table>\n<thead><tr>";
  for (const std::size_t each : shown) {
    html += std::string(tables::has_numbers(result, each) ? "<th class=\"number\">" : "<th>") +
            escape_html(tables::readable_name(result.columns[each])) + "</th>";
  }
  html += "</tr></thead>\n<tbody>\n";
  for (std::size_t row = first; row < end; ++row) {
    html += "<tr>";
    for (const std::size_t each : shown) html += cell_of(result, row, each);
    html += "</tr>\n";
  }
  return html + "</tbody>\n</table>\n";
}

}  // namespace

std::string escape_html(std::string_view text) {
  std::string escaped;
  for (const char character : text) {
    switch (character) {
      case '<':
        escaped += "&lt;";
        break;
      case '>':
        escaped += "&gt;";
        break;
      case '&':
        escaped += "&amp;";
        break;
      case '"':
        escaped += "&quot;";
        break;
      default:
        escaped += character;
    }
  }
  return escaped;
}

std::string html_page(std::string_view title, std::string_view body) {
  const std::string name = escape_html(title);
  return "<!doctype html>\n<html lang=\"en\">\n<head>\n<meta charset=\"utf-8\">\n"
         "<meta name=\"viewport\" content=\"width=device-width\">\n<title>" +
         name + "</title>\n<style>" + std::string(kStyle) + "</style>\n</head>\n<body>\n<h1>" + name + "</h1>\n" +
         std::string(body) + "</body>\n</html>\n";
}

std::string index_html(std::string_view network_name, const storage::Tip& tip) {
  std::string body = "<h1>" + escape_html(network_name) +
                     "</h1>\n<p>This Kimberlite node keeps a ledger of Kimberley Process certificates. Its log has " +
                     std::to_string(tip.log_size.value) + " entries in " + std::to_string(tip.height.value) + " blocks";
  if (tip.height.value > 0) body += ". The newest block is dated " + format_time(tip.block_time_ms);
  body += ".</p>\n<ul>\n";
  for (const auto& [table, title] : kFeaturedTables) {
    if (table == tables::kTrace) break;  // this table and the following ones need a certificate number
    body += "<li>" + link_to_page(table, title) + "</li>\n";
  }
  return body + "</ul>\n" + std::string(kEndpoints);
}

std::string table_page(std::string_view network_name, const tables::Query& query, const tables::QueryResult& result,
                       bool has_confidential_values) {
  std::string body =
      navigation(query, result) + "<p>" + escape_html(network_name) + ", as of " + escape_html(result.time);
  if (!result.stale_reason.empty()) body += ". This data may be out of date: " + escape_html(result.stale_reason);
  for (const tables::Condition& condition : query.conditions) {
    using Kind = tables::Condition::Kind;
    const std::string_view sign = condition.kind == Kind::kEquals ? " "
                                  : condition.kind == Kind::kFrom ? " from "
                                                                  : " to ";
    body +=
        "; " + escape_html(tables::readable_name(condition.column)) + std::string(sign) + escape_html(condition.value);
  }
  body += "</p>\n";
  if (const auto omitted = tables::omitted_goods(query)) body += "<p>" + escape_html(omitted->text) + "</p>\n";
  for (const std::string& line : tables::flow_summary_lines(result)) body += "<p>" + escape_html(line) + "</p>\n";
  if (result.rows.empty()) return html_page(title_of(query.table), body + "<p>No rows match this query.</p>\n");
  if (tables::omits_concerns(query.table)) body += "<p>" + escape_html(tables::kConcernsOmitted) + "</p>\n";
  if (has_confidential_values && has_empty_dollars(result))
    body += "<p>Values are confidential on this network. An empty amount in US dollars does not mean zero.</p>\n";
  const std::size_t section = tables::column_index(result, kSection);
  if (section == result.columns.size())
    return html_page(title_of(query.table),
                     body + table_of(tables::without_anomaly_figures(result), 0, 0, result.rows.size()));
  const auto name_of = [&](std::size_t row) {
    return result.rows[row][tables::column_index(result, "name")].text + ", " +
           result.rows[row][tables::column_index(result, "year")].text;
  };
  for (std::size_t row = 0, end = 0; row < result.rows.size(); row = end) {
    const auto same = [&](std::size_t other) {
      return result.rows[other][section].text == result.rows[row][section].text && name_of(other) == name_of(row);
    };
    while (end < result.rows.size() && same(end)) ++end;
    if (row != 0 && name_of(row) != name_of(row - 1)) body += "<h1>" + escape_html(name_of(row)) + "</h1>\n";
    body += "<section><h2>" + escape_html(result.rows[row][section].text) + "</h2>\n" +
            table_of(result, section + 1, row, end) + "</section>\n";
  }
  body += "<p class=\"signature\">For the authority: ______________________________ Date: ______________</p>\n";
  return html_page(name_of(0), body);
}

}  // namespace kimberlite::api
