// A pseudo-random generator that gives the same numbers for a seed with every standard library. Not thread-safe.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <random>
#include <vector>

namespace kimberlite::test {

class RandomSource {
 public:
  explicit RandomSource(std::uint64_t seed) : engine_(seed) {}

  /// Returns a number from 0 to `limit` - 1.
  template <typename Number>
  Number below(Number limit) {
    return static_cast<Number>(engine_() % static_cast<std::uint64_t>(limit));
  }
  bool one_in(int chances) { return below(chances) == 0; }

  /// REQUIRES: `values` is not empty.
  template <typename Value>
  Value pick(const std::vector<Value>& values) {
    return values[below(values.size())];
  }
  /// Like pick(), but usually returns one of the last few values.
  template <typename Value>
  Value pick_recent(const std::vector<Value>& values) {
    constexpr std::size_t kRecent = 3;
    if (one_in(4)) return pick(values);
    return values[values.size() - 1 - below(std::min(kRecent, values.size()))];
  }

 private:
  std::mt19937_64 engine_;
};

}  // namespace kimberlite::test
