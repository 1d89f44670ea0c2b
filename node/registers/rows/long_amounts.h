// Parses amounts with more than two decimals, which the ledger cannot store. Thread-safe: pure.
#pragma once

#include <cstdint>
#include <optional>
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

}  // namespace kimberlite::registers
