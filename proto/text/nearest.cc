#include "proto/text/nearest.h"

#include <algorithm>
#include <vector>

namespace kimberlite {
namespace {

constexpr std::size_t kBytesMax = 40;  // no known name is longer
constexpr std::size_t kLong = 8;       // below this length, two edits often turn one word into another

/// Returns the Damerau-Levenshtein distance: the number of changes, insertions, deletions and swaps of adjacent
/// letters.
std::size_t edit_distance(std::string_view one, std::string_view other) {
  std::vector<std::vector<std::size_t>> steps(one.size() + 1, std::vector<std::size_t>(other.size() + 1));
  for (std::size_t i = 0; i <= one.size(); ++i) {
    for (std::size_t j = 0; j <= other.size(); ++j) {
      if (i == 0 || j == 0) {
        steps[i][j] = i + j;
        continue;
      }
      const std::size_t changed = steps[i - 1][j - 1] + (one[i - 1] == other[j - 1] ? 0 : 1);
      steps[i][j] = std::min({changed, steps[i - 1][j] + 1, steps[i][j - 1] + 1});
      if (i > 1 && j > 1 && one[i - 1] == other[j - 2] && one[i - 2] == other[j - 1])
        steps[i][j] = std::min(steps[i][j], steps[i - 2][j - 2] + 1);
    }
  }
  return steps.back().back();
}

}  // namespace

std::string nearest_name(std::string_view text, const std::set<std::string>& names) {
  if (text.size() > kBytesMax) return {};
  for (const std::string& name : names) {
    const std::size_t shorter = std::min(text.size(), name.size());
    if (shorter > 2 && edit_distance(text, name) <= (shorter < kLong ? 1U : 2U)) return name;
  }
  return {};
}

}  // namespace kimberlite
