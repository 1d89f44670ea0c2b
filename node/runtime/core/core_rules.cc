// Core's handling of rules versions. It tracks which versions the validators support, and stops the node when the
// network activates a version that this release does not support.
#include <algorithm>
#include <string>
#include <utility>

#include <absl/strings/str_join.h>

#include "kimberlite/v1/envelope.pb.h"
#include "kimberlite/v1/genesis.pb.h"
#include "kimberlite/v1/rules.pb.h"
#include "node/ledger/rules.h"
#include "node/ledger/rules_version/rules_version.h"
#include "node/runtime/core/core.h"
#include "node/runtime/platform/clock.h"
#include "node/runtime/platform/log.h"
#include "proto/rules_features.h"

namespace kimberlite::runtime {

std::vector<std::pair<std::string, std::uint32_t>> Core::rules_of_validators() const {
  std::vector<std::pair<std::string, std::uint32_t>> numbers;
  const ValidatorSet& validators = membership_.validators();
  for (consensus::ValidatorIndex validator = 0; validator < validators.size(); ++validator) {
    const auto peer = membership_.peer_of(validator);
    const auto note = peer ? peer_info_.find(*peer) : peer_info_.end();
    const bool ours = validator == membership_.own_index();
    const std::uint32_t theirs = note == peer_info_.end() ? 0 : note->second.rules;
    numbers.emplace_back(validators[validator].participant, ours ? ledger::newest_supported_rules_version() : theirs);
  }
  return numbers;
}

// Rejects a client's envelope in two cases. Both are this node's policy, and do not affect which blocks are valid.
// - The network has not begun. Older rules versions would record the envelope. A replay network's time is never before
//   its genesis time.
// - The envelope activates a rules version, and some validator has not reported support for it. A validator without
//   support could no longer vote, and one that has never connected may run any release.
std::optional<ledger::Refusal> Core::refuse_early_envelope(const OpenedEnvelope& envelope) const {
  const v1::Genesis& genesis = *parts_.genesis.genesis;
  const TimeMs begins{genesis.genesis_time_ms()};
  // The newest block's time counts too, so that a slow local clock cannot close a network that has begun.
  if (genesis.clock() != v1::CLOCK_REPLAY &&
      std::max(wall_now_ms(), execution_.final_state().tip().block_time_ms) < begins) {
    Error error = ledger::not_begun_error(begins);
    return ledger::Refusal{error.reason, 0, std::move(error.field), std::move(error.message)};
  }
  const std::uint32_t begun = ledger::rules_version_started_by(envelope.envelope());
  if (begun == 0) return std::nullopt;
  std::vector<std::string> behind;
  for (const auto& [participant, rules] : rules_of_validators())
    if (rules < begun) behind.push_back(participant);
  if (behind.empty()) return std::nullopt;
  return ledger::Refusal{Reason::NODES_NOT_READY, 0, "number",
                         "these validators have not reported support for rules version " + std::to_string(begun) +
                             ": " + absl::StrJoin(behind, ", ")};
}

// Returns true if a peer's envelope must stay out of the pool, for one of two reasons:
// - It needs a rules version that is not active yet. This node would forward it, also to peers whose release lacks
//   that version and cannot read it.
// - It activates a rules version that this release does not support. Dropping it keeps this node from voting for it.
//   New rules therefore begin only if a quorum supports them, whatever the Chair signs.
bool Core::needs_future_rules(const OpenedEnvelope& envelope) const {
  return (envelope.required_rules_version() > kFirstRulesVersion &&
          envelope.required_rules_version() > execution_.rules_version()) ||
         ledger::rules_version_started_by(envelope.envelope()) > ledger::newest_supported_rules_version();
}

// Calls `on_unsupported_rules` to have the node stopped if the committed state has an unsupported rules version. The
// block that activated the version is stored, but this release cannot execute later ones.
void Core::stop_if_rules_unsupported(const storage::Snapshot& state) {
  const v1::RulesRecord rules = ledger::newest_rules(state);
  if (rules.number() <= ledger::newest_supported_rules_version() || !parts_.on_unsupported_rules) return;
  const Error why = ledger::rules_too_new_error(rules);
  log_event(Level::kError, "rules_too_new", {{"why", why.to_string()}});
  std::exchange(parts_.on_unsupported_rules, nullptr)(why);
}

}  // namespace kimberlite::runtime
