// Parses amounts, counts, dates, codes and lists as people type them and spreadsheets save them. Ambiguous input is
// rejected, with a message that shows what to write instead. node/console/formats/ has the same parsers for the web
// console, and both are tested against tests/data/vectors/texts.json. Thread-safe: pure.
#pragma once

#include <cstdint>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "proto/base/error.h"

namespace google::protobuf {
class FieldDescriptor;
}

namespace kimberlite {

namespace v1 {
class FieldOption;
}

/// The decimal separator and date order that a column of a file uses. They decide how to read ambiguous values such as
/// "1,234" and "01/02/2007". A member is 0 if it is unknown.
struct Notation {
  char decimal_separator{};  ///< '.' or ','
  char date_order{};         ///< 'd' for 31/01/2007, 'm' for 01/31/2007
};

/// The unit that an amount is expected to have.
enum class AmountUnit { kAny, kCarats, kDollars };

/// Returns false for a field that only programs fill in, which is an event's encrypted value. Commands, forms and help
/// must not offer such a field. JSON may still contain it.
bool is_typed_by_users(const google::protobuf::FieldDescriptor& field);

/// Removes Unicode white space from both ends.
std::string_view trimmed(std::string_view text);

/// Parses "1,234.50", "1.234,50", "1 234,50", "12,34,567.00" or "US$ 1234.5" into hundredths. Fails with BAD_AMOUNT if
/// the text is not an amount, has the wrong unit, or is ambiguous, such as "1,234" with an unknown decimal separator.
Result<std::int64_t> parse_typed_amount(std::string_view text, Notation notation = {},
                                        AmountUnit unit = AmountUnit::kAny);
/// Normalizes a whole number: "1234" for "1,234", "1.234", "1 234" and "1234.0". Fails with BAD_AMOUNT if it is
/// ambiguous, such as "2.000". Other text is passed through for the caller to reject.
Result<std::string> normalize_count(std::string_view text, Notation notation = {});
/// Parses "2007/01/31", "31.01.2007", "31/1/2007 0:00:00", "31 Jan 2007" or "2007年1月31日" into days since 1970-01-01.
/// Fails with BAD_DATES if the text is not a date or is ambiguous, such as "01/02/2007".
Result<std::int32_t> parse_typed_date(std::string_view text, Notation notation = {});
/// Normalizes a code to the format that its field requires: "bw 0000101" becomes "BW-0000101", "India" becomes "IN",
/// and "7102.31" or "7102 31 00" becomes "710231". It never fails: unrecognized text is passed through for the caller
/// to reject.
std::string normalize_code(const v1::FieldOption& option, std::string_view text);
/// Splits a list such as "BW 10234; BW 10235" at semicolons, commas, tabs and line breaks. Fails with BAD_REQUEST for a
/// number that a spreadsheet truncated, and for "101,102", which could be a single number.
Result<std::vector<std::string>> parse_typed_list(std::string_view text);

/// Infers a column's decimal separator and date order from its unambiguous values, such as "1.234,50" or "31/01/2007".
class NotationLearner {
 public:
  void add_amount(std::string_view text);
  /// Adds a whole number. In a count, the comma of "1,234" must be a thousands separator.
  void add_count(std::string_view text);
  void add_date(std::string_view text);
  /// Returns the inferred decimal separator and date order. Each is 0 if the values do not reveal it or contradict each
  /// other.
  [[nodiscard]] Notation learned() const;
  /// Returns the first value that can be read in two ways, such as "1,234" or "01/02/2007". Returns "" if there is
  /// none.
  [[nodiscard]] const std::string& first_ambiguous() const { return first_ambiguous_; }

 private:
  void remember_ambiguous(std::string_view text);

  std::set<char> decimal_separators_;
  std::set<char> date_orders_;
  std::string first_ambiguous_;
};

}  // namespace kimberlite
