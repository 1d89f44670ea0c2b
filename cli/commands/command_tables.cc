// The commands `today`, `trace`, `search`, `history`, `trade`, `summary`, `odd` and `ask`. They query the tables of a
// node, or a file written by `audit --sqlite`.
#include <absl/strings/ascii.h>
#include <absl/strings/str_cat.h>
#include <absl/strings/str_join.h>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "cli/commands/commands.h"
#include "cli/nodes/stale_warning.h"
#include "cli/nodes/table_queries.h"
#include "cli/terminal/context.h"
#include "cli/terminal/table.h"
#include "node/tables/anomaly_figures.h"
#include "node/tables/csv.h"
#include "node/tables/query.h"
#include "node/tables/query_result.h"
#include "proto/base/printable.h"

namespace kimberlite::cli {

namespace {

using tables::Query;
using tables::QueryResult;

struct TableOptions {
  std::string table;
  /// positional argument, such as a certificate number, that filters the rows; empty for all rows
  std::string subject;
  std::vector<std::string> conditions;  ///< each of the form "column=value"
  std::string order;
  std::optional<std::size_t> limit;
  std::optional<std::size_t> offset;
  std::string file;
  bool csv = false;
};

/// A common query that has its own command.
struct QueryShortcut {
  std::string_view name;
  std::string_view about;
  std::string_view table;
  std::string_view column;  ///< the column that the positional argument filters
  std::string_view argument;
  std::string_view argument_about;
  bool required;
  std::string_view order;
  std::string_view empty_message;  ///< text to print if there are no rows
};

constexpr QueryShortcut kShortcuts[] = {
    {"today", "What somebody has to do now, soonest first", "today", "participant", "PARTICIPANT",
     "only this one's (default: all)", false, "due", "There is nothing to do."},
    {"trace", "Where the carats of a certificate came from, and where they went", tables::kTrace, "number", "NUMBER",
     "number of the certificate, e.g. BW-0000001", true, "", ""},
    {"search", "Certificates by a number or its last digits, a seal or a trader", tables::kSearch, "text", "TEXT",
     "e.g. 2601, S-10234 or BW-TRADER-01", true, "", "Nothing was found."},
    {"history", "Each step in the life of a certificate, with who signed it", "history", "number", "NUMBER",
     "number of the certificate, e.g. BW-0000001", true, "step", "No certificate of this number is on the ledger."},
    {"trade", "Exports and imports by quarter and partner", "flows", "participant", "PARTICIPANT",
     "only this one's (default: all)", false, "", "Nothing was traded."},
    {"summary", "The year of each participant: what it mined, exported and imported", "summary", "year", "YEAR",
     "e.g. 2007 (default: all)", false, "", "Nothing was mined or traded."},
    {"odd", "What looks odd in the trade, with its figure", "anomalies", "subject", "SUBJECT",
     "a participant or a pair, e.g. BW or BW/EC (default: all)", false, "", "Nothing looks odd."},
};

Result<Query> build_query(const TableOptions& options, std::string_view column) {
  std::string target = options.table;
  char separator = '?';
  for (const std::string& condition : options.conditions) {
    // Percent-encode the characters that are special in a URL query, so that the value is taken literally.
    std::string plain;
    for (const char c : condition) plain += c == '&' ? "%26" : c == '%' ? "%25" : c == '+' ? "%2b" : std::string(1, c);
    target.append(1, std::exchange(separator, '&')).append(plain);
  }
  auto query = tables::parse_query(target);
  if (!query) return query;
  if (!options.subject.empty())
    query->conditions.insert(query->conditions.begin(), {std::string(column), options.subject});
  if (!options.order.empty()) query->order = options.order;
  query->limit = options.limit.value_or(tables::kRowsDefault);
  query->offset = options.offset.value_or(0);
  return query;
}

void print(const Context& context, const QueryResult& result, std::string_view empty_message) {
  if (result.rows.empty() && !empty_message.empty()) {
    context.out << (result.stale_reason.empty() ? empty_message : "This node cannot tell.") << '\n';
    return;
  }
  std::vector<std::string> headers;
  for (std::size_t column = 0; column < result.columns.size(); ++column)
    headers.push_back((tables::has_numbers(result, column) ? ">" : "") + tables::readable_name(result.columns[column]));
  Table table(std::move(headers));
  for (std::size_t row = 0; row < result.rows.size(); ++row) {
    std::vector<std::string> cells;
    for (std::size_t column = 0; column < result.columns.size(); ++column)
      cells.push_back(tables::readable_cell(result, row, column));
    table.add(std::move(cells));
  }
  if (!table.empty()) table.print(context.out);
  context.out << (table.empty() ? "" : "\n") << format_count(result.rows.size())
              << (result.rows.size() == 1 ? " row" : " rows")
              << (result.more ? "; there are more: --offset, or a higher --limit" : "") << '\n';
}

/// Fails with NOT_A_PARTICIPANT if the certificate exists but the caller may not read it. Without this check it would
/// appear to be missing. The check leaks nothing, because anyone may look up whether a certificate is genuine.
Result<void> check_certificate_visible(const Context& context, const TableOptions& options) {
  Query query;
  query.table = tables::kCheck;
  query.conditions.emplace_back("number", options.subject);
  TRY_ASSIGN(const auto checked, query_tables(context, query, options.file));
  const auto genuine = std::ranges::find(checked.columns, "genuine");
  if (genuine == checked.columns.end() || checked.rows.empty()) return {};
  if (checked.rows.front().at(genuine - checked.columns.begin()).text != "yes") return {};
  return fail(Reason::NOT_A_PARTICIPANT, options.subject,
              "this certificate is on the ledger, and not for this reader: ask with the key of a participant, or of a "
              "trader that it names (--read-as CODE)");
}

/// Prints what the participant's root key signed in the last 30 days, so that its owner notices a stolen key.
void print_root_key_uses(const Context& context, const TableOptions& options) {
  const auto uses = query_tables(
      context, {.table = "root_key_uses", .conditions = {{"participant", options.subject}}, .sums = "action"},
      options.file);
  if (!uses || uses->rows.empty()) return;
  std::vector<std::string> counts;
  for (const auto& use : uses->rows) counts.push_back(use.at(1).text + " " + printable(use.at(0).text));
  context.out << "\nIn the last 30 days the root key of " << options.subject << " signed "
              << absl::StrJoin(counts, ", ")
              << ".\nWas it you each time? kimberlite ask root_key_uses participant=" << options.subject << '\n';
}

/// Runs a table query and prints the result. Text output shows `empty_message`, if set, in place of a count of 0 rows.
ExitCode run_query(const Context& context, const TableOptions& options, std::string_view column,
                   std::string_view empty_message) {
  const auto query = build_query(options, column);
  if (!query) return context.report(query.error(), ExitCode::kUsage);
  const auto refused = [&](const Error& why) {
    const bool no_party = why.reason == Reason::BAD_REQUEST && column == "participant" && !options.subject.empty();
    const auto known = no_party ? check_party(context, options.subject, options.file) : Result<void>();
    return context.report(known ? why : known.error());
  };
  // Stream a CSV export that has no row limit. Queries about one certificate are not streamed, because they are small
  // and need the access check below.
  if (options.csv && !options.limit && !options.offset && column != "number") {
    const auto written = write_csv(context, *query, options.file);
    return written ? ExitCode::kOk : refused(written.error());
  }
  const auto result = query_tables(context, *query, options.file);
  const bool no_rows = result ? result->rows.empty() : result.error().reason == Reason::NOT_FOUND;
  if (no_rows && column == "number" && !options.offset)
    if (const auto read = check_certificate_visible(context, options); !read) return context.report(read.error());
  if (!result) return refused(result.error());
  warn_if_stale(context, result->stale_reason);
  if (options.csv)
    context.out << tables::to_csv(*result);
  else if (context.options.json)
    for (const std::string& row : tables::to_json_lines(*result)) context.out << row << '\n';
  else
    print(context, tables::without_anomaly_figures(*result), options.offset ? "" : empty_message);
  if (options.table == "today" && column == "participant" && !options.subject.empty() && !options.csv &&
      !context.options.json)
    print_root_key_uses(context, options);
  if (result->more && (options.csv || context.options.json))
    context.err << "These are " << format_count(result->rows.size())
                << " rows, and there are more: --offset, or --csv alone\n";
  return ExitCode::kOk;
}

void add_options(CLI::App& command, TableOptions& options) {
  command
      .add_option(
          "--limit", options.limit,
          "at most so many rows (default: all with --csv, otherwise " + std::to_string(tables::kRowsDefault) + ")")
      ->check(CLI::Range(std::size_t{1}, tables::kRowsMax));
  command.add_option("--offset", options.offset, "leave out so many rows first");
  command.add_flag("--csv", options.csv, "for spreadsheets");
  command.add_option("--tables", options.file, "a file that `kimberlite audit --sqlite` wrote (default: ask a node)")
      ->check(CLI::ExistingFile);
}

}  // namespace

void add_table_commands(CLI::App& app, Context& context) {
  for (const QueryShortcut& shortcut : kShortcuts) {
    auto* command = app.add_subcommand(std::string(shortcut.name), std::string(shortcut.about))->group("Questions");
    const auto options = std::make_shared<TableOptions>();
    options->table = shortcut.table;
    options->order = shortcut.order;
    command->add_option(std::string(shortcut.argument), options->subject, std::string(shortcut.argument_about))
        ->required(shortcut.required)
        ->transform([](const std::string& code) { return absl::AsciiStrToUpper(code); });
    add_options(*command, *options);
    command->callback([&context, options, &shortcut] {
      context.action = [&context, options, &shortcut] {
        return run_query(context, *options, shortcut.column, shortcut.empty_message);
      };
    });
  }
  auto* command =
      app.add_subcommand("ask", "Ask any table of the ledger, e.g. ask certificates exporter=BW issued.from=2007-03-01")
          ->group("Questions");
  const auto options = std::make_shared<TableOptions>();
  command->add_option("TABLE", options->table, "a table or view (default: list them with their columns)");
  command->add_option("CONDITION", options->conditions, "column=value, column.from=value or column.to=value");
  command->add_option("--order", options->order, "column to sort by; -column: from the last on");
  add_options(*command, *options);
  command->callback(
      [&context, options] { context.action = [&context, options] { return run_query(context, *options, "", ""); }; });
}

}  // namespace kimberlite::cli
