// The statistics of a chaos run, and their formatting as a table.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "tests/cluster/chaos/checker.h"

namespace kimberlite::chaos {

/// Statistics of one kind of fault over all its cycles.
struct KindFigures {
  std::uint64_t cycles{};
  bool quorum = true;                   ///< False if the fault broke the quorum.
  std::int64_t worst_unavailable_ms{};  ///< Longest gap between final responses at a healthy node.
  std::int64_t worst_recovery_ms{};     ///< Longest time from repair until all nodes had recovered.
  std::uint64_t calls{};                ///< Client calls during these cycles.
  std::uint64_t violations{};           ///< Liveness violations: stalls, exits and failed recoveries.
};

struct Report {
  std::map<std::string, KindFigures> kinds;
  std::map<std::string, std::string> skipped;  ///< Skipped kinds of fault, each with the reason.
  std::vector<std::string> liveness;           ///< One message per liveness violation.
  Verdict verdict;
  std::uint64_t calls{};
  std::uint64_t finals{};   ///< Submissions with a final response.
  std::uint64_t leaves{};   ///< Log size at the end.
  std::uint64_t audited{};  ///< Nodes whose log `kimberlite audit` verified.
  std::uint64_t excused{};  ///< Keys that a fault may have caused to vote twice.
  std::uint64_t accused{};  ///< Keys against which some node has evidence.

  [[nodiscard]] std::uint64_t violations() const { return liveness.size() + verdict.total(); }
};

std::string format_report(const Report& report);

}  // namespace kimberlite::chaos
