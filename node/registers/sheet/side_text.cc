#include "node/registers/sheet/side_text.h"

#include <absl/strings/str_cat.h>
#include <absl/strings/str_join.h>

#include <algorithm>
#include <utility>

#include "node/registers/mapping/headings.h"
#include "node/registers/mapping/map_proposal.h"
#include "node/registers/rows/cell_values.h"
#include "node/registers/sheet/heading_rows.h"
#include "node/registers/sheet/row_content.h"
#include "node/registers/sheet/text_risk.h"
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
        (risk == Risk::kCancelled ? " mentions a cancellation. If it refers to single rows, remove them from"
                                  : " would not be imported. If it changes what the rows mean, correct") +
        " the file. Otherwise answer \"ignore\"" +
        (may_head_rows ? ", or \"skip_below\" to skip all rows below it." : ".");
  }
  if (may_head_rows) {
    const bool is_likely = why == "second_table";
    question.choices.emplace(is_likely ? question.choices.begin() : question.choices.end(), kSkipBelow);
  }
  return question;
}

/// Returns true if the row is a note about a certificate, such as "Cancelled: BW-0002601".
bool is_note_on_certificate(const Row& row) {
  return !has_several_texts(row) && !words_before_number(text_of_row(row)).empty();
}

}  // namespace

SideText::SideText(const RegisterMap& answers, SheetReading& reading)
    : reading_(reading),
      ignores_all_(answers.notes.contains(kEveryName)),
      expects_cancellations_(answers.event == kVoidEvent) {
  for (const auto& [text, answer] : answers.notes)
    for (const bool with_figures : {false, true}) answers_.emplace(masked_text(text, with_figures), answer);
}

bool SideText::review(std::uint64_t line, const std::string& text, Place place) {
  const auto answer = answers_.find(masked_text(excerpt_of(text), place == Place::kAmongFigures));
  const bool is_table = place == Place::kHeadings;
  const bool may_head_rows = is_table || place == Place::kTitle || place == Place::kSection;
  if (answer == answers_.end()) {
    Risk risk = risk_of(text);
    if (risk == Risk::kCancelled && expects_cancellations_) risk = Risk::kUnknown;
    // A table below the last certificate, such as a summary, can be skipped like any other unknown text.
    if (is_table && ignores_all_ && line > last_certificate_line_) return true;
    // In a title, "Imports" describes the whole table. Between the rows, it begins something else.
    const bool names_flow = contains_word(Word::kExports, text) || contains_word(Word::kImports, text);
    if (place == Place::kSection && names_flow && reading_.kind == SheetKind::kRegister)
      risk = std::max(risk, Risk::kUnknown);
    if (is_table || risk > (ignores_all_ ? Risk::kUnknown : Risk::kNone)) {
      const std::string_view why = is_table ? "second_table" : place == Place::kComment ? "comment" : "note";
      reading_.ask(note_question(line, text, why, risk, may_head_rows));
      return is_table;
    }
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
    // In an event sheet, several unknown texts in a row are an event whose name is wrong or missing.
    if (is_table ||
        (is_text && !(is_event_sheet && has_several_texts(row) && risk_of(text_of_row(row)) == Risk::kUnknown))) {
      const std::string text = text_of_row(row);
      const bool repeats_title =
          std::ranges::any_of(table.titles, [&](const Row& title) { return text_of_row(title) == text; });
      const bool is_header = is_table && !begins_with_word(Word::kSignature, text);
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
  if (risk_of(table.sheet) >= Risk::kUnit) review(0, table.sheet, Place::kLabel);
  for (const Row& title : table.titles)
    skips_rows_ = review(title.line, text_of_row(title), Place::kTitle) || skips_rows_;
  for (const CellComment& comment : table.comments) review(comment.line, comment.text, Place::kComment);
  std::size_t kept = 0;
  for (Row& row : table.rows) {
    if (!take_data_row(row, table)) continue;
    if (&row != &table.rows[kept]) table.rows[kept] = std::move(row);
    ++kept;
  }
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

void review_other_sheets(const Table& table, bool is_chosen, const RegisterMap& answers, SheetReading& reading) {
  std::vector<std::string> tables{table.sheet};
  for (const auto& [name, has_table] : table.other_sheets)
    if (has_table) tables.push_back(name);
  if (!is_chosen && tables.size() > 1) {
    reading.ask({std::string(kSheetOption),
                 "",
                 "several_sheets",
                 {},
                 "Several sheets contain tables. Which sheet do you want to import?",
                 std::move(tables),
                 true});
    return;
  }
  std::vector<std::string> listed;
  for (const OtherSheet& sheet : table.other_sheets) {
    const std::string name = excerpt_of(sheet.name);
    if (is_chosen || answers.sheets.contains(name) || answers.sheets.contains(kEveryName)) {
      listed.push_back("\"" + name + "\"");
      continue;
    }
    reading.ask({"sheets",
                 name,
                 "other_sheet",
                 {},
                 "This sheet has content, but it would not be imported. If it changes what the rows mean, correct the "
                 "file. Otherwise answer \"ignore\".",
                 {std::string(kIgnore)},
                 true});
  }
  if (!listed.empty()) reading.notices.insert("Sheets that are not imported: " + absl::StrJoin(listed, ", "));
}

}  // namespace kimberlite::registers
