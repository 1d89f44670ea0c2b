// The order in which every calculation of shares visits its records, and the weight by which it divides. Thread-safe:
// pure functions.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <utility>
#include <vector>

namespace kimberlite::custody {

/// Returns the carats that a record is known to have held: its weight, what it drew from its sources, or what others
/// took from it. Dividing by the largest ensures that a source is never scaled up.
constexpr std::int64_t held_centicarats(std::int64_t weight, std::int64_t covered, std::int64_t taken) {
  return std::max({weight, covered, taken});
}

/// Lists the indexes below `count`, each after all of its sources and otherwise ascending. `draws_of(index)` returns a
/// list whose elements have an index in the member `source`. Returns nullopt if the draws form a cycle. The time is
/// linear in the records and draws, and the depth has no limit.
template <typename DrawsOf>
std::optional<std::vector<std::size_t>> sources_first(std::size_t count, const DrawsOf& draws_of) {
  enum class Visit : std::uint8_t { kNotYet, kOnPath, kListed };
  std::vector<Visit> visits(count, Visit::kNotYet);
  std::vector<std::size_t> order;
  order.reserve(count);
  std::vector<std::pair<std::size_t, std::size_t>> path;  // Each record, with the position of its next draw.
  for (std::size_t first = 0; first < count; ++first) {
    if (visits[first] == Visit::kNotYet) path.emplace_back(first, 0);
    while (!path.empty()) {
      auto& [index, next] = path.back();
      visits[index] = Visit::kOnPath;
      const auto& draws = draws_of(index);
      while (next < draws.size() && visits[draws[next].source] == Visit::kListed) ++next;
      if (next == draws.size()) {
        visits[index] = Visit::kListed;
        order.push_back(index);
        path.pop_back();
        continue;
      }
      if (visits[draws[next].source] == Visit::kOnPath) return std::nullopt;
      path.emplace_back(draws[next].source, 0);
    }
  }
  return order;
}

}  // namespace kimberlite::custody
