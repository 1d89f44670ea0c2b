// Generates ten years of trade in which hubs mix the production of many origins again and again. Thread-safe.
#pragma once

#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <string>
#include <vector>

namespace kimberlite::bench {

inline constexpr std::size_t kMixedTradeParticipants = 45;

struct MixedTrade {
  std::size_t draws = 0;
  std::size_t depth = 0;                   ///< The most re-exports on one path.
  std::int64_t last_year_centicarats = 0;  ///< The weight that was shipped in 2016.
};

/// Writes the records of the years 2007 to 2016 straight into a stopped node's tables, which is many times faster than
/// signing their events. Serial numbers are below `certificates`. `codes` has kMixedTradeParticipants entries, and
/// starts with the largest producer. Each producer has an area and a licence named CODE-0. Throws std::runtime_error.
MixedTrade write_mixed_trade(const std::filesystem::path& file, const std::vector<std::string>& codes,
                             std::size_t certificates);

}  // namespace kimberlite::bench
