// The distances between the validators of a benchmark, and the earliest time at which the protocol can finalize an
// event over those distances. Thread-safe: immutable.
#pragma once

#include <cstddef>
#include <cstdint>
#include <utility>
#include <vector>

namespace kimberlite::bench {

/// The range of round-trip times between two validators, in milliseconds.
inline constexpr std::int64_t kRoundTripMinMs = 100;
inline constexpr std::int64_t kRoundTripMaxMs = 300;

class Distances {
 public:
  /// `one_way_ms[from][to]` is the delay of a message. REQUIRES: the matrix is square, and its diagonal is zero.
  explicit Distances(std::vector<std::vector<std::int64_t>> one_way_ms) : one_way_ms_(std::move(one_way_ms)) {}
  /// Draws each pair's round-trip time uniformly from the range above. The same seed gives the same distances.
  static Distances random(std::size_t validators, std::uint64_t seed);

  [[nodiscard]] std::int64_t one_way_ms(std::size_t from, std::size_t to) const { return one_way_ms_[from][to]; }

  /// Returns the time in milliseconds until an event is final at the node `entry`, which received it from the client.
  /// It counts four message delays and no computation: the event travels to `leader`, the proposal to the validators,
  /// their notarize votes to each other, and their finalize votes to `entry`. REQUIRES: `online` contains a quorum of
  /// all validators, including `entry` and `leader`.
  [[nodiscard]] std::int64_t finality_min_ms(std::size_t entry, std::size_t leader,
                                             const std::vector<std::size_t>& online) const;

 private:
  std::vector<std::vector<std::int64_t>> one_way_ms_;
};

}  // namespace kimberlite::bench
