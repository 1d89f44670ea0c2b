// Candidates: nodes that are registered but do not vote yet. Peers let a candidate connect, and it joins the validator
// set when it reports that it has caught up. Otherwise, admitting a few nodes that never run could leave the network
// without a quorum. Thread-safe: no state.
#pragma once

#include <optional>
#include <string>

#include "kimberlite/v1/state.pb.h"
#include "node/ledger/context.h"
#include "proto/base/error.h"

namespace kimberlite::v1 {
class NodeReady;
}

namespace kimberlite::ledger {

/// Registers a node and its key as a candidate. If the participant already has a candidate, replaces it and revokes its
/// key. An empty address defaults to that of the participant's validator. Fails with MISSING_FIELD (no address) or
/// TOO_MANY_VALIDATORS.
Result<void> add_candidate(Context& context, v1::ValidatorEntry entry);

/// Removes and returns the participant's candidate, or returns nullopt if it has none. Does not revoke the candidate's
/// key.
std::optional<v1::ValidatorEntry> drop_candidate(Context& context, const std::string& participant);

/// Removes the participant's candidate and revokes its key. Does nothing if it has none.
void revoke_candidate(Context& context, const std::string& participant);

/// Changes the address of the participant's candidate. Returns false if it has none.
bool set_candidate_address(Context& context, const std::string& participant, const std::string& address);

/// Handles `node.ready`, which moves a candidate into the validator set. Fails with NOT_A_PARTICIPANT,
/// SIGNER_NOT_AUTHORISED (not the candidate's key) or an error of put_validator().
Result<void> apply(Context& context, const v1::NodeReady& event);

}  // namespace kimberlite::ledger
