// Functions that estimate and describe clock skew between validators. Most clocks are assumed to be correct, so the
// median serves as the reference. Thread-safe.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

namespace kimberlite::runtime {

/// Returns how far the median of all clocks is ahead of the local clock, in milliseconds. `others` holds the offsets of
/// the other nodes' clocks. With an even count, the middle value closer to the local clock is used.
[[nodiscard]] std::int64_t median_offset(std::vector<std::int64_t> others);

/// Returns true if a node with this clock offset (negative if behind) would reject the timestamps of all other leaders'
/// blocks.
[[nodiscard]] bool skew_prevents_voting(std::int64_t ahead_ms);

/// Formats a clock offset, for example "60 min ahead" or "15 s behind".
[[nodiscard]] std::string format_clock_skew(std::int64_t ahead_ms);

}  // namespace kimberlite::runtime
