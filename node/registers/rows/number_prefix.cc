#include "node/registers/rows/number_prefix.h"

#include <absl/strings/str_cat.h>

#include <algorithm>
#include <map>
#include <set>

#include "node/registers/mapping/column_fields.h"
#include "node/registers/mapping/headings.h"
#include "node/registers/rows/cell_values.h"
#include "node/registers/sheet/row_content.h"
#include "proto/base/digits.h"
#include "proto/base/formats.h"
#include "proto/base/text_normalization.h"
#include "proto/rules_features.h"

namespace kimberlite::registers {
namespace {

/// Returns the index of the column that the user or its heading assigns to `key`, or the number of columns.
std::size_t column_with_key(const std::vector<std::string>& labels, const RegisterMap& answers, std::string_view key) {
  return index_of(labels, true, [&](const std::string& label) {
    if (answers.has_key(key) || answers.is_dismissed(label)) return answers.key_of(label) == key;
    return meaning_of_heading(label).is(key);
  });
}

}  // namespace

void add_number_prefixes(Table& table, const RegisterMap& answers, const ParticipantNames& participants,
                         SheetReading& reading) {
  // Among complete numbers, fewer digits are a count in a row of totals or a typing error.
  constexpr std::size_t kDigitsAmongComplete = 5;
  const std::size_t column = column_with_key(table.labels, answers, kNumberKey);
  if (column == table.labels.size()) return;
  const std::size_t exporter = column_with_key(table.labels, answers, "exporter");
  const std::string answer = to_upper_ascii(answer_in(answers.prefix, table.labels[column]));
  const bool has_complete =
      std::ranges::any_of(table.rows, [&](const Row& row) { return !number_in_cell(cell_text(row, column)).empty(); });
  for (Row& row : table.rows) {
    std::string digits = cell_text(row, column);
    if (!only_digits(digits) || digits.size() > kNumberDigitsMax || filled_cells(row) < 2) continue;
    if ((has_complete && digits.size() < kDigitsAmongComplete) || is_total_row(row)) continue;
    digits.insert(0, kNumberDigits - std::min(kNumberDigits, digits.size()), '0');
    const auto country = country_of(exporter < table.labels.size() ? cell_text(row, exporter) : answer, participants);
    // The participant EC has printed both EC and EU before its eight digits, so its code does not give the prefix.
    const bool needs_answer =
        exporter == table.labels.size() || (country && country->code == "EC" && digits.size() == kNumberDigitsMax);
    std::string prefix = country && (!needs_answer || exporter == table.labels.size()) ? country->code : "";
    if (needs_answer && is_participant_code(answer)) prefix = answer;
    if (!prefix.empty()) {
      row.cells[column] = absl::StrCat(prefix, "-", digits);
      table.completed[{row.line, column}] = needs_answer ? ValueMark::kAnswer : ValueMark::kDerived;
    } else if (needs_answer) {
      reading.ask_nonblocking(
          "prefix", table.labels[column], "no_prefix", {{"digits", digits}},
          absl::StrCat("The certificate number ", digits, " on line ", row.line,
                       " has no prefix. Which two letters precede such numbers on the certificates, as in BW-", digits,
                       "?"),
          {});
    }
  }
}

void pad_short_numbers(Table& table, const RegisterMap& answers, const ReadingOptions& options) {
  const std::size_t column = column_with_key(table.labels, answers, kNumberKey);
  if (column == table.names.size()) return;
  std::set<std::string> with_complete;
  std::map<std::string, std::vector<Row*>> short_rows;
  for (Row& row : table.rows) {
    const TypedNumber typed = parse_typed_id(cell_text(row, column));
    if (!typed.number.empty())
      with_complete.insert(typed.number.substr(0, 2));
    else if (!typed.suggestion.empty())
      short_rows[typed.suggestion.substr(0, 2)].push_back(&row);
  }
  for (const auto& [prefix, rows] : short_rows) {
    const auto country = known_country_of(prefix, options.participants);
    const bool is_new =
        country && options.signers.contains(country->code) && (answers.event.empty() || answers.event == kIssueEvent);
    const bool is_habit = has_feature(options.rules_version, RulesFeature::kDigitsAsPrinted) &&
                          (is_new || rows.size() > 1) && !with_complete.contains(prefix);
    if (!country || (!is_habit && !(options.is_unconnected && options.is_unconnected(country->code)))) continue;
    for (Row* row : rows) {
      row->cells[column] = parse_typed_id(cell_text(*row, column)).suggestion;
      table.completed[{row->line, column}] = ValueMark::kDerived;
    }
  }
}

}  // namespace kimberlite::registers
