// The one mechanism by which every correction is proposed, signed and applied. Thread-safe: no state.
#pragma once

#include <google/protobuf/message.h>
#include <cstddef>

#include "kimberlite/v1/corrections.pb.h"
#include "node/ledger/context.h"
#include "proto/base/error.h"

namespace kimberlite::ledger {

/// The days after which a pending correction lapses. If a motion can sign it, `objection_days` are added.
inline constexpr int kPendingCorrectionDays = 30;
/// The maximum size of a correction when it is proposed. It holds the event, and the record before and after.
inline constexpr std::size_t kCorrectionBytesMax = 256UL * 1024;

/// Returns true if the event proposes a correction under a rules version with RulesFeature::kCorrections. Such an event
/// can be accepted without taking effect, so read the CorrectionRecord that it writes.
bool proposes_correction(const google::protobuf::Message& event);

/// Applies the correction if the signer's key suffices, and stores it as pending otherwise. The stored record counts
/// towards the write quota. Fails with NOT_A_PARTICIPANT, an error of make_change(), RECORD_FULL or BALANCE_SPENT.
/// REQUIRES: proposes_correction(event).
Result<void> propose_correction(Context& context, const google::protobuf::Message& event);

/// Handles `correct.sign`. It checks the correction again, and applies it if no signature is missing. Fails with
/// NOT_FOUND, WRONG_STATE (no longer pending, or another digest), NO_ADOPTED_MOTION, an error of make_change(), or
/// SIGNER_NOT_AUTHORISED (this signature is not missing).
Result<void> apply(Context& context, const v1::CorrectSign& event);
/// Handles `correct.reject`. Fails with NOT_FOUND, WRONG_STATE or SIGNER_NOT_AUTHORISED.
Result<void> apply(Context& context, const v1::CorrectReject& event);

}  // namespace kimberlite::ledger
