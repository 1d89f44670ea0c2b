#include "node/ledger/origin/size_distribution.h"

#include <algorithm>

#include "proto/base/assert.h"

namespace kimberlite::ledger {
namespace {

__extension__ using Wide = unsigned __int128;

std::uint64_t sum(const SizeDistribution& distribution) {
  std::uint64_t stones = 0;
  for (const auto& [name, count] : distribution) stones += count;
  return stones;
}

std::uint64_t count_of(const SizeDistribution& distribution, const std::string& name) {
  const auto found = distribution.find(name);
  return found == distribution.end() ? 0 : found->second;
}

/// Returns the square root, rounded up and capped at 100.
std::uint32_t square_root_up_to_100(Wide square) {
  std::uint32_t root = 0;
  while (root < 100 && Wide{root} * root < square) ++root;
  return root;
}

}  // namespace

Distance distance(const SizeDistribution& one, const SizeDistribution& other) {
  const Wide ones = sum(one);
  const Wide others = sum(other);
  KIMBERLITE_ASSERT(ones > 0 && others > 0, "a size distribution has at least one stone");
  SizeDistribution all = one;
  all.insert(other.begin(), other.end());
  Wide apart = 0;
  for (const auto& [name, ignored] : all) {
    const Wide left = count_of(one, name) * others;
    const Wide right = count_of(other, name) * ones;
    apart += std::max(left, right) - std::min(left, right);
  }
  // The distance is half the sum of the absolute differences between the shares. For k classes and samples of n and m
  // stones, sampling noise gives a mean distance of at most sqrt(k * (1/n + 1/m) / (2 * pi)), which is reached when all
  // shares are equal. 355/113 approximates pi.
  constexpr Wide kSquaredPercent = 10'000;
  const Wide chance = kSquaredPercent * all.size() * (ones + others) * 113 / (2 * 355 * ones * others);
  return {static_cast<std::uint32_t>(apart * 100 / (2 * ones * others)), square_root_up_to_100(chance)};
}

}  // namespace kimberlite::ledger
