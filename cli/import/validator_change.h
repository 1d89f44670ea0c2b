// Runs the prediction of node/prepare/warnings/quorum_warning.h on a signed envelope and the records of a node.
// Thread-safe if the `read` callback is.
#pragma once

#include <optional>
#include <string>

#include "cli/home/signing.h"
#include "cli/nodes/remote_state.h"
#include "kimberlite/v1/service.pb.h"
#include "node/prepare/warnings/quorum_warning.h"
#include "proto/base/error.h"
#include "proto/base/types.h"
#include "proto/crypto/digest.h"

namespace kimberlite::cli {

using prepare::ValidatorChange;

/// Returns the result of prepare::validator_change_by(). Fails with the errors of the callback `read`.
Result<std::optional<ValidatorChange>> predict_validator_change(const SignedBytes& envelope, const Digest& chain_id,
                                                                TimeMs ledger_time, const RemoteState::Fetch& read);

/// Returns the text of prepare::quorum_warning() for a terminal. `status` names the validators that are offline now.
std::optional<std::string> quorum_warning(const ValidatorChange& change, const v1::GetStatusResponse& status);

}  // namespace kimberlite::cli
