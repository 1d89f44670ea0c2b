// One seeded run. A safety phase injects all kinds of faults. In the liveness phase that follows, the network is
// timely, all but at most f validators are back, and all submitted events must become final (L1). The cluster must then
// go quiet (Q1), wake up for a new event, and go quiet again. Not thread-safe.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "proto/base/types.h"
#include "tests/simulation/faults.h"
#include "tests/simulation/world.h"

namespace kimberlite::simulation {

/// Ways to break a cluster on purpose. Each must end the run with a violation of the property given.
enum class Broken : std::uint8_t {
  kNothing,
  kForgetfulJournal,    ///< a crash loses synced votes: S3
  kEarlyMessages,       ///< votes are sent before they are durable: S3
  kVotingFollower,      ///< a node that lost its disk keeps voting: S3
  kVotesAfterRollback,  ///< a node votes after detecting a rollback: S3
  kTooManyByzantine,    ///< f + 1 equivocators: S1
  kTooManyDead,         ///< f + 1 validators never come back: L1
  kSkipsVerification,   ///< proposals are not verified, and a leader proposes an invalid block: S2
  kForgetfulStore,      ///< a crash loses final blocks that were reported durable: S4
  kIgnoresEpochs,       ///< an epoch continues after its closing block: S1
  kDivergent,           ///< one replica computes a different state: S5
  kAlwaysHasWork,       ///< one runtime always reports work: Q1
};

/// Replica count that means: derive the count from the seed (1 to 85, mostly small).
inline constexpr std::size_t kAnyReplicas = 0;
/// A range of cluster sizes, [low, high], and the share of seeds that draw from it.
struct ReplicaRange {
  std::uint64_t per_mille;
  std::int64_t low;
  std::int64_t high;
};
/// Derives a cluster size from the seed. REQUIRES: the shares of `ranges` add up to 1,000.
std::size_t draw_from(std::uint64_t seed, std::span<const ReplicaRange> ranges);
/// Derives the cluster size for the consensus-only simulation.
std::size_t draw_replicas(std::uint64_t seed);

struct RunOptions {
  std::uint64_t seed{};
  std::size_t replicas{4};  ///< may be kAnyReplicas
  Broken broken{Broken::kNothing};
  std::optional<std::size_t> equivocators;  ///< if set, the only Byzantine nodes are this many equivocators
  bool calm{};                              ///< no faults; also requires silence before the first event
  bool idler{};                             ///< the first replica never proposes
  World::TraceSink trace;
};

struct RunResult {
  std::optional<std::string> violation;  ///< "S1: ..."
  std::size_t replicas{};
  std::uint64_t trace_hash{};
  std::uint64_t final_height{};
  std::uint64_t events_final{};
  FaultCounts faults;
  std::uint64_t rollbacks_noticed{};
  std::uint64_t epochs_ended{};
  std::int64_t active_ms{};    ///< virtual time, excluding the periods of required silence
  std::int64_t virtual_ms{};   ///< total virtual time
  std::int64_t recovery_ms{};  ///< virtual time from healing until everything was final
  std::size_t evidence{};      ///< evidence pairs recorded by honest nodes
};

RunResult run(const RunOptions& options);

/// How the faulty one of four validators fails as a leader.
enum class Failing : std::uint8_t {
  kDead,  ///< it is not running
  kIdle,  ///< it votes but never proposes
};
/// Virtual times to finality of events submitted one at a time.
struct OneByOne {
  struct Event {
    View view;  ///< the view in which the event was submitted
    std::int64_t took_ms{};
  };
  std::int64_t delta_ms{};
  std::vector<Event> events;
};
/// Submits events one at a time to four replicas, one of which is faulty, until each has led `turns` times.
OneByOne run_one_by_one(std::uint64_t seed, Failing failing, std::uint64_t turns);

}  // namespace kimberlite::simulation
