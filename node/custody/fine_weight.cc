#include "node/custody/fine_weight.h"

#include <algorithm>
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
  return {static_cast<std::int64_t>(rounded / kComparedUnit), static_cast<std::int64_t>(rounded % kComparedUnit)};
}

}  // namespace

FineWeight fine_weight(std::int64_t centicarats) {
  return FineWeight{centicarats} << kFinePlaces;
}

// Dividing first keeps both products within 128 bits.
FineWeight fraction_of(FineWeight weight, std::int64_t part, std::int64_t whole) {
  return weight / whole * part + weight % whole * part / whole;
}

std::int64_t nearest_centicarats(FineWeight weight) {
  const auto [whole, remainder] = whole_and_remainder(weight);
  return whole + (remainder >= kComparedUnit / 2 ? 1 : 0);
}

std::vector<std::int64_t> round_to_total(const std::vector<FineWeight>& shares, std::int64_t total) {
  std::vector<std::int64_t> rounded;
  std::vector<std::pair<std::int64_t, std::size_t>> by_remainder;
  std::int64_t missing = total;
  for (const FineWeight share : shares) {
    const auto [whole, remainder] = whole_and_remainder(share);
    by_remainder.emplace_back(-remainder, rounded.size());
    rounded.push_back(whole);
    missing -= whole;
  }
  std::ranges::sort(by_remainder);
  for (const auto& [remainder, index] : by_remainder)
    if (missing-- > 0) ++rounded[index];
  return rounded;
}

}  // namespace kimberlite::custody
