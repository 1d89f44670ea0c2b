// Predicts whether an event would leave the network without a quorum. It dry-runs the event with the ledger's own
// rules, so it covers every event that changes the validator set. Thread-safe if the `read` callback is.
#pragma once

#include <optional>
#include <string>

#include "cli/home/signing.h"
#include "cli/nodes/remote_state.h"
#include "kimberlite/v1/service.pb.h"
#include "proto/base/error.h"
#include "proto/base/types.h"
#include "proto/digest.h"
#include "proto/validator_set.h"

namespace kimberlite::cli {

struct ValidatorChange {
  ValidatorSet before;
  ValidatorSet after;
};

/// Returns a copy of `validators` in which the participant named in `replacement` has the new key. The set is unchanged
/// if that participant is not a validator.
ValidatorSet with_replaced_key(const ValidatorSet& validators, const Validator& replacement);

/// Returns how the envelope would change the validator set. Returns nullopt if the set would stay the same or the
/// ledger would reject the envelope. Registering a new node key only prepares a change, but is treated as if the key
/// were replaced at once. Fails with the errors of the callback `read`.
Result<std::optional<ValidatorChange>> predict_validator_change(const SignedBytes& envelope, const Digest& chain_id,
                                                                TimeMs ledger_time, const RemoteState::Fetch& read);

/// Returns a warning if fewer than a quorum of the new validators would be online, and nullopt otherwise. `status`
/// names the validators that are offline now. A validator with a new key is offline until its node runs with that key.
std::optional<std::string> quorum_warning(const ValidatorChange& change, const v1::GetStatusResponse& status);

}  // namespace kimberlite::cli
