#include "node/registers/sheet/side_text.h"

#include <absl/strings/str_cat.h>
#include <absl/strings/str_join.h>

#include <algorithm>
#include <utility>

#include "node/registers/mapping/column_fields.h"
#include "node/registers/mapping/headings.h"
#include "node/registers/mapping/map_proposal.h"
#include "node/registers/reading_options.h"
#include "node/registers/rows/cell_values.h"
#include "node/registers/rows/dates_and_amounts.h"
#include "node/registers/sheet/heading_rows.h"
#include "node/registers/sheet/row_content.h"
#include "node/registers/sheet/text_risk.h"
#include "proto/base/text_normalization.h"
#include "proto/messages/schema.h"
#include "proto/text/typed_value.h"

namespace kimberlite::registers {
namespace {

Question note_question(std::uint64_t line, const std::string& text, std::string_view why, Risk risk,
                       bool may_head_rows) {
  const std::string place = line == 0 ? "The sheet's name" : absl::StrCat("This text on line ", line);
  Question question{"notes", excerpt_of(text), why, {{"line", line}}, {}, {std::string(kIgnore)}, true};
  if (why == "second_table") {
    question.text = absl::StrCat("Line ", line,
                                 " has other column headings than the table above it. To import the rows below it, "
                                 "move them to a sheet of their own. Answer \"skip_below\" to skip them, or \"ignore\" "
                                 "if their columns and units are those of the first table.");
  } else if (risk == Risk::kUnit) {
    question.why = "note_unit";
    question.values["unit"] = other_unit_in(text);
    question.text = absl::StrCat(place, " mentions ", other_unit_in(text),
                                 ", but amounts are read as carats and US dollars. Convert the amounts and remove the "
                                 "text, or answer \"ignore\" if they are already in these units.");
  } else {
    if (risk == Risk::kCancelled) question.why = "note_cancelled";
    question.text =
        place +
        (risk == Risk::kCancelled
             ? " mentions a cancellation. If it refers to single rows, add a column \"Cancelled\" and write \"yes\" in "
               "those rows, because the import cannot see colours. To import all other rows,"
             : " would not be imported. If it changes what the rows mean, correct the file. Otherwise") +
        " answer \"ignore\"" + (may_head_rows ? ", or \"skip_below\" to skip all rows below it." : ".");
  }
  if (may_head_rows) {
    const bool is_likely = why == "second_table";
    question.choices.emplace(is_likely ? question.choices.begin() : question.choices.end(), kSkipBelow);
  }
  return question;
}

/// Returns true for a row above the header that only groups its columns, such as "Certificate, Goods, Exporter".
bool is_group_headings(const Row& row) {
  return has_several_texts(row) && risk_of(text_of_row(row)) < Risk::kUnit &&
         std::ranges::all_of(
             row.cells,
             [](const std::string& cell) {
               return !meaning_of_heading(cell).keys.empty() ||
                      (risk_of(cell) == Risk::kNone && countries_in(cell).empty());
             });
}

/// Returns true for a title such as "Register of re-exports" above a table that says so itself, by naming sources.
bool is_title_of_reexports(const Row& title, const Table& table) {
  const std::string text = text_of_row(title);
  const auto names_sources = [](const std::string& name) { return meaning_of_heading(name).may_be(kSourcesKey); };
  return contains_word(Word::kReexport, text) && risk_of(text) <= Risk::kUnknown &&
         risk_of(without_words(Word::kReexport, text)) == Risk::kNone &&
         std::ranges::any_of(table.names, names_sources);
}

/// Returns true for a text such as "Exports to date" in a register. It names a period, and each row still has one
/// certificate's own figures. In other sheets, or beside a word for amounts, it may announce running totals.
bool names_period_of_register(const std::string& text, SheetKind kind) {
  return kind == SheetKind::kRegister && contains_word(Word::kCumulative, text) && !text.contains('$') &&
         !contains_word(Word::kWeight, text) && !contains_word(Word::kAmount, text);
}

/// Returns true if the row is a note about a certificate, such as "Cancelled: BW-0002601".
bool is_note_on_certificate(const Row& row) {
  return !has_several_texts(row) && !words_before_number(text_of_row(row)).empty();
}

/// Returns the label of the first mapped column in which the row has text, such as a second origin on a line of its
/// own. Returns "" if there is none, or if the row has a number, an event name or goods of its own, or is a total.
std::string continued_column(const Row& row, const std::vector<ReadColumn>& columns, std::string_view leading_key) {
  if (!cell_text(row, index_of(columns, leading_key, &ReadColumn::key)).empty() || is_total_row(row)) return {};
  std::string first;
  for (std::size_t at = 0; at < columns.size(); ++at) {
    const auto& [label, key, field, is_detail] = columns[at];
    const std::string cell = cell_text(row, at);
    if (cell.empty() || (!is_value_key(key) && key != kCancelledKey)) continue;
    if (holds_goods(field) && is_figure(cell)) return {};
    // Words in a column of amounts or dates, such as the name of a month, are reviewed as notes.
    if (can_sum(field) || is_amount_key(key) ||
        (is_date_field(field) && !parse_typed_date(cell, {0, 'd'}) && !is_short_date(cell)))
      continue;
    if (first.empty()) first = label;
  }
  return first;
}

/// Appends the row's cells to those of `above`, and records that in `table.completed`.
void join_cells(const Row& row, Row& above, const std::vector<ReadColumn>& columns, Table& table) {
  for (std::size_t at = 0; at < std::min(columns.size(), above.cells.size()); ++at) {
    const std::string& key = columns[at].key;
    const std::string more = cell_text(row, at);
    std::string cell = cell_text(above, at);
    if (more.empty() || more == cell || key.empty()) continue;
    const bool is_list = is_repeatable_key(key) || key == "origins" || key == "seals" || key == kSourcesKey;
    above.cells[at] = cell.empty() ? more : cell.append(is_list ? "\n" : " ").append(more);
    table.completed[{above.line, at}] = ValueMark::kAnswer;
  }
}

}  // namespace

bool is_nil_return(const std::string& cell) {
  constexpr std::string_view kNilMarks[] = {"-", "--", "–", "—", "NIL", "NONE", "NIL RETURN"};
  return std::ranges::count(kNilMarks, std::string_view(to_upper_ascii(cell))) > 0;
}

SideText::SideText(const RegisterMap& answers, SheetReading& reading)
    : reading_(reading),
      ignores_all_(answers.notes.contains(kEveryName)),
      expects_cancellations_(answers.event == kVoidEvent),
      has_status_column_(answers.has_key(kCancelledKey)) {
  for (const auto& [text, answer] : answers.notes)
    for (const std::string& key : {text, masked_text(text, false), masked_text(text, true)})
      answers_.emplace(key, answer);
}

bool SideText::review(std::uint64_t line, const std::string& text, Place place) {
  // The numbers in a note such as "No. 12 detained" may name certificates, so its answer holds for no other numbers.
  const bool is_exact = reading_.kind == SheetKind::kRegister && place != Place::kTitle && line > 0 &&
                        !reading_.is_despite(kAlarmingRemark) && contains_word(Word::kException, text);
  const auto answer =
      answers_.find(is_exact ? excerpt_of(text) : masked_text(excerpt_of(text), place == Place::kAmongFigures));
  const bool is_table = place == Place::kHeadings;
  const bool may_head_rows = is_table || place == Place::kTitle || place == Place::kSection;
  if (answer == answers_.end() || answer->second == kJoin) {
    Risk risk = risk_of(text);
    if (risk < Risk::kUnit && names_period_of_register(text, reading_.kind))
      risk = risk_of(without_words(Word::kCumulative, text));
    if (reading_.kind == SheetKind::kWriteOffs && risk < Risk::kUnit &&
        risk_of(without_words(Word::kWriteOff, text)) == Risk::kNone)
      risk = Risk::kNone;
    if (risk == Risk::kCancelled && expects_cancellations_) risk = Risk::kUnknown;
    // A table below the last certificate, such as a summary, can be skipped like any other unknown text.
    if (is_table && ignores_all_ && line > last_certificate_line_) return true;
    // In a title, "Imports" describes the whole table. Between the rows, it begins something else.
    const bool names_flow = contains_word(Word::kExports, text) || contains_word(Word::kImports, text);
    if (place == Place::kSection && names_flow && reading_.kind == SheetKind::kRegister)
      risk = std::max(risk, Risk::kUnknown);
    if (place == Place::kComment && !countries_in(text).empty()) risk = std::max(risk, Risk::kAmounts);
    if (is_table || risk > (ignores_all_ ? Risk::kUnknown : Risk::kNone)) {
      const std::string_view why = is_table ? "second_table" : place == Place::kComment ? "comment" : "note";
      reading_.ask(note_question(line, text, why, risk, may_head_rows));
      return is_table;
    }
  } else if (answer->second == kIgnore && !has_status_column_ && !expects_cancellations_ &&
             mentions_cancellation(text)) {
    reading_.notices.insert("No row is skipped because of the text \"" + excerpt_of(text) +
                            "\". The import cannot see colours, so mark cancelled rows in a column \"Cancelled\".");
  }
  if (reading_.texts.size() < kListedTextsMax) reading_.texts.push_back({line, excerpt_of(text)});
  return may_head_rows && answer != answers_.end() && answer->second == kSkipBelow;
}

/// Returns true if the row holds data. Otherwise reviews it, and records why it is skipped.
bool SideText::take_data_row(Row& row, const Table& table) {
  // A line such as "Issued" ends a section such as "Cancelled".
  if (skips_rows_ && !skips_table_ && !has_several_texts(row) && !has_certificate(row))
    skips_rows_ = !begins_with_word(Word::kValid, text_of_row(row)) || risk_of(text_of_row(row)) != Risk::kNone;
  if (skips_rows_) {
    reading_.skip(row.line, "section");
    reorder_cells(row, order_);
    if (!skips_table_ && reading_.kind == SheetKind::kRegister)
      sections_.emplace(reading_.skipped.size() - 1, std::move(row));
    return false;
  }
  const auto is_event_name = [](const std::string& cell) { return event_kind_named(trimmed(cell)) != nullptr; };
  const bool names_event = reading_.kind == SheetKind::kEvents && std::ranges::any_of(row.cells, is_event_name);
  if (!names_event && (!has_certificate(row) || is_note_on_certificate(row))) {
    const bool is_table = looks_like_headings(row);
    const bool is_text = is_table || figures_in(row) == 0;
    const auto order = is_text ? order_of_headings(row, table) : std::nullopt;
    if (order) order_ = *order;
    if (order || is_column_numbers(row)) {
      reading_.skip(row.line, "heading");
      return false;
    }
    const bool is_event_sheet = reading_.kind == SheetKind::kEvents;
    if (is_event_sheet && is_total_row(row)) {
      review_total(row);
      return false;
    }
    const bool is_nil = reading_.kind == SheetKind::kWriteOffs && has_several_texts(row) &&
                        std::ranges::any_of(row.cells, is_nil_return);
    // In an event sheet, several unknown texts in a row are an event whose name is wrong or missing.
    if (is_table || (is_text && !is_nil &&
                     !(is_event_sheet && has_several_texts(row) && risk_of(text_of_row(row)) == Risk::kUnknown))) {
      const std::string text = text_of_row(row);
      const bool repeats_title =
          std::ranges::any_of(table.titles, [&](const Row& title) { return text_of_row(title) == text; });
      const bool is_header = is_table && !begins_with_word(Word::kSignature, text);
      if (!is_table && !repeats_title && may_continue_cells(text)) {
        reorder_cells(row, order_);
        texts_.push_back(std::move(row));
        return false;
      }
      skips_rows_ = review(row.line, text,
                           is_header       ? Place::kHeadings
                           : repeats_title ? Place::kTitle
                                           : Place::kSection);
      skips_table_ = is_header;
      reading_.skip(row.line, is_table ? "heading" : "note");
      return false;
    }
  }
  reorder_cells(row, order_);
  return true;
}

void SideText::separate(Table& table) {
  if (reading_.kind == SheetKind::kRegister) {
    const auto last = std::find_if(table.rows.rbegin(), table.rows.rend(), has_certificate);
    if (last != table.rows.rend()) last_certificate_line_ = last->line;
  }
  if ((table.sheet.size() > 1 && risk_of(table.sheet) >= Risk::kUnit) ||
      (contains_word(Word::kCumulative, table.sheet) && !names_period_of_register(table.sheet, reading_.kind)) ||
      contains_word(Word::kException, table.sheet))
    review(0, table.sheet, Place::kLabel);
  for (const Row& title : table.titles)
    if (is_group_headings(title) || is_title_of_reexports(title, table))
      reading_.texts.push_back({title.line, excerpt_of(text_of_row(title))});
    else
      skips_rows_ = review(title.line, text_of_row(title), Place::kTitle) || skips_rows_;
  for (const CellComment& comment : table.comments) review(comment.line, comment.text, Place::kComment);
  std::size_t kept = 0;
  for (Row& row : table.rows)
    if (take_data_row(row, table)) std::swap(table.rows[kept++], row);
  table.rows.resize(kept);
}

std::string_view SideText::answer_about(const std::string& text) const {
  const auto answer = answers_.find(masked_text(excerpt_of(text), false));
  return answer == answers_.end() ? std::string_view() : answer->second;
}

bool SideText::may_continue_cells(const std::string& text) const {
  if (reading_.kind == SheetKind::kStatistics || reading_.kind == SheetKind::kWriteOffs) return false;
  if (const std::string_view answer = answer_about(text); !answer.empty()) return answer == kJoin;
  return risk_of(text) < Risk::kUnit && !begins_with_word(Word::kSignature, text);
}

/// Returns true if the row has text in a mapped column. That text is then joined to the row above, or asked about.
bool SideText::take_continued_cells(const Row& row, Row* above, const std::vector<ReadColumn>& columns, Table& table) {
  const std::string label = continued_column(row, columns, reading_.map.event.empty() ? "action" : kNumberKey);
  if (label.empty() || !may_continue_cells(text_of_row(row))) return false;
  const bool can_join = above != nullptr && !is_total_row(*above) && !row.struck && row.hidden == above->hidden;
  if (can_join && answer_about(text_of_row(row)) == kJoin) {
    join_cells(row, *above, columns, table);
    reading_.joined[above->line].push_back(row.line);
    return true;
  }
  std::vector<std::string> choices{std::string(kIgnore)};
  if (can_join) choices.emplace(choices.begin(), kJoin);
  if (figures_in(row) == 0) choices.emplace_back(kSkipBelow);
  reading_.ask_blocking("notes", excerpt_of(text_of_row(row)), "text_in_column",
                        {{"line", row.line}, {"column", label}},
                        absl::StrCat("Line ", row.line, " has this text in the column \"", excerpt_of(label),
                                     "\", but no certificate of its own. ",
                                     can_join ? "Answer \"join\" if it continues the cell above it, or"
                                              : "Move it to the rows that it belongs to, or answer",
                                     " \"ignore\" if it is only a note."),
                        std::move(choices));
  reading_.skip(row.line, "note");
  return true;
}

void SideText::settle_texts(Table& table) {
  if (reading_.kind == SheetKind::kStatistics || reading_.kind == SheetKind::kWriteOffs) return;
  const EventKind* event = event_kind_named(reading_.map.event);
  std::vector<ReadColumn> columns;
  for (const std::string& label : table.labels) {
    const std::string key = reading_.key_of_column(label);
    columns.push_back({label, key, event == nullptr ? nullptr : column_field(*event, key)});
  }
  const std::size_t number = index_of(columns, kNumberKey, &ReadColumn::key);
  for (const auto& [at, row] : sections_) reading_.skipped[at].entry = number_in_cell(cell_text(row, number));
  std::size_t kept = 0;
  const auto take = [&](const Row& row) {
    return take_continued_cells(row, kept == 0 ? nullptr : &table.rows[kept - 1], columns, table);
  };
  auto text = texts_.begin();
  const auto settle_above = [&](std::uint64_t line) {
    for (; text != texts_.end() && text->line < line; ++text) {
      if (take(*text)) continue;
      review(text->line, text_of_row(*text), Place::kSection);
      reading_.skip(text->line, "note");
    }
  };
  for (Row& row : table.rows) {
    settle_above(row.line);
    if (reading_.kind != SheetKind::kRegister || !take(row)) std::swap(table.rows[kept++], row);
  }
  settle_above(UINT64_MAX);
  table.rows.resize(kept);
}

void SideText::review_note(const Row& row) {
  review(row.line, text_of_row(row), Place::kAmongFigures);
  reading_.skip(row.line, "note");
}

void SideText::review_total(const Row& row) {
  for (const std::string& cell : row.cells)
    if (!is_figure(cell) && risk_of(cell) == Risk::kUnit) review(row.line, cell, Place::kLabel);
  reading_.skip(row.line, "total");
}

void review_other_dollars(const Table& table, SheetReading& reading) {
  for (const auto& [column, unit] : table.other_dollars) {
    if (column >= table.labels.size()) continue;
    const std::string& label = table.labels[column];
    const std::string name = absl::StrCat(excerpt_of(label), ": ", unit);
    if (!reading.key_of_column(label).contains("usd") || reading.map.notes.contains(name)) continue;
    reading.ask_blocking(
        "notes", name, "other_dollar", {{"column", label}, {"unit", unit}},
        absl::StrCat("The workbook formats cells of this column as ", unit,
                     ", but the ledger records US dollars. Convert the amounts and change the format, or "
                     "answer \"ignore\" if they are US dollars."),
        {std::string(kIgnore)});
  }
}

void review_other_sheets(const Table& table, bool is_chosen, const RegisterMap& answers, SheetReading& reading) {
  std::vector<std::string> tables{table.sheet};
  for (const auto& [name, has_table] : table.other_sheets)
    if (has_table) tables.push_back(name);
  if (!is_chosen && tables.size() > 1) {
    // Write-offs are a choice too, although they alone never raise the question beside one register.
    for (const std::string& name : table.sheets)
      if (contains_word(Word::kWriteOff, name) && std::ranges::count(tables, name) == 0) tables.push_back(name);
    reading.ask_blocking(kSheetOption, "", "several_sheets", {},
                         "Several sheets contain tables. Which sheet do you want to import?", std::move(tables));
    return;
  }
  std::vector<std::string> listed;
  for (const OtherSheet& sheet : table.other_sheets) {
    const std::string name = excerpt_of(sheet.name);
    const bool is_alarming = mentions_cancellation(name) || contains_word(Word::kException, name);
    if (is_chosen || !is_alarming || reading.is_despite(kAlarmingRemark) || answers.sheets.contains(name)) {
      listed.push_back("\"" + name + "\"");
      continue;
    }
    reading.ask_blocking(
        "sheets", name, "other_sheet", {},
        "This sheet has content, but it would not be imported. If it changes what the rows mean, correct the "
        "file. Otherwise answer \"ignore\".",
        {std::string(kIgnore)});
  }
  if (!listed.empty()) reading.notices.insert("Sheets that are not imported: " + absl::StrJoin(listed, ", "));
}

}  // namespace kimberlite::registers
