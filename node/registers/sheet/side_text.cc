#include "node/registers/sheet/side_text.h"

#include <absl/strings/str_cat.h>
#include <absl/strings/str_join.h>
#include <absl/strings/str_split.h>

#include <algorithm>
#include <span>
#include <utility>

#include "node/registers/mapping/columns.h"
#include "node/registers/mapping/headings.h"
#include "node/registers/rows/cell_values.h"
#include "node/registers/sheet/heading_rows.h"
#include "node/registers/sheet/row_content.h"
#include "node/registers/statistics/report_period.h"
#include "proto/base/digits.h"
#include "proto/base/utf8.h"
#include "proto/schema.h"
#include "proto/text/countries.h"
#include "proto/text/typed_value.h"

namespace kimberlite::registers {
namespace {

/// Only this much of a text is analyzed. A longer text is never harmless.
constexpr std::size_t kAnalyzedBytesMax = 1'000;
/// The most words in the name of a country.
constexpr std::size_t kCountryWordsMax = 6;

std::vector<std::string> split_words(const std::string& text) {
  return absl::StrSplit(text, ' ', absl::SkipEmpty());
}

/// Returns true for a normalized word that is part of a date or period, such as "2026", "05", "1st", "q3" or "march".
bool is_date_word(const std::string& word) {
  if (only_digits(word)) return word.size() <= 2 || is_year(word);
  const std::size_t digits = std::min(word.find_first_not_of("0123456789"), word.size());
  if (digits > 0 && digits <= 2 && is_word(Word::kTitle, word.substr(digits))) return true;
  return month_number(word) > 0 || (std::ranges::any_of(word, is_decimal_digit) && parse_written_period(word));
}

/// Returns the text with "#" in place of its dates, so that the answer about a title also holds for next month's.
std::string with_dates_masked(const std::string& text) {
  std::vector<std::string> words = split_words(text);
  for (std::string& word : words) {
    const auto parts = split_words(normalized_words(word));
    if (!parts.empty() && std::ranges::all_of(parts, is_date_word) && other_unit_in(word).empty()) word = "#";
  }
  return absl::StrJoin(words, " ");
}

std::string without_countries(std::string_view text) {
  const std::vector<std::string> words = split_words(normalized_words(text));
  std::vector<std::string> rest;
  for (std::size_t at = 0; at < words.size();) {
    std::size_t count = std::min(kCountryWordsMax, words.size() - at);
    for (; count > 0; --count) {
      const std::string name = absl::StrJoin(std::span(words).subspan(at, count), " ");
      const auto country = name.contains(kUnknownLetter) || only_digits(name) ? std::nullopt : country_of(name, {});
      if (country && (is_known_country(country->code) || name.size() > 2)) break;
    }
    if (count == 0) rest.push_back(words[at]);
    at += std::max<std::size_t>(count, 1);
  }
  return absl::StrJoin(rest, " ");
}

/// Returns true if the text consists only of words that never change the meaning of a table.
bool has_only_title_words(std::string_view text) {
  std::string rest = without_ledger_units(without_countries(text));
  for (const Word list : {Word::kTotal, Word::kValid, Word::kWeight, Word::kAmount, Word::kProduction, Word::kExports,
                          Word::kImports, Word::kTitle})
    rest = without_words(list, rest);
  return std::ranges::all_of(split_words(rest), [](const std::string& word) {
    return is_date_word(word) || is_word(Word::kQuarter, word) || is_word(Word::kHalfYear, word);
  });
}

enum class Risk {
  kNone,     ///< the text is an ordinary title or a signature line
  kUnknown,  ///< the text has words whose meaning is unknown
  kAmounts,  ///< the text has unknown words, and refers to the amounts
  kUnit,
  kCancelled,
};

Risk risk_of(std::string_view whole) {
  const std::string_view text = whole.substr(0, kAnalyzedBytesMax);
  if (!is_utf8(text)) return Risk::kUnknown;
  if (contains_word(Word::kCancelled, text)) return Risk::kCancelled;
  if (!other_unit_in(text).empty()) return Risk::kUnit;
  if (text.size() < whole.size()) return Risk::kUnknown;
  if (has_only_title_words(text)) return Risk::kNone;
  if (contains_word(Word::kAmount, text) || contains_word(Word::kWeight, text) || contains_word(Word::kUnit, text))
    return Risk::kAmounts;
  return begins_with_word(Word::kSignature, text) ? Risk::kNone : Risk::kUnknown;
}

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
    question.text = place + (risk == Risk::kCancelled ? " mentions a cancellation" : " would not be imported") +
                    ". If it changes what the rows mean, correct the file. Otherwise answer \"ignore\"" +
                    (may_head_rows ? ", or \"skip_below\" to skip all rows below it." : ".");
  }
  if (may_head_rows) {
    const bool is_likely = why == "second_table" || risk == Risk::kCancelled;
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
    : reading_(reading), ignores_all_(answers.notes.contains(kEveryName)) {
  for (const auto& [text, answer] : answers.notes) answers_.emplace(with_dates_masked(text), answer);
}

bool SideText::review(std::uint64_t line, const std::string& text, std::string_view why, bool may_head_rows) {
  const auto answer = answers_.find(with_dates_masked(excerpt_of(text)));
  const bool is_table = why == "second_table";
  if (answer == answers_.end()) {
    const Risk risk = risk_of(text);
    if (is_table || risk > (ignores_all_ ? Risk::kUnknown : Risk::kNone)) {
      reading_.ask(note_question(line, text, why, risk, may_head_rows));
      return is_table;
    }
  }
  if (reading_.texts.size() < kListedTextsMax) reading_.texts.push_back({line, excerpt_of(text)});
  return may_head_rows && answer != answers_.end() && answer->second == kSkipBelow;
}

/// Returns true if the row holds data. Otherwise reviews it, and records why it is skipped.
bool SideText::take_data_row(Row& row, const Table& table) {
  if (skips_rows_) {
    reading_.skip(row.line, "section");
    return false;
  }
  const auto is_event_name = [](const std::string& cell) { return event_kind_named(trimmed(cell)) != nullptr; };
  const bool names_event = reading_.kind == SheetKind::kEvents && std::ranges::any_of(row.cells, is_event_name);
  if (!names_event && (!has_certificate(row) || is_note_on_certificate(row))) {
    const bool is_table = looks_like_headings(row);
    const bool is_text = is_table || figures_in(row) == 0;
    auto order = is_text ? order_of_headings(row, table) : std::nullopt;
    if (order) order_ = *std::move(order);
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
    if (is_table || (is_text && !(is_event_sheet && has_several_texts(row) && risk_of(text_of_row(row)) == Risk::kUnknown))) {
      const std::string text = text_of_row(row);
      const bool is_signature = is_table && begins_with_word(Word::kSignature, text);
      skips_rows_ = review(row.line, text, is_table && !is_signature ? "second_table" : "note", true);
      reading_.skip(row.line, is_table ? "heading" : "note");
      return false;
    }
  }
  reorder_cells(row, order_);
  return true;
}

void SideText::separate(Table& table) {
  if (risk_of(table.sheet) >= Risk::kUnit) review(0, table.sheet, "note", false);
  for (const Row& title : table.titles)
    skips_rows_ = review(title.line, text_of_row(title), "note", true) || skips_rows_;
  for (const CellComment& comment : table.comments) review(comment.line, comment.text, "comment", false);
  std::size_t kept = 0;
  for (Row& row : table.rows) {
    if (!take_data_row(row, table)) continue;
    if (&row != &table.rows[kept]) table.rows[kept] = std::move(row);
    ++kept;
  }
  table.rows.resize(kept);
}

void SideText::review_note(const Row& row) {
  review(row.line, text_of_row(row), "note", false);
  reading_.skip(row.line, "note");
}

void SideText::review_total(const Row& row) {
  for (const std::string& cell : row.cells)
    if (!is_figure(cell) && risk_of(cell) == Risk::kUnit) review(row.line, cell, "note", false);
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
