// Computes the distance between the size distributions of two samples of stones. It uses only integers, so that every
// node gets the same result. Thread-safe: pure.
#pragma once

#include <cstdint>
#include <map>
#include <string>

namespace kimberlite::ledger {

/// The number of stones in each size class. There are at most 60 classes, each with at most 2^32 - 1 stones.
using SizeDistribution = std::map<std::string, std::uint64_t>;

struct Distance {
  std::uint32_t percent{};  ///< The total variation distance: 0 for identical distributions, 100 for disjoint ones.
  std::uint32_t
      /// An upper bound on the mean distance that sampling noise alone causes at these sample sizes.
      chance_percent{};
};

/// Returns the distance between two size distributions. REQUIRES: both contain stones.
Distance distance(const SizeDistribution& one, const SizeDistribution& other);

}  // namespace kimberlite::ledger
