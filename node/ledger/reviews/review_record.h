// Loads, checks and stores the record of a review. Thread-safe: no state.
#pragma once

#include <string>
#include <string_view>

#include "kimberlite/v1/reviews.pb.h"
#include "node/ledger/context.h"
#include "proto/base/error.h"

namespace kimberlite::ledger {

/// Loads a review. Fails with NOT_FOUND if it does not exist.
Result<v1::ReviewRecord> find_review(const Context& context, const std::string& id);
/// Fails with WRONG_STATE unless the review is in the state `wanted`.
Result<void> check_state(const v1::ReviewRecord& record, v1::ReviewState wanted);
/// Fails with SIGNER_NOT_AUTHORISED unless the root key of `participant` signs.
Result<void> require_root_of(const Context& context, std::string_view participant);
/// Returns SHA-256(salt || a serialised ReviewReport that has only these findings). The salt is empty on a network with
/// plaintext values, and otherwise has 32 random bytes.
std::string digest_of_findings(const google::protobuf::RepeatedPtrField<v1::Finding>& findings, std::string_view salt);
/// Writes the review under its id.
void store(Context& context, const v1::ReviewRecord& record);

}  // namespace kimberlite::ledger
