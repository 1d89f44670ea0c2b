// The catalogue of faults: what each one needs, how it is injected, and how it is healed. Each family is in its own
// *_faults.cc file. Not thread-safe. Call these functions from the main thread, because a daemon is killed when the
// thread that started it exits.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <random>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "proto/base/error.h"
#include "tests/cluster/chaos/testbed.h"

namespace kimberlite::chaos {

/// A deterministic random generator: the same seed gives the same sequence.
class SeededRandom {
 public:
  explicit SeededRandom(std::uint64_t seed) : engine_(seed) {}
  /// Returns a value in [low, high].
  std::int64_t between(std::int64_t low, std::int64_t high);
  /// Returns `count` distinct indices below `nodes`, in random order.
  std::vector<std::size_t> pick_nodes(std::size_t count, std::size_t nodes);
  template <typename Item>
  void shuffle(std::vector<Item>& items) {
    for (std::size_t i = items.size(); i > 1; --i) std::swap(items[i - 1], items[engine_() % i]);
  }

 private:
  std::mt19937_64 engine_;
};

/// A fault that has been injected and not healed yet.
struct ActiveFault {
  std::string what;                ///< Description for the output, such as "kill -9 BW".
  std::set<std::size_t> affected;  ///< Nodes that are allowed to stall or exit.
  bool quorum = true;              ///< Whether the remaining nodes form a quorum.
  /// If injecting the fault briefly broke the quorum, the time at which it was restored, in steady-clock microseconds.
  std::int64_t quorum_since_us = 0;
  /// Duration of the fault, capped by the campaign. 0 lets the campaign choose at random.
  std::int64_t hold_ms = 0;
  /// Called every 100 ms while the fault is active. Optional.
  std::function<Result<void>()> tick;
  /// Repairs the fault. Every node is running afterwards.
  std::function<Result<void>()> heal;
};

/// The testbed feature that a kind of fault requires.
enum class Need : std::uint8_t { kNothing, kRelay, kPackets, kDisk, kPrevious };

struct FaultKind {
  std::string_view name;
  Need need{};
  std::string_view meaning;
  /// Injects the fault. Fails if that is impossible, or if a node reacts incorrectly.
  Result<ActiveFault> (*inject)(Testbed& testbed, SeededRandom& random);
};

/// Returns all kinds of fault, grouped by family.
std::vector<FaultKind> fault_kinds();
std::vector<FaultKind> process_fault_kinds();
std::vector<FaultKind> pause_fault_kinds();
std::vector<FaultKind> network_fault_kinds();
std::vector<FaultKind> disk_fault_kinds();
std::vector<FaultKind> store_fault_kinds();
std::vector<FaultKind> key_fault_kinds();
std::vector<FaultKind> clock_fault_kinds();

/// Returns f, the number of nodes that may fail at once.
std::size_t tolerated(std::size_t nodes);
/// Returns the quorum size.
std::size_t quorum(std::size_t nodes);
/// Picks between 1 and tolerated() random nodes.
std::vector<std::size_t> draw_victims(Testbed& testbed, SeededRandom& random);
/// Appends the nodes' codes to `what`: "kill -9" and {0, 2} give "kill -9 BW IN".
std::string describe(const std::string& what, Testbed& testbed, const std::vector<std::size_t>& nodes);
std::set<std::size_t> as_set(const std::vector<std::size_t>& nodes);
/// Returns the indices of all nodes.
std::set<std::size_t> all_nodes(Testbed& testbed);
/// Starts each of `nodes` that is not running.
void restart_exited(Testbed& testbed, const std::vector<std::size_t>& nodes);

}  // namespace kimberlite::chaos
