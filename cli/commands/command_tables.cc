// The commands `today`, `trace`, `search`, `history`, `trade`, `summary`, `anomalies` and `query`. They query the
// tables of a node, or a file written by `audit --sqlite`.
#include <absl/strings/ascii.h>
#include <absl/strings/numbers.h>
#include <absl/strings/str_join.h>
#include <absl/strings/str_replace.h>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <boost/json.hpp>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "cli/commands/commands.h"
#include "cli/custody/chain_concerns.h"
#include "cli/custody/trace_text.h"
#include "cli/nodes/listed_concerns.h"
#include "cli/nodes/stale_warning.h"
#include "cli/nodes/table_queries.h"
#include "cli/nodes/unchecked_totals.h"
#include "cli/signing/certificate_records.h"
#include "cli/terminal/context.h"
#include "cli/terminal/display_names.h"
#include "cli/terminal/option_checks.h"
#include "cli/terminal/table.h"
#include "kimberlite/v1/options.pb.h"
#include "node/facts/verdicts/certificate_ids.h"
#include "node/tables/anomaly_figures.h"
#include "node/tables/csv.h"
#include "node/tables/dollars/readable_totals.h"
#include "node/tables/dollars/unknown_dollars.h"
#include "node/tables/named_cells.h"
#include "node/tables/omitted_concerns.h"
#include "node/tables/origins/origin_filters.h"
#include "node/tables/origins/readable_origins.h"
#include "node/tables/query.h"
#include "node/tables/query_result.h"
#include "node/tables/stock/readable_stock.h"
#include "proto/base/files.h"
#include "proto/base/formats.h"
#include "proto/base/json_object.h"
#include "proto/base/printable.h"
#include "proto/messages/schema.h"

namespace kimberlite::cli {

namespace {

using tables::Query;
using tables::QueryResult;

constexpr std::string_view kConcernsNeedNode =
    "Concerns were not checked, because that needs a node. To check them, omit --tables.\n";

struct TableOptions {
  std::string table;
  /// positional argument, such as a certificate number, that filters the rows; empty for all rows
  std::string subject;
  std::string office;                   ///< for `today`, the office whose work to list; empty for all
  std::vector<std::string> conditions;  ///< each of the form "column=value"
  std::string order;
  std::optional<std::size_t> limit;
  std::optional<std::size_t> offset;
  std::string file;
  std::string workbook;  ///< the .xlsx file to create; empty to print the result
  bool csv = false;
  bool is_trace = false;  ///< true for the command `trace`, whichever of its tables is selected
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
  std::string_view alias{};        ///< the command's name in earlier releases; empty if it is unchanged
};

constexpr QueryShortcut kShortcuts[] = {
    {"today", "List a participant's pending tasks, most urgent first", "today", "participant", "PARTICIPANT",
     "Code of a participant, such as BW (default: all participants)", false, "due", "There is nothing to do."},
    {"trace", "Show where a certificate's diamonds came from and where they were re-exported", tables::kTrace, "number",
     "NUMBER", "Certificate number, such as BW-0000001, or the id of a recorded certificate, such as AO-0000123-IN",
     true, "", ""},
    {"search", "Find certificates by number, seal, trader, country or state", tables::kSearch, "text", "TEXT",
     "A certificate number or its last digits; a part of a seal number, pseudonym or company name; a country; or a "
     "state",
     true, "", "No certificates match."},
    {"history", "List the events of a certificate and their signers", "history", "number", "NUMBER",
     "Certificate number, such as BW-0000001", true, "step", "The ledger has no certificate with this number."},
    {"trade", "Show exports and imports by quarter and trading partner", "flows", "participant", "PARTICIPANT",
     "Code of a participant, such as BW (default: all participants)", false, "", "No trade is recorded."},
    {"summary", "Show each participant's yearly production, exports and imports", "summary", "year", "YEAR",
     "A year, such as 2007 (default: all years)", false, "", "No production or trade is recorded."},
    {"anomalies", "List unusual patterns that may need investigation, such as price outliers", "anomalies", "subject",
     "SUBJECT", "A participant or a pair of participants, such as BW or BW/EC (default: all)", false, "",
     "No anomalies were found.", "odd"},
};

Result<Query> build_query(const TableOptions& options, std::string_view column) {
  std::string target = options.table;
  char separator = '?';
  for (const std::string& condition : options.conditions) {
    // Percent-encode the characters that are special in a URL query, so that the value is taken literally.
    const std::string plain = absl::StrReplaceAll(condition, {{"&", "%26"}, {"%", "%25"}, {"+", "%2b"}});
    target.append(1, std::exchange(separator, '&')).append(plain);
  }
  auto query = tables::parse_query(target);
  if (!query) return query;
  if (!options.subject.empty())
    query->conditions.insert(query->conditions.begin(), {std::string(column), options.subject});
  if (!options.office.empty()) query->conditions.push_back({"office", options.office});
  if (!options.order.empty()) query->order = options.order;
  query->limit = options.limit.value_or(tables::kRowsDefault);
  query->offset = options.offset.value_or(0);
  return query;
}

/// Prints the single row of a certificate check as a list of fields, because it is too wide for a table.
void print_check(const Context& context, const QueryResult& result) {
  FieldList fields;
  for (std::size_t column = 0; column < result.columns.size(); ++column) {
    const std::string& name = result.columns[column];
    // These columns repeat other columns as templates for translation.
    if (name == "text_words" || name == "order_words") continue;
    fields.add(display_heading(tables::kCheck, tables::readable_name(name)), tables::readable_cell(result, 0, column));
  }
  fields.print(context.out);
}

void print(const Context& context, std::string_view name, const QueryResult& result, std::string_view empty_message) {
  if (name == tables::kCheck && result.rows.size() == 1) return print_check(context, result);
  if (result.rows.empty() && !empty_message.empty()) {
    context.out << (result.stale_reason.empty() ? empty_message
                                                : "No rows were found, but this node's data may be out of date.")
                << '\n';
    return;
  }
  std::vector<std::string> headers;
  for (std::size_t column = 0; column < result.columns.size(); ++column)
    headers.push_back((tables::has_numbers(result, column) ? ">" : "") +
                      display_heading(name, tables::readable_name(result.columns[column])));
  Table table(std::move(headers));
  for (std::size_t row = 0; row < result.rows.size(); ++row) {
    std::vector<std::string> cells;
    for (std::size_t column = 0; column < result.columns.size(); ++column)
      cells.push_back(display_cell(name, result.columns[column], tables::readable_cell(result, row, column)));
    table.add(std::move(cells));
  }
  if (!table.empty()) table.print(context.out);
  context.out << (table.empty() ? "" : "\n") << format_rows(result.rows.size())
              << (result.more ? ". To see more, use --offset or a higher --limit." : "") << '\n';
  if (std::ranges::any_of(result.columns, [](const std::string& column) { return column.ends_with("coverage"); }))
    context.out
        << (name == "usual"
                ? "A partial median price leaves out the values that you cannot read here.\n"
                : "Partial totals are those of participants that were not connected to this ledger for the whole "
                  "period.\nThey cover only the trade that connected participants recorded.\n");
  if (name == "anomalies" && !table.empty())
    context.out << "To see what each indicator means, run: kimberlite query indicators\n";
}

Result<QueryResult> query_about_certificate(const Context& context, const TableOptions& options,
                                            std::string_view table) {
  return query_tables(context, {.table = std::string(table), .conditions = {{"number", options.subject}}},
                      options.file);
}

/// Fails with NOT_A_PARTICIPANT if the certificate exists but the caller may not read it. Without this check it would
/// appear to be missing. The check leaks nothing, because anyone may look up whether a certificate is genuine.
/// Fails with MALFORMED_NUMBER if the subject is no number.
Result<void> check_certificate_visible(const Context& context, const TableOptions& options) {
  if (const TypedNumber typed = parse_typed_id(options.subject);
      typed.number.empty() && typed.suggestion.empty() && is_holder_code(options.subject))
    return fail(Reason::MALFORMED_NUMBER, "number",
                options.subject + " is not a certificate number, such as BW-0002601",
                "If it is a declared lot, list its re-exports with `kimberlite query certificates_sources number=" +
                    options.subject + "`.");
  TRY_ASSIGN(const auto checked, query_about_certificate(context, options, tables::kCheck));
  if (checked.rows.empty() || tables::cell_text(checked, checked.rows.front(), "state").empty()) return {};
  return fail(Reason::NOT_A_PARTICIPANT, options.subject, "this certificate exists, but you are not allowed to read it",
              "Use --read-as to select the key of a participant, or of a trader named on the certificate.");
}

/// Returns the id of the recorded certificate that has the printed number `options.subject`. Returns the subject itself
/// if it was issued on the ledger, or if the reader sees no such record. Fails with BAD_REQUEST if several records fit.
Result<std::string> history_subject(const Context& context, const TableOptions& options) {
  // A search finds every short number, but the check refuses one that may have lost a digit.
  if (!is_certificate_id(options.subject) && !query_about_certificate(context, options, tables::kCheck))
    return options.subject;
  const auto found = query_tables(
      context, {.table = std::string(tables::kSearch), .conditions = {{"text", options.subject}}}, options.file);
  if (!found) return options.subject;  // The query for the history reports the error.
  const auto number = tables::column_index(*found, "number");
  const auto state = tables::column_index(*found, "state");
  std::vector<std::string> in_use;
  std::string newest;
  for (const auto& row : found->rows) {
    const std::string& id = row.at(number).text;
    if (id == parse_typed_id(options.subject).number) return id;
    if (!facts::may_name(options.subject, id)) continue;
    if (newest.empty()) newest = id;
    if (row.at(state).text != "voided") in_use.push_back(id);
  }
  if (in_use.size() > 1)
    return fail(Reason::BAD_REQUEST, "number", facts::ambiguous_number_message(options.subject, in_use));
  if (!in_use.empty()) return in_use.front();
  return newest.empty() ? options.subject : newest;
}

/// Conditions match exactly, so the number on a paper finds no rows if the ledger writes it otherwise.
void name_stored_numbers(const Context& context, const Query& query, TableOptions options) {
  for (const tables::Condition& condition : query.conditions) {
    if (!condition.column.ends_with("number")) continue;
    options.subject = condition.value;
    const std::string id = history_subject(context, options).value_or(condition.value);
    const std::string_view stored = condition.column == "printed_number" ? printed_number_of(id) : id;
    if (stored != condition.value)
      context.err << facts::respelling_notice(condition.value, printable(stored)) << " Use that in the condition.\n";
  }
}

/// Removes the columns that only rare cases fill, such as trade with unconnected participants, if they are empty in
/// all rows. Also removes the page of a duty, which serves programs, and the id beside its name.
QueryResult without_unused_columns(QueryResult result) {
  constexpr std::string_view kRareSuffixes[] = {"coverage",
                                                "on_behalf_of",
                                                "printed_number",
                                                "computed_by",
                                                "ed_part_cents",
                                                "ed_periods",
                                                "recorded_imports",
                                                "ed_part_centicarats",
                                                "proven_certificates",
                                                "proven_centicarats",
                                                "reported_exports",
                                                "reported_export_centicarats",
                                                "reported_imports",
                                                "reported_import_centicarats",
                                                "outdated",
                                                "motion",
                                                "measured_centicarats",
                                                "counted_parcels",
                                                "seal_condition",
                                                tables::kUncheckedEntries};
  const bool lists_open_duties = std::ranges::count(result.columns, "about") > 0;
  for (std::size_t column = result.columns.size(); column-- > 0;) {
    const std::string name = result.columns[column];
    const bool is_unused =
        std::ranges::any_of(kRareSuffixes, [&](std::string_view suffix) { return name.ends_with(suffix); }) &&
        std::ranges::all_of(result.rows, [&](const auto& row) { return row[column].is_null; });
    if (is_unused || (lists_open_duties && (name == "duty_id" || name == "page"))) tables::remove_column(result, name);
  }
  return result;
}

/// Removes the columns of a search result that serve programs. `kimberlite show` prints the importer's report.
QueryResult without_search_details(QueryResult result) {
  result.columns.resize(tables::column_index(result, "arrived"));
  for (auto& row : result.rows) row.resize(result.columns.size());
  return result;
}

/// Returns a cell of a table with one row. Returns "" if the query fails, because the answer only changes how a result
/// is explained.
std::string network_setting(const Context& context, const TableOptions& options, const char* table, const char* name) {
  const auto found = query_tables(context, {.table = table}, options.file);
  if (!found || found->rows.empty()) return "";
  return tables::cell_text(*found, found->rows.front(), name);
}

bool values_are_confidential(const Context& context, const TableOptions& options) {
  return network_setting(context, options, "parameters_now", "confidential_values") == "1";
}

bool rules_lack_write_offs(const Context& context, const TableOptions& options) {
  std::uint32_t version = 0;
  return !absl::SimpleAtoi(network_setting(context, options, "network", "rules_number"), &version) ||
         version < event_kind_named("stock.write_off")->option->since();
}

/// Prints a result as text. On a network with confidential values, it explains the dollars that are missing.
void print_explained(const Context& context, const TableOptions& options, const std::string& table,
                     const QueryResult& result, std::string_view empty_message) {
  QueryResult shown = tables::with_readable_stock(table, tables::without_anomaly_figures(result));
  QueryResult named = shown;
  std::vector<std::string_view> footnotes = tables::name_unknown_dollars(table, named);
  if (table == "anomalies")
    footnotes.emplace_back(
        "Values are confidential on this network, so price indicators cover only those that you can read here.");
  if (table == "dollars" && !result.rows.empty())
    footnotes.emplace_back(
        "Goods that were entered after their own quarter had closed, such as imports that were recorded as history, "
        "count in the quarter in which they were entered. So do late corrections, which can make a total negative.");
  if (!footnotes.empty() && (table == "flows" || table == "trade" || table == "summary" || table == "yearbook"))
    footnotes.emplace_back("To see the proven and reported totals, run: kimberlite query totals");
  if (!footnotes.empty() && values_are_confidential(context, options))
    shown = std::move(named);
  else
    footnotes.clear();
  if (table == "counted" || table == "sums")
    footnotes.emplace_back(
        "An import includes its later supplements here. Statistics count those in their own quarters, as the views "
        "imports and flows do.");
  if (tables::make_totals_readable(table, shown)) footnotes.push_back(tables::kUncheckedFootnote);
  if ((tables::shows_remaining_stock(table) || table == "holdings") && rules_lack_write_offs(context, options))
    footnotes.push_back(tables::kStockUpperBoundNote);
  for (const std::string_view footnote : tables::make_origins_readable(table, shown)) footnotes.push_back(footnote);
  print(context, table, without_unused_columns(std::move(shown)), empty_message);
  for (const std::string_view footnote : footnotes) context.out << footnote << '\n';
  if (table == "proven_totals" && !result.rows.empty()) print_unchecked_totals(context, kProvenTotalKey, options.file);
}

/// Replaces the advice to confirm goods that a concern stops, such as an import ban. The view `today` knows no
/// concerns.
void advise_holding_stopped_goods(const ListedConcerns& concerns, const std::vector<std::string>& ids,
                                  QueryResult& today) {
  const auto event = tables::column_index(today, "event");
  const auto next = tables::column_index(today, "next");
  if (std::max(event, next) == today.columns.size()) return;
  for (std::size_t row = 0; row < ids.size(); ++row)
    if (today.rows[row][event].text == "receipt.confirm" && concerns.has_stop(ids[row]))
      today.rows[row][next] = {"Do not release the goods: kimberlite show " + ids[row]};
}

/// Prints a result as JSON lines or text. Rows about certificates and lots get their concerns, unless they come from a
/// file, which lacks the records for an assessment.
void print_with_concerns(const Context& context, const TableOptions& options, const std::string& table,
                         QueryResult result, std::string_view empty_message) {
  const std::vector<std::string> ids = assessed_ids_of(table, result);
  const bool lists_goods = std::ranges::any_of(ids, [](const std::string& id) { return !id.empty(); });
  ListedConcerns concerns(context);
  if (options.file.empty())
    concerns.fetch(ids);
  else if (lists_goods && context.options.json)
    context.err << kConcernsNeedNode;
  if (context.options.json) {
    const std::vector<std::string> lines = tables::to_json_lines(result);
    for (std::size_t row = 0; row < lines.size(); ++row) {
      // A file can hold text that is not valid in JSON. Its row is printed as it is.
      auto line = parse_object(lines[row], "row");
      if (line) concerns.add_to_json(ids[row], *line);
      context.out << (line ? boost::json::serialize(*line) : lines[row]) << '\n';
    }
    return;
  }
  if (table == "today") advise_holding_stopped_goods(concerns, ids, result);
  if (table == tables::kSearch) result = without_search_details(std::move(result));
  if (std::ranges::any_of(ids, [&](const std::string& id) { return !concerns.summary(id).empty(); })) {
    result.columns.emplace_back("concerns");
    for (std::size_t row = 0; row < ids.size(); ++row) result.rows[row].push_back({concerns.summary(ids[row])});
  }
  print_explained(context, options, table, result, empty_message);
  if (!options.file.empty() && lists_goods)
    context.out << "This list does not show concerns, because it was read from a file.\n";
}

/// Prints what the participant's root key signed in the last 30 days, so that its owner notices a stolen key.
void print_root_key_uses(const Context& context, const TableOptions& options) {
  const auto uses = query_tables(
      context, {.table = "root_key_uses", .conditions = {{"participant", options.subject}}, .sums = "action"},
      options.file);
  if (!uses || uses->rows.empty()) return;
  std::vector<std::string> counts;
  for (const auto& use : uses->rows) counts.push_back(use.at(1).text + " " + printable(use.at(0).text));
  context.out << "\nIn the last 30 days, the root key of " << options.subject
              << " signed these events: " << absl::StrJoin(counts, ", ")
              << ".\nTo check that you authorized all of them, run: kimberlite query root_key_uses participant="
              << options.subject << '\n';
}

void print_chain_concerns(const Context& context, const TableOptions& options) {
  if (!options.file.empty()) {
    context.err << kConcernsNeedNode;
    return;
  }
  const auto concerns = ChainConcerns::from_node(context, options.subject);
  if (concerns) return concerns->print(context.out);
  context.out << "Concerns were not checked: " << printable(concerns.error().message.text()) << "\n\n";
}

/// Prints the text output of `trace`. The first page of each table comes after the concerns. That of the steps is
/// followed by the shares, the corrections and the records of mining.
Result<void> print_trace(const Context& context, const TableOptions& options, const QueryResult& result) {
  const auto print_mining = [&](const QueryResult& rows) {
    print(context, tables::kMiningTrace, readable_mining_trace(rows), "No export note links these goods to a mine.");
  };
  if (!options.offset) print_chain_concerns(context, options);
  if (options.table == tables::kShares) print_shares(context.out, result);
  if (options.table == tables::kMiningTrace) print_mining(result);
  if (options.table != tables::kTrace) return {};
  print(context, tables::kTrace, readable_trace(result), "");
  if (options.offset || !has_vouchers(result)) return {};
  TRY_ASSIGN(const QueryResult shares, query_about_certificate(context, options, tables::kShares));
  context.out << '\n';
  print_shares(context.out, shares);
  TRY_ASSIGN(const QueryResult corrections, query_about_certificate(context, options, tables::kCustodyCorrections));
  print_chain_corrections(context.out, corrections);
  TRY_ASSIGN(const QueryResult mining, query_about_certificate(context, options, tables::kMiningTrace));
  if (mining.rows.empty()) return {};
  context.out << "\nRecords of purchase and mining (--mining shows only these):\n";
  print_mining(mining);
  return {};
}

Result<void> save_workbook(const Context& context, const Query& query, const std::string& path) {
  TRY_ASSIGN(const auto workbook, download_workbook(context, query));
  warn_if_stale(context, workbook.stale_reason);
  // The file can hold decrypted prices and company names, and must not replace an office's own register.
  return write_new_file(path, workbook.bytes, kSecretMode);
}

/// Runs a table query and prints the result. Text output shows `empty_message`, if set, in place of a count of 0 rows.
CommandResult run_query(const Context& context, const TableOptions& options, std::string_view column,
                        std::string_view empty_message) {
  const bool is_anomalies_of_party = options.table == "anomalies" && is_participant_code(options.subject);
  TRY_ASSIGN(const auto query, as_usage_error(build_query(options, is_anomalies_of_party ? "party" : column)));
  if (!options.workbook.empty()) {
    TRY(save_workbook(context, query, options.workbook));
    context.print_saved(options.workbook);
    return ExitCode::kOk;
  }
  const auto refused = [&](const Error& why) {
    const bool no_party = why.reason == Reason::BAD_REQUEST && column == "participant" && !options.subject.empty();
    const auto known = no_party ? check_party(context, options.subject, options.file) : Result<void>();
    return context.report(known ? why : known.error());
  };
  // Stream a CSV export that has no row limit. A query about one certificate needs the access check below, so it is
  // streamed only if it fills more than one page.
  const bool wants_all_rows = options.csv && !options.limit && !options.offset;
  const auto stream_csv = [&] {
    const auto written = write_csv(context, query, options.file);
    return written ? ExitCode::kOk : refused(written.error());
  };
  if (wants_all_rows && column != "number") return stream_csv();
  const auto result = query_tables(context, query, options.file);
  // The tables of `trace` fail for a hidden certificate, so an empty one needs no explanation.
  const bool no_rows = result ? result->rows.empty() && !options.is_trace
                              : result.error().reason == Reason::NOT_FOUND && result.error().field != "table";
  if (no_rows && column == "number" && !options.offset) TRY(check_certificate_visible(context, options));
  if (!result) return refused(result.error());
  if (no_rows && options.subject.empty()) name_stored_numbers(context, query, options);
  if (wants_all_rows && result->more) return stream_csv();
  warn_if_stale(context, result->stale_reason);
  if (options.is_trace && !options.csv && !context.options.json) {
    const Result<void> printed = print_trace(context, options, *result);
    return printed ? ExitCode::kOk : refused(printed.error());
  }
  if (options.csv)
    context.out << tables::to_csv(*result);
  else
    print_with_concerns(context, options, query.table, *result, options.offset ? "" : empty_message);
  if (!options.csv && !context.options.json) {
    context.out << tables::origin_range_line(query, *result);
    for (const std::string& line : tables::flow_summary_lines(*result)) context.out << printable(line) << '\n';
  }
  if (options.table == "today" && column == "participant" && !options.subject.empty() && options.office.empty() &&
      !options.csv && !context.options.json)
    print_root_key_uses(context, options);
  if (result->more && (options.csv || context.options.json))
    context.err << "The output is limited to " << format_count(result->rows.size())
                << " rows. Use --offset for the next rows, or --csv without --limit and --offset for all rows.\n";
  return ExitCode::kOk;
}

/// Runs the command `anomalies`. People get the node's overview, unless they ask about one pair or certificate.
CommandResult list_anomalies(const Context& context, const TableOptions& options, const QueryShortcut& shortcut) {
  const auto list_single_rows = [&] { return run_query(context, options, shortcut.column, shortcut.empty_message); };
  const bool has_party = is_participant_code(options.subject);
  if (options.csv || context.options.json || (!has_party && !options.subject.empty())) return list_single_rows();
  TRY_ASSIGN(auto query, as_usage_error(build_query(options, "party")));
  query.conditions.push_back({"overview", "1"});
  const auto overview = query_tables(context, query, options.file);
  // A node of release 0.5.0 and the files of earlier releases have no overview. It also needs all rows, which can take
  // too long on a large ledger.
  if (!overview)
    return overview.error().reason == Reason::UNAVAILABLE ? context.report(overview.error()) : list_single_rows();
  warn_if_stale(context, overview->stale_reason);
  print_explained(context, options, query.table, *overview, options.offset ? "" : shortcut.empty_message);
  const auto group = std::ranges::find_if(overview->rows, [&](const auto& row) {
    return tables::cell_text(*overview, row, "quantity").ends_with("_group");
  });
  if (group != overview->rows.end())
    context.out << "To list a group's anomalies, name its indicators: kimberlite query anomalies indicator="
                << printable(tables::cell_text(*overview, *group, "indicator"))
                << (has_party ? " party=" + options.subject : "") << '\n';
  return ExitCode::kOk;
}

/// Like run_query(), and then warns of what the result omits. That comes last, so that a long result does not hide it.
CommandResult run_query_and_warn(const Context& context, const TableOptions& options, std::string_view column,
                                 std::string_view empty_message) {
  TRY_ASSIGN(const ExitCode outcome, run_query(context, options, column, empty_message));
  const auto query = build_query(options, column);
  if (outcome != ExitCode::kOk || !query) return outcome;
  const bool is_export = options.csv || !options.workbook.empty() || (options.is_trace && context.options.json);
  if (is_export && tables::omits_concerns(query->table)) context.err << tables::kConcernsOmitted << '\n';
  if (query->table == tables::kCheck && !options.file.empty()) context.err << kConcernsNeedNode;
  if (const auto omitted = tables::omitted_goods(*query)) context.err << "NOTE: " << omitted->text << '\n';
  return outcome;
}

void add_trace_options(CLI::App& command, TableOptions& options) {
  options.is_trace = true;
  auto* shares = command.add_flag_callback(
      "--shares", [&options] { options.table = tables::kShares; },
      "Show only the shares by origin, by who vouches, by mining zone and by how far they are traced");
  command
      .add_flag_callback(
          "--mining", [&options] { options.table = tables::kMiningTrace; },
          "Show only the records of purchase and mining behind the goods, with their licences and zones")
      ->excludes(shares);
}

void add_options(CLI::App& command, TableOptions& options) {
  command
      .add_option(
          "--limit", options.limit,
          "Maximum number of rows (default: all with --csv, otherwise " + std::to_string(tables::kRowsDefault) + ")")
      ->check(CLI::Range(std::size_t{1}, tables::kRowsMax));
  command.add_option("--offset", options.offset, "Number of rows to skip");
  command.add_flag("--csv", options.csv, "Print the result as CSV");
  add_tables_option(command, options.file);
}

}  // namespace

void add_table_commands(CLI::App& app, Context& context) {
  for (const QueryShortcut& shortcut : kShortcuts) {
    auto* command = app.add_subcommand(std::string(shortcut.name), std::string(shortcut.about));
    if (!shortcut.alias.empty()) command->alias(std::string(shortcut.alias));
    const auto options = std::make_shared<TableOptions>();
    options->table = shortcut.table;
    options->order = shortcut.order;
    command->add_option(std::string(shortcut.argument), options->subject, std::string(shortcut.argument_about))
        ->required(shortcut.required)
        ->transform([&shortcut](const std::string& text) {
          const bool names_parties = shortcut.column == "participant" || shortcut.column == "subject";
          return names_parties ? normalize_parties(text) : absl::AsciiStrToUpper(text);
        });
    if (shortcut.table == "today")
      command
          ->add_option("--office", options->office,
                       "List only the work of this office, such as EC-BE-ANTWERP: the certificates that it issued or "
                       "handled, and those that no office has handled yet")
          ->type_name("CODE")
          ->transform([](const std::string& code) { return absl::AsciiStrToUpper(code); });
    if (shortcut.table == tables::kTrace) add_trace_options(*command, *options);
    add_options(*command, *options);
    context.on_run(*command, [&context, options, &shortcut]() -> CommandResult {
      if (shortcut.column == "number" && options->file.empty())
        options->subject = resolve_typed_number(context, options->subject);
      if (shortcut.table == "history") {
        TRY_ASSIGN(const auto id, history_subject(context, *options));
        options->subject = id;
      }
      if (shortcut.table == "anomalies") return list_anomalies(context, *options, shortcut);
      return run_query_and_warn(context, *options, shortcut.column, shortcut.empty_message);
    });
  }
  auto* command = app.add_subcommand("query", "Query any table of the ledger")->alias("ask");
  const auto options = std::make_shared<TableOptions>();
  command->add_option("TABLE", options->table, "Name of a table. Omit it to list all tables and their columns");
  command->add_option("CONDITION", options->conditions,
                      "Row filters: COLUMN=VALUE for equality, or COLUMN.from=VALUE and COLUMN.to=VALUE for a range");
  command->add_option("--order", options->order, "Column to sort by. Put - before its name for descending order");
  add_options(*command, *options);
  command
      ->add_option("--xlsx", options->workbook,
                   "Save the certificates in this new Excel workbook (only for the tables certificates and parcels)")
      ->type_name("FILE")
      ->excludes("--csv", "--limit", "--offset", "--tables");
  context.on_run(*command, [&context, options] { return run_query_and_warn(context, *options, "", ""); });
}

}  // namespace kimberlite::cli
