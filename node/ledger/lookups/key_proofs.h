// Checks that the keys which an event adds have signed their own registration. Without that, one party could register
// the public key of another and so block it. Thread-safe: no state.
#pragma once

#include "node/ledger/context.h"
#include "proto/base/error.h"

namespace kimberlite::ledger {

/// Checks the proof of every key that the event's message adds. Fails with PROOF_INVALID if a proof is wrong or, where
/// the rules version requires proofs, with MISSING_FIELD if one is missing. An application for membership may omit it.
Result<void> check_key_proofs(const Context& context, const google::protobuf::Message& event);

}  // namespace kimberlite::ledger
