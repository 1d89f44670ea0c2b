#include "node/registers/rows/row_marks.h"

#include <absl/strings/str_cat.h>
#include <absl/strings/str_join.h>
#include <algorithm>
#include <string>

#include "kimberlite/v1/options.pb.h"
#include "node/registers/mapping/column_fields.h"
#include "node/registers/mapping/headings.h"
#include "node/registers/reading_options.h"
#include "node/registers/rows/cell_values.h"
#include "node/registers/rows/dates_and_amounts.h"
#include "proto/base/formats.h"
#include "proto/base/utf8.h"
#include "proto/messages/schema.h"
#include "proto/text/pseudonym.h"

namespace kimberlite::registers {
namespace {

/// The maximum number of questions about unknown codes. More than that suggests that the column is mapped wrongly.
constexpr std::size_t kUnknownCodesMax = 20;

/// Returns true if a number has more digits than a spreadsheet keeps.
bool is_rounded_number(std::string_view number) {
  constexpr std::size_t kStoredDigitsMax = 15;
  return number.size() - std::min(number.find_first_not_of('0'), number.size()) > kStoredDigitsMax;
}

void ask_about_status(const Row& row, const std::string& label, const std::string& text, std::string_view why,
                      const std::string& what, SheetReading& reading) {
  reading.ask_blocking(
      "status", label + ": " + text, why, {{"column", label}, {"text", text}, {"line", row.line}},
      "Line " + std::to_string(row.line) + " has " + what + ". Should rows with this text be skipped or imported?",
      {std::string(kSkip), std::string(kImport)});
}

bool has_cancelled_status(const Row& row, const std::string& label, const std::string& cell, SheetReading& reading) {
  const std::string text = excerpt_of(cell);
  if (const std::string_view answer = answer_in(reading.map.status, label + ": " + text); !answer.empty())
    return answer == kSkip;
  if (begins_with_word(Word::kCancelled, cell) || is_word(Word::kUnissued, cell)) return true;
  if (cell == "-" || is_word(Word::kValid, cell)) return false;
  // Under a heading such as "Cancelled" or "Date cancelled", the cells answer that heading.
  const bool names_cancellation = mentions_cancellation(label) || is_word(Word::kException, label);
  const bool is_date = parse_typed_date(cell, {0, 'd'}) || is_short_date(cell);
  if (names_cancellation && (is_word(Word::kYes, cell) || is_date)) return true;
  if (names_cancellation && is_word(Word::kNo, cell)) return false;
  if (!names_cancellation && reading.map.notes.contains(kEveryName) && !mentions_cancellation(cell) &&
      !contains_word(Word::kException, cell))
    return false;
  ask_about_status(row, label, text, "unknown_status", "the status \"" + text + "\"", reading);
  return true;
}

/// Returns true if an ignored column has an alarming text that the user has not chosen to import.
bool has_cancelling_remark(const Row& row, SheetReading& reading) {
  const auto [first, last] = reading.alarming_remarks.equal_range(row.line);
  return std::any_of(first, last, [&](const auto& remark) {
    const auto& [label, text] = remark.second;
    const std::string_view answer = answer_in(reading.map.status, label + ": " + text);
    if (!answer.empty() || reading.is_despite(kAlarmingRemark)) return answer == kSkip;
    ask_about_status(row, label, text, kAlarmingRemark, "\"" + text + "\" in an ignored column", reading);
    return true;
  });
}

/// Returns true unless the user chose to import such `rows`. Asks if the user has not chosen yet.
bool skips_such_rows(const Row& row, std::string_view rows, std::string_view why, std::string text,
                     SheetReading& reading) {
  const std::string_view answer = answer_in(reading.map.rows, rows);
  if (answer.empty())
    reading.ask_blocking("rows", rows, why, {{"line", row.line}}, std::move(text),
                         {std::string(kSkip), std::string(kImport)});
  return answer != kImport;
}

bool is_cancelled_row(const Row& row, const RegisterColumns& columns, SheetReading& reading) {
  for (std::size_t at = 0; at < columns.size(); ++at) {
    if (columns[at].key != kCancelledKey) continue;
    const std::string& label = columns[at].label;
    std::string cell = cell_text(row, at);
    // Under a heading such as "Issued?", a certificate without a mark may be the exception.
    if (cell.empty() && is_word(Word::kValid, label) && is_filled(row, columns.number())) cell = "(empty)";
    if (!cell.empty() && has_cancelled_status(row, label, cell, reading)) return true;
  }
  const std::string number = cell_text(row, columns.number());
  if (number.contains(' ') &&
      (is_word(Word::kCancelled, words_before_number(number)) || is_word(Word::kUnissued, words_before_number(number))))
    return true;
  if (!row.struck) return false;
  const std::string text =
      "Text on line " + std::to_string(row.line) +
      " is struck through. Should rows with such text be skipped as cancelled, or imported as they are?";
  return skips_such_rows(row, kStruckRows, "struck_rows", text, reading);
}

}  // namespace

std::string_view reason_to_skip(const Row& row, const RegisterColumns& columns, SheetReading& reading) {
  if (is_cancelled_row(row, columns, reading)) return "cancelled";
  if (row.hidden) {
    const std::string text = "The workbook hides line " + std::to_string(row.line) +
                             ", or filters it out. Should such rows be skipped or imported?";
    if (skips_such_rows(row, kHiddenRows, "hidden_rows", text, reading)) return kHiddenRows;
    reading.notices.insert("The workbook has hidden rows, which are imported, as you chose");
  }
  return has_cancelling_remark(row, reading) ? "cancelled" : "";
}

std::optional<Error> row_fault(Row& row, const RegisterColumns& columns) {
  const std::size_t names = columns.size();
  while (row.cells.size() > names && trimmed(row.cells.back()).empty()) row.cells.pop_back();
  if (row.cells.size() != names)
    return Error{Reason::BAD_REQUEST, "row",
                 "the row has " + std::to_string(row.cells.size()) + " cells, but there are " + std::to_string(names) +
                     " column headings",
                 row.cells.size() > names ? "If a cell contains a comma, put the cell in quotation marks, or save "
                                            "the file with semicolons as separators."
                                          : "Add the missing cells."};
  for (std::size_t at = 0; at < columns.size(); ++at) {
    const auto& [label, key, field, is_detail] = columns[at];
    const bool is_figure = can_sum(field) || is_date_field(field);
    if (row.is_exact(at) && is_rounded_number(cell_text(row, at)) && columns.holds(at, "seals")) {
      return Error{
          Reason::BAD_REQUEST, "seals",
          quoted_excerpt(row.cells[at]) + " is stored as a number, of which a spreadsheet keeps only 15 digits",
          "Format the column as text, and enter the seal again."};
    }
    if (key != kUnitKey && !is_figure) continue;
    const std::string cell = cell_text(row, at);
    if (is_figure && cell.starts_with('=')) {
      return Error{Reason::BAD_REQUEST, key.empty() ? label : key,
                   "the file has the formula " + quoted_excerpt(cell) + ", but not its result",
                   "Open the file in a spreadsheet program, and save it again."};
    }
    if (is_figure && cell.contains("E+")) {
      return Error{Reason::BAD_AMOUNT, key.empty() ? label : key,
                   quoted_excerpt(cell) + " is in scientific notation, which may have lost digits",
                   "Give the column a number format, and save the file again."};
    }
    if (is_figure || cell.empty() || is_ledger_unit(columns.value(row, at))) continue;
    return Error{Reason::BAD_AMOUNT, label,
                 "the row's unit is " + quoted_excerpt(cell) + ", but the ledger records carats and US dollars",
                 "Convert the amounts, and enter ct or USD here."};
  }
  return std::nullopt;
}

std::optional<Error> empty_date_fault(const ReadColumn& column, std::uint64_t line, SheetReading& reading) {
  const std::string_view answer = answer_in(reading.map.empty, column.label);
  // "none" is no answer here, because its question did not always say that the date becomes today's.
  const bool is_open = answer.empty() || answer == kNoValue;
  if (answer == kToday)
    reading.notices.insert("Empty dates in the column \"" + excerpt_of(column.label) + "\" are today's, as you chose");
  if (answer == kToday || (!answer.empty() && answer != kReject && reading.is_despite(kEmptyDate))) return std::nullopt;
  if (!is_open) return Error{Reason::BAD_DATES, column.key, "the row has no date", "Enter the date."};
  const bool is_register = reading.kind == SheetKind::kRegister;
  const bool may_be_pending = is_register && (column.key == kShipDateKey || column.key == kReceiptDateKey);
  std::vector<std::string> choices{std::string(may_be_pending ? kSkip : kReject), std::string(kToday)};
  if (is_register) choices.emplace(choices.begin() + 1, "above");
  reading.ask_blocking("empty", column.label, "empty_dates", {{"line", line}},
                       absl::StrCat("Line ", line, " has no date in this column. Answer ",
                                    may_be_pending ? "\"skip\" if such goods have not left or arrived yet"
                                                   : "\"reject\" to reject such rows",
                                    is_register ? ", \"above\" to repeat the date above" : "",
                                    ", or \"today\" to give them the day of the import, also in later imports."),
                       std::move(choices));
  return std::nullopt;
}

std::optional<Error> empty_measurement_fault(const ReadColumn& column, std::uint64_t line, SheetReading& reading) {
  // Many offices note a value or a count only if it differs from the certificate, but they weigh every shipment.
  const bool is_weight = shape_of(*column.field) == Shape::kHundredths && unit_of(*column.field) == AmountUnit::kCarats;
  const bool may_be_declared = !is_weight && field_option(*column.field).default_() == v1::FieldOption::AS_DECLARED;
  const std::string_view answer = answer_in(reading.map.empty, column.label);
  if (may_be_declared && answer == kAsDeclared) return std::nullopt;
  if (may_be_declared && answer != kReject)
    reading.ask_nonblocking(
        "empty", column.label, "empty_measurement", {{"line", line}},
        "This column is empty on line " + std::to_string(line) +
            ". Should such rows be rejected, or does an empty cell mean that you found what the certificate declares?",
        {std::string(kReject), std::string(kAsDeclared)});
  return Error{Reason::BAD_AMOUNT, column.key, "the cell is empty, and no default replaces a measurement",
               "Enter the figure."};
}

Error unknown_choice(const std::string& key, const std::string& cell, std::vector<std::string> choices,
                     SheetReading& reading, const std::string& hint) {
  const std::string statement = quoted_excerpt(cell) + " is not one of: " + absl::StrJoin(choices, ", ");
  if (is_utf8(cell))
    reading.ask_nonblocking("values", cell, "unknown_choice", {{"field", key}},
                            statement + ". Which of them does it stand for?" + hint, std::move(choices),
                            kUnknownCodesMax);
  return {Reason::FIELD_OUT_OF_RANGE, key, statement, "Write one of these words." + hint};
}

Error unknown_value(std::string_view key, const std::string& cell, std::string_view what, SheetReading& reading) {
  RegisterMap::Answers& answers = reading.map.values;
  const auto refused = std::ranges::find_if(answers, [&](const auto& answer) {
    const bool is_about_company = answer.second == kNoValue || has_pseudonym_form(answer.second);
    return what == "unknown_country" && (answer.first == cell || answer.second == cell) && !is_about_company &&
           !known_country_of(answer.second, {});
  });
  Question question{"values", cell, what, {{"field", key}}};
  question.text =
      "\"" + excerpt_of(cell) + "\" is not a valid value for " + std::string(key) + ". Which code does it stand for?";
  if (refused != answers.end()) {
    question.name = refused->first;
    question.values["refused"] = refused->second;
    question.text =
        "The answer \"" + excerpt_of(refused->second) + "\" is not a country. Which country does this text stand for?";
    answers.erase(refused);
  }
  if (is_utf8(question.name)) reading.ask(std::move(question), kUnknownCodesMax);
  if (what == "unknown_country")
    return {Reason::FIELD_OUT_OF_RANGE, key,
            quoted_excerpt(cell) + " is not a known country name or code in the scheme",
            "Write the name in full, such as Botswana."};
  return {Reason::FIELD_OUT_OF_RANGE, key, quoted_excerpt(cell) + " is not a valid code",
          "Enter the code that the ledger has for it, and not a name."};
}

}  // namespace kimberlite::registers
