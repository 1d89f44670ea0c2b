// Predicts whether an event would leave the network without a quorum. It dry-runs the event with the ledger's own
// rules, so it covers every event that changes the validator set. Thread-safe if the state reader is.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "kimberlite/v1/event.pb.h"
#include "node/prepare/dry_run.h"
#include "node/prepare/warnings/warnings.h"
#include "proto/state/state_reader.h"
#include "proto/validators/validator_set.h"

namespace kimberlite::prepare {

/// Returns whether the event is routine: one that an office, a trader or the clock key of a replay network signs. Such
/// events never approve content written by another party, and never change the validator set. `key.approve` is
/// therefore not routine.
bool is_routine_event(const v1::Event& event);

struct ValidatorChange {
  ValidatorSet before;
  ValidatorSet after;
};

/// Returns a copy of `validators` in which the participant named in `replacement` has the new key. The set is unchanged
/// if that participant is not a validator.
ValidatorSet with_replaced_key(const ValidatorSet& validators, const Validator& replacement);

/// Returns how the event would change the validator set. Returns nullopt if the set would stay the same, the ledger
/// would reject the event, or the signer may not read the records. Registering a new node key only prepares a change,
/// but is treated as if the key were replaced at once. REQUIRES: the genesis state is applied.
std::optional<ValidatorChange> validator_change_by(const StateReader& state, DryRun run, const v1::Event& event);

/// Returns a warning if fewer than a quorum of the new validators would be online. `offline_now` has the codes of the
/// validators that are offline. A validator with a new key is offline until its node runs with that key.
std::optional<EventWarning> quorum_warning(const ValidatorChange& change, const std::vector<std::string>& offline_now);

}  // namespace kimberlite::prepare
