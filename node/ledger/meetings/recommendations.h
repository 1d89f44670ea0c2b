// The part of `recommendation.progress` that all rules versions share. Thread-safe: no state.
#pragma once

#include "kimberlite/v1/meetings.pb.h"
#include "node/ledger/context.h"
#include "proto/base/error.h"

namespace kimberlite::ledger {

/// The role that may move a recommendation from one state to another.
enum class ProgressRole { kOwner, kVerifier };

/// Checks that the signer may act in this role (owner or verifier) on the recommendation.
using ProgressSignerCheck = Result<void> (*)(const Context& context, const v1::RecommendationRecord& record,
                                             ProgressRole role);

/// Applies `recommendation.progress`. The callback `check_role` checks the signer, because that check differs between
/// rules versions.
Result<void> record_progress(Context& context, const v1::RecommendationProgress& event, ProgressSignerCheck check_role);

}  // namespace kimberlite::ledger
