// The measurements taken during one attack, and the thresholds that they must meet. sample_checker_test.cc shows that
// each rule can fail. All functions are pure.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

namespace kimberlite::bounds {

/// Load results for one group of clients.
struct Goodput {
  std::uint64_t offered{};
  std::uint64_t final_count{};
  double p99_ms{};

  [[nodiscard]] double share() const {
    return offered == 0 ? 0 : static_cast<double>(final_count) / static_cast<double>(offered);
  }
};

/// A flood continues until Sample::pressure() reaches this value.
inline constexpr double kPressureMin = 2;

struct Sample {
  std::string attack;
  std::uint64_t attack_bytes{};
  std::uint64_t attack_connections{};
  double seconds{};               ///< Duration of the attack.
  bool floods{};                  ///< The attack is a flood, which runs until enough_sent() or its time limit.
  std::uint64_t memory_before{};  ///< Resident bytes of the target.
  std::uint64_t memory_peak{};
  std::uint64_t growth_allowed{};         ///< Allowed memory growth in bytes.
  std::uint64_t memory_peak_other{};      ///< Peak memory of a node that was not attacked.
  std::uint64_t late_growth{};            ///< Growth of peak memory during the second half of the attack's bytes.
  std::uint64_t late_growth_other{};      ///< `late_growth` of a node that was not attacked.
  std::int64_t folder_growth{};           ///< Growth of the target's data folder in bytes.
  std::int64_t folder_growth_other{};     ///< `folder_growth` of a node that was not attacked.
  std::uint64_t files_peak{};             ///< Peak file descriptors of the target.
  std::map<std::string, double> refused;  ///< Increase of the target's rejection counters, by reason.
  Goodput others_before;                  ///< Baseline for clients of the nodes that are not attacked.
  Goodput others;
  Goodput target_before;  ///< Baseline for clients of the target.
  Goodput target;
  std::vector<std::string> ended;  ///< Nodes whose process exited.
  bool equal = true;               ///< All nodes had the same log afterwards.
  std::uint64_t lost{};            ///< FINAL envelopes missing from their reported position in a node's log.

  /// Returns the bytes sent, multiplied by kOpenedFactor, as a multiple of the allowed memory growth.
  [[nodiscard]] double pressure() const;
  /// Returns true once the flood is large enough that a node which retained all of it would be detected.
  [[nodiscard]] bool enough_sent() const { return floods && pressure() >= kPressureMin; }
  /// Returns the goodput of the other nodes' clients under attack, divided by their baseline.
  [[nodiscard]] double goodput_ratio() const {
    return others_before.share() > 0 ? others.share() / others_before.share() : 0;
  }
};

struct Thresholds {
  double goodput_ratio_min = 0.8;
  std::uint64_t folder_bytes_max{};  ///< Allowed growth of the target's data folder beyond another node's.
  std::uint64_t files_max{};
  std::uint64_t late_bytes_max{};  ///< Allowed memory growth beyond another node's in the second half of a flood.
};

/// Returns one message for each threshold that the sample violates.
std::vector<std::string> check_sample(const Sample& sample, const Thresholds& thresholds);

}  // namespace kimberlite::bounds
