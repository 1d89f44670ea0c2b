// Parses amounts with more than two decimals, and dates with a two-digit year. The parsers in typed_value.h refuse
// both, but a sheet may have them if the user says how to read them. Thread-safe: pure.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "proto/text/typed_value.h"

namespace kimberlite::registers {

/// An amount with more than two decimals. Its members are in hundredths.
struct LongAmount {
  std::int64_t down{};     ///< without the further decimals
  std::int64_t nearest{};  ///< rounded, with a half rounded up
  /// True if the amount is within 0.00001 of `nearest`. Such decimals come from binary floating-point arithmetic.
  bool is_noise{};
};

/// Returns nullopt unless the text is an amount with more than two decimals, not counting trailing zeros. Also returns
/// nullopt for a text such as "134.525" if `notation` does not show that the point is the decimal separator.
std::optional<LongAmount> long_amount(std::string_view text, Notation notation, AmountUnit unit);

/// The possible orders of a date's parts: day first, month first and year first.
inline constexpr std::string_view kDateOrders = "dmy";

/// Returns the date as YYYY-MM-DD if the text, such as 02/11/26, is a valid short date in this order, and "" otherwise.
/// Years are from 2000 to 2099. A time of day after the date is ignored. Dates that are separated by points have the
/// day first in every locale.
std::string short_date(std::string_view text, char order);
/// Returns true if the text is a valid short date in some order.
bool is_short_date(std::string_view text);
/// Returns true if the text is a full or a short date in some order.
bool may_be_date(std::string_view text);

}  // namespace kimberlite::registers
