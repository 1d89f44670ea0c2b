// Plays a random history in which honest parties pursue goals, and one hostile actor submits events after each of their
// steps. Thread-safe: each history has its own state.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>

#include "tests/unit/hostile_actor/checker.h"

namespace kimberlite::test {

enum class ActorRole : std::uint8_t {
  kParticipant,
  kChair,
  kFormerParticipant,
  kApplicant,
  kTrader,
  kOfficeKeyThief,
  kDelegateKeyThief,
  kRootKeyThief,             ///< The owner replaces the key with its recovery key.
  kOnlyRootKeyThief,         ///< The owner has no recovery key, so a motion assigns it a new key.
  kRootAndRecoveryKeyThief,  ///< A motion assigns a new key, which the recovery key may refuse.
  kOldRecoveryKeyHolder,     ///< The actor finds a root key and its recovery key after a motion has replaced them.
  kAdministratorKeyThief,
};
/// The number of roles that every tested rules version has.
inline constexpr std::uint64_t kActorRoles = static_cast<std::uint64_t>(ActorRole::kOldRecoveryKeyHolder) + 1;

struct HistoryPlan {
  std::uint64_t seed{};
  ActorRole role{};
  std::uint32_t rules{};  ///< The rules version at genesis.
  bool upgrades{};        ///< If true, the network moves to the newest rules version at a random step.
  /// Stands for a fault in the rules: it changes each key record that an event writes.
  void (*spoil_key)(v1::KeyRecord&){};
};

/// Counts of what happened in histories.
struct Coverage {
  std::map<std::string, int> goals_reached;
  std::map<std::string, int> hostile_tried;     ///< By event name.
  std::map<std::string, int> hostile_accepted;  ///< By event name.
  int hostile_batches_accepted{};               ///< Envelopes with several events.
};

struct HistoryResult {
  std::optional<Violation> violation;  ///< The first violation, after which the history ends.
  std::string log;                     ///< The accepted envelopes up to that violation, one on each line.
};

/// Plays the history, which depends only on `plan`, and adds to `coverage`.
HistoryResult play_history(const HistoryPlan& plan, Coverage& coverage);

}  // namespace kimberlite::test
