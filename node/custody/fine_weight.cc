#include "node/custody/fine_weight.h"

#include <algorithm>
#include <array>
#include <cstddef>
#include <utility>

#include "node/ledger/lookups/amounts.h"

namespace kimberlite::custody {
namespace {

constexpr int kFinePlaces = 80;
/// The places beyond these hold the losses of fraction_of(), which must not decide between equal shares.
constexpr int kComparedPlaces = 48;
constexpr std::int64_t kComparedUnit = std::int64_t{1} << kComparedPlaces;
static_assert(ledger::kWeightMaxCenticarats < (std::int64_t{1} << (127 - kFinePlaces)));

/// Rounds to kComparedPlaces binary places, and returns the whole centicarats and the remainder.
std::pair<std::int64_t, std::int64_t> whole_and_remainder(FineWeight weight) {
  constexpr int kDropped = kFinePlaces - kComparedPlaces;
  const FineWeight rounded = (weight + (FineWeight{1} << (kDropped - 1))) >> kDropped;
  return {static_cast<std::int64_t>(rounded >> kComparedPlaces),
          static_cast<std::int64_t>(rounded & (kComparedUnit - 1))};
}

}  // namespace

FineWeight fine_weight(std::int64_t centicarats) {
  return FineWeight{centicarats} << kFinePlaces;
}

// Dividing first keeps both products within 128 bits.
FineWeight fraction_of(FineWeight weight, std::int64_t part, std::int64_t whole) {
  return weight / whole * part + weight % whole * part / whole;
}

Fraction::Fraction(std::int64_t part, std::int64_t whole) {
  if (part == whole) return;
  const FineWeight shifted = absl::MakeUint128(static_cast<std::uint64_t>(part), 0);
  high_ = absl::Uint128Low64(shifted / whole);
  low_ = absl::Uint128Low64(absl::MakeUint128(absl::Uint128Low64(shifted - FineWeight{high_} * whole), 0) / whole);
}

std::int64_t nearest_centicarats(FineWeight weight) {
  const auto [whole, remainder] = whole_and_remainder(weight);
  return whole + (remainder >= kComparedUnit / 2 ? 1 : 0);
}

// Flows round a million lists, so this function avoids sorting all remainders. It counts them in ranges of equal size,
// and sorts only the range in which the missing units run out.
std::vector<std::int64_t> round_to_total(const std::vector<FineWeight>& shares, std::int64_t total) {
  constexpr std::size_t kRanges = 32;
  const auto range_of = [](std::int64_t remainder) {
    return static_cast<std::size_t>(remainder) / (kComparedUnit / kRanges);
  };
  std::array<std::int64_t, kRanges> counts{};
  std::int64_t missing = total;
  for (const FineWeight share : shares) {
    const auto [whole, remainder] = whole_and_remainder(share);
    ++counts.at(range_of(remainder));
    missing -= whole;
  }
  std::size_t last = kRanges - 1;
  while (last > 0 && counts.at(last) <= missing) missing -= counts.at(last--);

  std::vector<std::int64_t> rounded(shares.size());
  std::vector<std::pair<std::int64_t, std::size_t>> by_remainder;
  if (missing > 0) by_remainder.reserve(shares.size());
  for (std::size_t index = 0; index < shares.size(); ++index) {
    const auto [whole, remainder] = whole_and_remainder(shares[index]);
    rounded[index] = whole + (range_of(remainder) > last ? 1 : 0);
    if (missing > 0 && range_of(remainder) == last) by_remainder.emplace_back(-remainder, index);
  }
  std::ranges::sort(by_remainder);
  for (const auto& [remainder, index] : by_remainder)
    if (missing-- > 0) ++rounded[index];
  return rounded;
}

}  // namespace kimberlite::custody
