// Detects resource leaks in a soak run. Caches and write buffers fill up first, so only the second half of a
// sufficiently long run is examined. All functions are pure.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

namespace kimberlite::bench {

/// Shorter runs are not checked. At 60 envelopes per second, a node's caches (storage/internal/database.h,
/// storage/internal/page_cache.h, node/runtime/blocks/final_state.h) fill up in less than an hour.
inline constexpr double kCheckedMinutesMin = 120;
/// Allowed memory growth of a node, in percent per day.
inline constexpr double kMemoryPercentADayMax = 1;
/// Allowed growth in open file descriptors (excluding the store's files) between the two halves of a run. It covers
/// transient connections.
inline constexpr std::uint64_t kDescriptorsGrowthMax = 8;

/// Minimum number of samples, one per minute, needed to fit a trend line.
inline constexpr std::size_t kSoakRowsMin = 8;

/// The nodes' resource usage at one point in time.
struct ResourceUsage {
  double minute{};
  double resident_mib{};        ///< Mean over the nodes.
  double folder_mib{};          ///< Mean over the nodes.
  std::uint64_t descriptors{};  ///< Maximum over the nodes, excluding files in the node's folder.
};

/// The slope of a least-squares fit of memory usage over the second half of a run.
struct MemoryTrend {
  double percent_a_day{};
  double uncertainty{};  ///< Two standard errors, in percent per day.
};
/// Fits the memory trend. REQUIRES: at least kSoakRowsMin rows.
MemoryTrend memory_trend(const std::vector<ResourceUsage>& rows);

/// Returns one message for each resource that grows beyond its allowance and the measurement noise. Returns nothing for
/// a run that is too short. Detecting a slower leak needs a longer run, which lowers MemoryTrend::uncertainty.
std::vector<std::string> find_resource_growth(const std::vector<ResourceUsage>& rows);

}  // namespace kimberlite::bench
