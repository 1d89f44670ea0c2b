// Computes how much memory peers and clients can make a node hold, from the limit constants in the node's headers. Each
// attack is checked against only the limits that it can reach. All functions are pure.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

namespace kimberlite::bounds {

/// Memory per received byte of envelopes or messages: the receive buffer, the stored copy, the parsed form and
/// allocator overhead.
inline constexpr std::uint64_t kOpenedFactor = 4;

enum class Bound : std::uint8_t {
  kReceived,
  kToSend,
  kPool,
  kProposals,
  kVotes,
  kTree,
  kHandshakes,
  kCheckpoints,
  kRefusals,
  kHttp,
  kWatch,
  kGrpc,
  kStore,
  kState,
};

/// One item of a node's memory budget.
struct BoundLine {
  Bound bound;
  std::string name;
  std::string constants;  ///< The formula from which `bytes` is computed, for the report.
  std::uint64_t bytes{};
};

/// Returns the memory budget of a node among `validators` validators, of which `byzantine_count` attack.
std::vector<BoundLine> bound_lines(std::size_t validators, std::size_t byzantine_count);
/// Returns the memory growth allowed under an attack: the limits that it reaches, plus the store's caches, which grow
/// under any load.
std::uint64_t growth_allowed(const std::vector<BoundLine>& lines, const std::vector<Bound>& reached);
/// Returns the sum of all budget items in bytes.
std::uint64_t total(const std::vector<BoundLine>& lines);

}  // namespace kimberlite::bounds
