#include "node/registers/stock/write_off_dates.h"

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "node/registers/mapping/headings.h"
#include "node/registers/rows/cell_values.h"
#include "node/registers/statistics/report_period.h"
#include "node/registers/stock/write_off_map.h"
#include "proto/base/civil_time.h"
#include "proto/base/digits.h"

namespace kimberlite::registers {
namespace {

constexpr std::string_view kTitleMonthLabel = "Write-off month";

/// The words of a text that can be part of a date.
struct MonthWords {
  std::vector<int> years;
  std::vector<int> names;    ///< the months that are named
  std::vector<int> numbers;  ///< of one or two digits
  bool has_others = false;

  explicit MonthWords(std::string_view text) {
    for (const std::string& word : period_words(text)) {
      if (is_word(Word::kConnective, word)) continue;
      if (is_year(word))
        years.push_back(std::stoi(word));
      else if (only_digits(word) && word.size() <= 2)
        numbers.push_back(std::stoi(word));
      else if (const int month = month_number(word); month > 0)
        names.push_back(month);
      else
        has_others = true;
    }
  }

  /// Returns the last day of the one month that the words name, or "".
  [[nodiscard]] std::string last_day() const {
    if (years.size() != 1 || names.size() + numbers.size() != 1) return {};
    const auto last = std::chrono::year{years.front()} / (names.empty() ? numbers : names).front() / std::chrono::last;
    if (!last.ok()) return {};
    return format_date(static_cast<std::int32_t>(std::chrono::sys_days{last}.time_since_epoch().count()));
  }
};

/// Returns the last day of the month in a cell, or "" if it holds something else. `year` may be empty.
std::string month_end_in(std::string cell, const std::string& year, bool is_under_month) {
  constexpr int kCentury = 2000;
  // A spreadsheet stores "March 2027" as the first of that month, and saves it in CSV as "Mar-27".
  if (is_under_month && parse_date(cell) && cell.ends_with("-01")) cell.erase(cell.rfind('-'));
  MonthWords words(cell);
  if (words.years.empty() && is_year(year)) words.years.push_back(std::stoi(year));
  if (is_under_month && words.years.empty() && words.names.size() == 1 && words.numbers.size() == 1 &&
      !is_decimal_digit(cell.front())) {
    words.years.push_back(kCentury + words.numbers.front());
    words.numbers.clear();
  }
  const bool may_be_day = !is_under_month && only_digits(cell);
  return words.has_others || may_be_day ? std::string() : words.last_day();
}

std::string month_end_in_titles(const Table& table, const SheetReading& reading) {
  std::set<std::string> days;
  std::set<int> months;
  std::vector<std::string_view> texts{table.sheet};
  for (const ListedText& listed : reading.texts) texts.emplace_back(listed.text);
  for (const std::string_view text : texts) {
    const MonthWords words(text);
    // A number beside words may count pages, and a whole date says when the sheet was signed.
    if (!words.numbers.empty() && (words.has_others || words.last_day().empty())) continue;
    months.insert(words.names.begin(), words.names.end());
    if (!words.last_day().empty()) days.insert(words.last_day());
  }
  return days.size() == 1 && months.size() <= 1 && reading.texts.size() < kListedTextsMax ? *days.begin() : "";
}

}  // namespace

void date_monthly_rows(Table& table, SheetReading& reading) {
  const std::size_t column = reading.map.find(table.labels, kWriteOffDateKey);
  if (column == table.labels.size()) {
    const std::string day = month_end_in_titles(table, reading);
    if (day.empty() || reading.map.has_key(kUndecidedKey) || reading.map.has_column(kTitleMonthLabel)) return;
    table.names.emplace_back(kTitleMonthLabel);
    table.label_columns();
    reading.map.columns.emplace_back(kTitleMonthLabel, kWriteOffDateKey);
    for (Row& row : table.rows) {
      row.cells.insert(row.cells.begin() + static_cast<std::ptrdiff_t>(std::min(column, row.cells.size())), day);
      table.completed[{row.line, column}] = ValueMark::kDefault;
    }
    return;
  }
  const std::size_t years = reading.map.find(table.labels, "year");
  const bool is_under_month =
      !statistics_key_of(table.labels[column]).empty() || table.labels[column] == kTitleMonthLabel;
  for (Row& row : table.rows) {
    const std::string day = month_end_in(cell_text(row, column), cell_text(row, years), is_under_month);
    if (day.empty()) continue;
    row.cells[column] = day;
    table.completed.insert({{row.line, column}, ValueMark::kDerived});
  }
}

}  // namespace kimberlite::registers
