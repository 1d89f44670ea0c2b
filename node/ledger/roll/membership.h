// Events around who is on the roll, from number 2 of the rules on: applications, mergers, recognition, receipts,
// observers. Admission and withdrawal themselves are in events.h. Thread-safe: no state.
#pragma once

#include <array>
#include <string_view>

#include "kimberlite/v1/roll.pb.h"
#include "node/ledger/context.h"
#include "proto/base/error.h"

namespace kimberlite::ledger {

/// Kinds of observers, from number 3 of the rules on. A review's team has one of each of the first two.
inline constexpr std::string_view kIndustry = "industry";
inline constexpr std::string_view kCivilSociety = "civil_society";
inline constexpr std::array<std::string_view, 3> kKindsOfObservers{kIndustry, kCivilSociety, "other"};

/// roll.apply. Guards: NOT_CHAIR, ALREADY_ON_ROLL, KEY_EXISTS. Who applied before does so anew.
Result<void> apply(Context& context, const v1::RollApply& event);
/// Revokes the key with which the participant applied last, unless it is the next one.
void end_application_key(Context& context, const std::string& code, const std::string& next);
/// roll.assess. Guards: those of the participation committee (require_group_chair), NOT_FOUND (no application waits).
Result<void> apply(Context& context, const v1::RollAssess& event);
/// participant.merge, from both participants and the Chair. Guards: NOT_A_PARTICIPANT (either), SIGNER_NOT_AUTHORISED
/// (none of the three), WRONG_STATE (it agreed to merge into another), EXISTS_ALREADY (agreed before), and with the
/// last of them those of the voting set.
Result<void> apply(Context& context, const v1::ParticipantMerge& event);
/// participant.receipts. Guards: NOT_A_PARTICIPANT, SIGNER_NOT_AUTHORISED (no root key).
Result<void> apply(Context& context, const v1::ParticipantReceipts& event);
/// recognition.declare. Guards: as before, then NOT_FOUND (never on the roll).
Result<void> apply(Context& context, const v1::RecognitionDeclare& event);
/// observer.admit. Guards: NOT_CHAIR, PARTICIPANT_EXISTS (the code is on the ledger), KEY_EXISTS, NO_ADOPTED_MOTION.
/// One that left comes back with a new key.
Result<void> apply(Context& context, const v1::ObserverAdmit& event);
/// observer.leave. Guards: SIGNER_NOT_AUTHORISED (no observer's key). The key is revoked.
Result<void> apply(Context& context, const v1::ObserverLeave& event);

}  // namespace kimberlite::ledger
