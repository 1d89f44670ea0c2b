// Fixed-point arithmetic for dividing a weight into shares. It uses only integers, so every node computes the same
// shares. Thread-safe: pure functions.
#pragma once

#include <absl/numeric/int128.h>

#include <cstdint>
#include <vector>

namespace kimberlite::custody {

/// An amount in centicarats with 80 binary places. A million divisions in a row lose less than 2^-60 centicarats.
using FineWeight = absl::uint128;

/// Converts whole centicarats. REQUIRES: 0 <= centicarats <= ledger::kWeightMaxCenticarats.
FineWeight fine_weight(std::int64_t centicarats);

/// Returns weight * part / whole, rounded down to the last binary place. REQUIRES: 0 <= part <= whole, and whole > 0.
FineWeight fraction_of(FineWeight weight, std::int64_t part, std::int64_t whole);

/// Takes the same fraction of many weights, without a division for each. A result is at most four of the last binary
/// places below that of fraction_of().
class Fraction {
 public:
  /// REQUIRES: 0 <= part <= whole, and whole > 0.
  Fraction(std::int64_t part, std::int64_t whole);

  [[nodiscard]] FineWeight of(FineWeight weight) const {
    const FineWeight high = absl::Uint128High64(weight);
    const FineWeight low = absl::Uint128Low64(weight);
    return high * high_ + absl::Uint128High64(high * low_) + absl::Uint128High64(low * high_);
  }

 private:
  std::uint64_t high_ = UINT64_MAX;  ///< The first 64 binary places.
  std::uint64_t low_ = UINT64_MAX;   ///< The next 64.
};

/// Returns the nearest number of whole centicarats. A half is rounded up.
std::int64_t nearest_centicarats(FineWeight weight);

/// Rounds `shares` to whole numbers that add up to `total`, by the largest remainder method: each share is rounded
/// down, and those with the largest remainders get one unit more. Remainders are compared to 48 binary places, and the
/// earlier share wins a tie. REQUIRES: `shares` add up to `total`, apart from the losses of division and shares that
/// would be rounded to 0.
std::vector<std::int64_t> round_to_total(const std::vector<FineWeight>& shares, std::int64_t total);

}  // namespace kimberlite::custody
