// The command `due`, which lists the participants' overdue duties. They are a subset of what `kimberlite today` shows.

#include <CLI/CLI.hpp>
#include <algorithm>
#include <boost/json.hpp>
#include <map>
#include <memory>
#include <string>
#include <tuple>
#include <vector>

#include "cli/commands/commands.h"
#include "cli/nodes/stale_warning.h"
#include "cli/nodes/table_queries.h"
#include "cli/terminal/context.h"
#include "cli/terminal/option_checks.h"
#include "cli/terminal/table.h"
#include "proto/base/formats.h"

namespace kimberlite::cli {

namespace {

namespace json = boost::json;

constexpr std::size_t kDateBytes = 10;  // length of "2007-01-31"

/// A query result row: the cell texts by column name.
using Row = std::map<std::string, std::string>;

std::vector<Row> rows_of(const tables::QueryResult& result) {
  std::vector<Row> rows;
  for (const auto& cells : result.rows) {
    Row& row = rows.emplace_back();
    for (std::size_t column = 0; column < cells.size(); ++column) row[result.columns[column]] = cells[column].text;
  }
  return rows;
}

Result<std::vector<Row>> overdue_duties(const Context& context, const std::string& wanted, const std::string& file) {
  tables::Query query{.table = "today", .conditions = {{"days_late", "1", tables::Condition::Kind::kFrom}}};
  if (!wanted.empty()) query.conditions.push_back({"participant", wanted});
  query.order = "due";
  TRY_ASSIGN(const auto result, query_all_rows(context, std::move(query), file));
  std::vector<Row> all = rows_of(result);
  std::ranges::sort(all, {}, [](const Row& duty) {
    return std::tie(duty.at("due"), duty.at("participant"), duty.at("duty"), duty.at("about"));
  });
  return all;
}

/// Returns the kind of an overdue duty, for the "report" key of the JSON output. The first matching case applies:
/// - The duty concerns a record such as a motion: the record's kind.
/// - The duty is to file a periodic report: the name of the event that files it.
/// - The importer must record an arrival or confirm a receipt, or the exporter must record one: "receipt".
/// - Any other duty: "certificate".
std::string report_kind(const Row& duty) {
  if (!duty.at("record").empty()) return duty.at("record");
  const std::string& event = duty.at("event");
  if (!is_certificate_id(duty.at("about"))) return event;
  return event == "cert.arrive" || event == "receipt.confirm" || event == "receipt.record" ? "receipt" : "certificate";
}

void print_overdue(const Context& context, const std::vector<Row>& all, const std::string& day) {
  Table table({"participant", "duty", "about", "due", ">days late", "next step", "remarks"});
  for (const Row& one : all)
    if (context.options.json)
      context.out << json::object{{"participant", one.at("participant")},
                                  {"report", report_kind(one)},
                                  {"period", one.at("about")},
                                  {"due", one.at("due")},
                                  {"days_late", std::stoll(one.at("days_late"))},
                                  {"next", one.at("next")},
                                  {"remarks", one.at("remarks")}}
                  << '\n';
    else
      table.add({one.at("participant"), one.at("duty"), one.at("about"), one.at("due"), one.at("days_late"),
                 one.at("next"), one.at("remarks")});
  if (context.options.json) return;
  if (!all.empty()) table.print(context.out);
  // Installed copies of the example kimberlite-due.service from release 0.3.0 look for the words "0 things".
  context.out << (all.empty() ? "" : "\n") << format_count(all.size())
              << (all.size() == 1 ? " thing is" : " things are") << " overdue as of " << day << '\n';
}

CommandResult show_overdue(const Context& context, const std::string& wanted, const std::string& file) {
  if (!wanted.empty()) TRY(check_party(context, wanted, file));
  TRY_ASSIGN(const auto table_info, query_tables(context, {.table = "tables"}, file));
  TRY_ASSIGN(const auto all, overdue_duties(context, wanted, file));
  warn_if_stale(context, table_info.stale_reason);
  std::vector<Row> state = rows_of(table_info);
  print_overdue(context, all, state.empty() ? "" : state.front()["clock"].substr(0, kDateBytes));
  return ExitCode::kOk;
}

}  // namespace

void add_due_command(CLI::App& app, Context& context) {
  auto* command = app.add_subcommand("due", "List overdue duties, such as late reports and unconfirmed receipts");
  const auto wanted = std::make_shared<std::string>();
  const auto file = std::make_shared<std::string>();
  command
      ->add_option("PARTICIPANT", *wanted, "Code of the participant whose duties to list (default: all participants)")
      ->transform(normalize_parties);
  add_tables_option(*command, *file);
  context.on_run(*command, [&context, wanted, file] { return show_overdue(context, *wanted, *file); });
}

}  // namespace kimberlite::cli
