// Event handlers for applications, mergers, receipt policies, recognition and observers. The handlers for admission and
// withdrawal are declared in events.h. Thread-safe: no state.
#pragma once

#include <array>
#include <string_view>

#include "kimberlite/v1/roll.pb.h"
#include "node/ledger/context.h"
#include "proto/base/error.h"

namespace kimberlite::ledger {

/// The kinds of observer. A review team needs one observer from industry and one from civil society.
inline constexpr std::string_view kIndustry = "industry";
inline constexpr std::string_view kCivilSociety = "civil_society";
inline constexpr std::array<std::string_view, 3> kKindsOfObservers{kIndustry, kCivilSociety, "other"};

/// Handles `roll.apply`, by which the Chair records an application for membership. It replaces any earlier application.
/// Fails with NOT_CHAIR, ALREADY_ON_ROLL, PARTICIPANT_EXISTS (an observer has the code) or KEY_EXISTS.
Result<void> apply(Context& context, const v1::RollApply& event);
/// Revokes the root key in the latest application of the participant `code`, unless it is the key `next`, which the
/// participant uses from now on.
void end_application_key(Context& context, const std::string& code, const std::string& next);
/// Handles `roll.assess`, the Participation Committee's assessment of an application. Fails with an error of
/// require_group_chair(), or with NOT_FOUND (no pending application).
Result<void> apply(Context& context, const v1::RollAssess& event);
/// Handles `participant.add_unconnected`. Fails with NOT_CHAIR, NO_ADOPTED_MOTION, ALREADY_CONNECTED,
/// PARTICIPANT_EXISTS (an observer has the code), FIELD_OUT_OF_RANGE, BAD_DATES, PREFIX_TAKEN, NOT_FOUND or
/// EXISTS_ALREADY (another member holds a territory).
Result<void> apply(Context& context, const v1::ParticipantAddUnconnected& event);
/// Handles `participant.merge`. The merger takes effect once both participants and the Chair have sent this event.
/// Fails with NOT_A_PARTICIPANT, SIGNER_NOT_AUTHORISED (none of the three), WRONG_STATE (under old rules versions,
/// another merger is pending), EXISTS_ALREADY (the signer has already agreed) or an error of end_membership().
Result<void> apply(Context& context, const v1::ParticipantMerge& event);
/// Handles `participant.receipts`, which sets the participant's receipt policy. Fails with NOT_A_PARTICIPANT or
/// SIGNER_NOT_AUTHORISED (not a root key).
Result<void> apply(Context& context, const v1::ParticipantReceipts& event);
/// Handles `recognition.declare`, which records from when an importer recognizes another participant. Fails with
/// NOT_A_PARTICIPANT, SIGNER_NOT_AUTHORISED or NOT_FOUND (the other participant was never a member).
Result<void> apply(Context& context, const v1::RecognitionDeclare& event);
/// Handles `observer.admit`. A former observer returns with a new key. Fails with NOT_CHAIR, PARTICIPANT_EXISTS (the
/// code is in use), KEY_EXISTS, FIELD_OUT_OF_RANGE (unknown kind) or NO_ADOPTED_MOTION.
Result<void> apply(Context& context, const v1::ObserverAdmit& event);
/// Handles `observer.leave`, which also revokes the observer's key. Fails with SIGNER_NOT_AUTHORISED unless that key
/// signs.
Result<void> apply(Context& context, const v1::ObserverLeave& event);

}  // namespace kimberlite::ledger
