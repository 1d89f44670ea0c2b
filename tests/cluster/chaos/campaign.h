// One chaos run. It starts the network and its clients, injects and repairs one fault per cycle, lets the network
// quiesce, and then runs the checker and an audit. It stops early if the network fails to recover from a fault. Not
// thread-safe.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "tests/cluster/chaos/clients.h"
#include "tests/cluster/chaos/fault.h"
#include "tests/cluster/chaos/report.h"
#include "tests/cluster/chaos/testbed.h"

namespace kimberlite::chaos {

/// The longest that clients of healthy nodes may wait for finality while a quorum exists. The limit is generous so that
/// it does not depend on the machine's speed. The report shows the measured times.
inline constexpr std::int64_t kUnavailableMsMax = 30'000;
/// The longest allowed time from a repair until every node serves clients again.
inline constexpr std::int64_t kRecoveryMsMax = 90'000;

/// Default cap on the duration of a fault.
inline constexpr std::int64_t kHoldSecondsMaxDefault = 60;

struct CampaignOptions {
  std::uint64_t seed = 1;
  std::uint64_t cycles = 0;                                ///< 0 means as many as fit into `seconds`.
  std::int64_t seconds = 0;                                ///< No cycle starts after this time. 0 means no limit.
  std::vector<std::string> kinds;                          ///< Names of the faults to inject. Empty means all.
  std::int64_t hold_seconds_max = kHoldSecondsMaxDefault;  ///< Maximum duration of a fault.
  bool is_light = false;  ///< The clients run at the full rate only around the start and the end of each fault.
  bool require = false;   ///< Fail rather than skip a fault that this machine cannot inject.
};

class Campaign {
 public:
  /// Throws std::runtime_error if `options.require` is set and this machine cannot inject a selected fault. REQUIRES:
  /// every name in `options.kinds` exists.
  Campaign(Testbed& testbed, CampaignOptions options);

  /// Runs all cycles, printing one line for each.
  Report run();

 private:
  void choose_kinds();
  bool start();
  [[nodiscard]] bool time_is_left(std::uint64_t cycle) const;
  bool run_cycle(std::uint64_t cycle, const FaultKind& kind, Clients& clients);
  bool hold(const ActiveFault& fault, std::int64_t hold_ms);
  bool recovered(std::int64_t since_us);
  bool all_nodes_recovered();
  bool healthy_nodes_running(const std::set<std::size_t>& affected);
  [[nodiscard]] std::int64_t longest_wait_ms(const std::set<std::size_t>& affected, std::int64_t from_us,
                                             std::int64_t to_us) const;
  void quiesce();
  void check_history();
  void audit(std::size_t node);
  void violation(const std::string& message);

  Testbed& testbed_;
  CampaignOptions options_;
  std::vector<FaultKind> kinds_;
  Report report_;
  std::int64_t started_us_ = 0;
};

}  // namespace kimberlite::chaos
