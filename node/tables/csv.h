// Writes query results as CSV, in chunks of any size. Thread-safe: plain values.
#pragma once

#include <map>
#include <string>
#include <string_view>

#include "node/tables/query_result.h"

namespace kimberlite::tables {

/// Maps party codes to names, such as "BW" to "Botswana".
using PartyNames = std::map<std::string, std::string, std::less<>>;

class Csv {
 public:
  /// Writes column names and cells as they are stored, with amounts in hundredths.
  Csv() = default;
  /// Writes for people: readable headings, names instead of party codes, and amounts with a decimal point.
  explicit Csv(PartyNames names) : for_people_(true), names_(std::move(names)) {}

  /// Returns the header line.
  [[nodiscard]] std::string header(const QueryResult& result) const;
  /// Returns one line for each row. Text that a spreadsheet would run as a formula is prefixed with an apostrophe. The
  /// protection also holds if the spreadsheet splits cells at a separator other than the comma.
  [[nodiscard]] std::string rows(const QueryResult& result) const;

 private:
  void add_cell(std::string& text, std::string_view column, const QueryResult::Cell& cell) const;

  bool for_people_{};
  PartyNames names_;
};

/// Returns the header and all rows, with amounts in hundredths.
std::string to_csv(const QueryResult& result);

}  // namespace kimberlite::tables
