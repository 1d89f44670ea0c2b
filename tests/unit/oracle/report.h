// Collects the results of the oracle's comparisons. Not thread-safe.
#pragma once

#include <algorithm>
#include <iterator>
#include <map>
#include <set>
#include <string>
#include <vector>

namespace kimberlite::oracle {

using Rows = std::vector<std::string>;

struct Report {
  std::string moment;  ///< Names the history and the block that are being compared.
  /// The first disagreement of each comparison. Later ones mostly repeat it.
  std::map<std::string, std::string> disagreements;
  /// The comparisons that had something to compare, and the events, concerns and rare situations that occurred.
  std::set<std::string> reached;
  /// The input of browser_verifier.mjs. Starting it is slow, so it runs once for all histories.
  std::string browser_cases;

  void disagree(const std::string& comparison, const std::string& details) {
    disagreements.try_emplace(comparison, moment + ": " + details);
  }

  /// The order of the rows does not matter.
  void compare(const std::string& comparison, Rows found, Rows expected) {
    if (!expected.empty()) reached.insert(comparison);
    std::ranges::sort(found);
    std::ranges::sort(expected);
    std::string details;
    const auto list_surplus = [&](const char* label, const Rows& one, const Rows& other) {
      Rows surplus;
      std::ranges::set_difference(one, other, std::back_inserter(surplus));
      for (const std::string& row : surplus) details.append(label).append(row);
    };
    list_surplus("\n  unexpected: ", found, expected);
    list_surplus("\n  missing:    ", expected, found);
    if (!details.empty()) disagree(comparison, details);
  }
};

}  // namespace kimberlite::oracle
