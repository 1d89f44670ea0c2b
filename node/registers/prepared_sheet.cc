#include "node/registers/prepared_sheet.h"

#include <algorithm>
#include <utility>

#include "node/registers/mapping/columns.h"
#include "node/registers/mapping/compound_headings.h"
#include "node/registers/mapping/map_proposal.h"
#include "node/registers/mapping/unread_columns.h"
#include "node/registers/rows/cell_values.h"
#include "node/registers/rows/number_prefix.h"
#include "node/registers/sheet/ditto_marks.h"
#include "node/registers/sheet/heading_rows.h"
#include "node/registers/sheet/row_content.h"
#include "node/registers/sheet/side_text.h"
#include "node/registers/statistics/statistics_keys.h"
#include "node/registers/statistics/statistics_map.h"
#include "node/registers/stock/write_off_dates.h"
#include "node/registers/stock/write_off_map.h"

namespace kimberlite::registers {
namespace {

SheetKind kind_of_sheet(const Table& table, const std::string& event, bool is_new_layout) {
  if (has_event_column(table.names)) return SheetKind::kEvents;
  if (event.empty() ? is_new_layout && lists_write_offs(table) : event == kWriteOffEvent) return SheetKind::kWriteOffs;
  const bool has_statistics = event.empty() ? is_statistics(table) : is_statistics_event(event);
  return has_statistics ? SheetKind::kStatistics : SheetKind::kRegister;
}

/// Maps the columns of an event sheet that name no field. The headings of such a sheet are a fixed format, so these
/// columns need no answer unless they mention a cancellation or a unit.
Result<void> map_event_sheet(const Table& table, RegisterMap& known, SheetReading& reading) {
  TRY_ASSIGN(const auto keys, event_columns(table, reading.rules_version));
  reading.map = known;
  reading.map.event.clear();
  reading.map.columns.clear();
  reading.map.defaults.clear();
  for (std::size_t at = 0; at < table.labels.size(); ++at) {
    if (!keys[at].empty() || !has_place_in_map(table, at)) continue;
    const std::string key = known.key_of(table.labels[at]);
    reading.map.columns.emplace_back(table.labels[at], key == kCancelledKey || key == kUnitKey ? key : "");
    if (!known.is_dismissed(table.labels[at])) known.ignored[table.labels[at]] = kAnyText;
  }
  return {};
}

/// Sets `reading.map`. Returns the earlier answers that were applied.
Result<RegisterMap> map_columns(Table& table, RegisterMap known, const ReadingOptions& options, SheetReading& reading) {
  if (reading.kind == SheetKind::kWriteOffs) {
    TRY(map_write_offs(table, known, reading));
  } else if (reading.kind == SheetKind::kRegister) {
    pad_short_numbers(table, known, options);
    add_number_prefixes(table, known, options.participants, reading);
    TRY(propose_register_map(table, known, options, reading));
  } else if (reading.kind == SheetKind::kEvents) {
    TRY(map_event_sheet(table, known, reading));
  } else {
    if (has_fixed_headings(table)) add_fixed_answers(table, known);
    TRY(check_statistics_shape(table, known, options.event));
    map_statistics(table, known, options, reading);
  }
  return known;
}

/// Returns the event that the table would have in a new layout, or "".
std::string event_of_columns(Table table, const ReadingOptions& options) {
  SheetReading trial{.kind = kind_of_sheet(table, {}, true), .rules_version = options.rules_version};
  if (trial.kind == SheetKind::kStatistics) add_flow_column(table, {});
  return map_columns(table, {}, options, trial) ? trial.map.event : std::string();
}

/// Sets `reading.layout`, and loads its saved maps. Content to the right of the header does not change the layout.
Result<SavedMaps> load_layout(const Table& table, const ReadingOptions& options, SheetReading& reading) {
  std::vector<std::string> labels = table.labels;
  const auto width = [](const Row& row) { return row.cells.size(); };
  labels.resize(std::min(labels.size(), width(std::ranges::max(table.header, {}, width))));
  reading.event_of_layout = options.event;
  reading.layout = layout_id(labels, options.event);
  if (!options.saved) return SavedMaps();
  TRY_ASSIGN(SavedMaps saved, options.saved(reading.layout));
  if (saved.own) return saved;
  const std::vector<RegisterMap> moved = maps_of_same_headings(saved.others, labels);
  if (moved.empty()) return saved;
  // Another layout lends its answers, but never its event, which the user may have chosen for one import only.
  const std::string event = options.event.empty() ? event_of_columns(table, options) : options.event;
  if (const auto same = std::ranges::find(moved, event, &RegisterMap::event); same != moved.end()) saved.own = *same;
  return saved;
}

/// Joins a header of several rows, unless the user has already imported this sheet by its main row of headings.
Result<SavedMaps> settle_header(Table& table, const ReadingOptions& options, SheetReading& reading) {
  TRY_ASSIGN(auto saved, load_layout(table, options, reading));
  const auto is_here = [&](const auto& column) { return std::ranges::count(table.labels, column.first) > 0; };
  if (saved.own && !saved.own->event.empty() && std::ranges::all_of(saved.own->columns, is_here)) return saved;
  join_heading_rows(table);
  return table.header.size() == 1 ? saved : load_layout(table, options, reading);
}

/// Refuses a table that only resembles a register or statistics, because no answer would make it one.
Result<void> check_is_about_diamonds(const Table& table, const SheetReading& reading) {
  // With fewer questions, the user can still assign the columns in little time.
  constexpr std::size_t kQuestionsOfUnknownTable = 10;
  const auto is_evidence = [&](const auto& column) {
    return column.second.contains("carats") || is_number_heading(column.first);
  };
  if (reading.kind == SheetKind::kEvents || reading.questions.size() < kQuestionsOfUnknownTable ||
      std::ranges::any_of(reading.map.columns, is_evidence) ||
      2 * static_cast<std::size_t>(std::ranges::count_if(table.rows, has_certificate)) > table.rows.size())
    return {};
  return fail(Reason::BAD_REQUEST, "header",
              "this table is neither a register nor statistics of diamonds, because it has no column of certificate "
              "numbers and none of carats",
              "Check that it is the right file. If it is, give such a column the heading \"Certificate number\" or "
              "\"Carats\".");
}

void add_examples(const Table& table, SheetReading& reading) {
  for (const auto& [label, key] : reading.map.columns) {
    const std::size_t column = index_of(table.labels, label);
    const auto row = std::ranges::find_if(table.rows, [&](const Row& one) { return is_filled(one, column); });
    reading.examples.push_back(row == table.rows.end() ? "" : excerpt_of(cell_text(*row, column)));
  }
}

}  // namespace

Result<PreparedSheet> prepare_sheet(std::string_view bytes, ReadingOptions options) {
  TRY_ASSIGN(Table table, read_table(bytes, options.source));
  SheetReading reading{.rules_version = options.rules_version, .despite = options.despite};
  TRY_ASSIGN(SavedMaps saved, settle_header(table, options, reading));
  const std::string opposite = opposite_event(table, saved.own.value_or(RegisterMap()), options);
  // One such heading is enough, because the user may have deleted the other columns.
  reading.is_download = std::ranges::any_of(table.names, is_ledger_heading);
  if (reading.is_download && options.event.starts_with("receipt."))
    return fail(Reason::BAD_REQUEST, "event",
                "this workbook was downloaded from the ledger, and has the declared figures",
                "Import a list of the goods that have arrived, with the weights that you found.");
  if (options.event.empty() && !opposite.empty() && !reading.is_download && !has_event_column(table.names)) {
    options.event = opposite;
    TRY_ASSIGN(saved, load_layout(table, options, reading));
  }
  RegisterMap answers = saved.own.value_or(RegisterMap());
  if (reading.is_download) answers.event = kIssueEvent;
  if (!options.event.empty()) answers.event = options.event;
  const bool is_saved_register = saved.own && !saved.own->event.empty() && !is_statistics_event(saved.own->event);
  reading.kind =
      kind_of_sheet(table, options.event.empty() && is_saved_register ? saved.own->event : options.event, !saved.own);
  const bool has_fixed_format =
      reading.kind == SheetKind::kEvents || (reading.kind == SheetKind::kStatistics && has_fixed_headings(table));
  if (has_fixed_format) answers.notes.emplace(kEveryName, kIgnore);
  review_other_sheets(table, !options.source.sheet.empty(), answers, reading);
  if (reading.kind == SheetKind::kStatistics) add_flow_column(table, answers);
  SideText side_text(answers, reading);
  side_text.separate(table);
  TRY_ASSIGN(const RegisterMap known, map_columns(table, answers, options, reading));
  side_text.settle_texts(table);
  resolve_ditto_marks(table, reading);
  reading.is_reviewed = has_fixed_format || saved.own;
  review_unread_columns(table, known, options.participants, reading);
  if (reading.kind == SheetKind::kWriteOffs) date_monthly_rows(table, reading);
  review_other_dollars(table, reading);
  if (!saved.own && options.event.empty()) TRY(check_is_about_diamonds(table, reading));
  add_examples(table, reading);
  if (!table.encoding.empty())
    reading.notices.insert("The file is not UTF-8, so it was read with the encoding " + table.encoding);
  return PreparedSheet{std::move(table), std::move(reading), std::move(saved.others)};
}

}  // namespace kimberlite::registers
