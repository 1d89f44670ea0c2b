// The events by which a participant delegates powers and takes them back, and by which participants and their voting
// nodes come and go. Thread-safe: no state.
#pragma once

#include "node/ledger/context.h"
#include "proto/base/error.h"

namespace kimberlite::v1 {
class EvidenceReport;
class KeyRegister;
class KeyRevoke;
class NodeRegister;
class NodeRetire;
class ParticipantAdmit;
class ParticipantWithdraw;
}  // namespace kimberlite::v1

namespace kimberlite::ledger {

/// key.register. Guards: SIGNER_NOT_AUTHORISED (not a root key), FIELD_OUT_OF_RANGE (kind, roles), BAD_DATES (an empty
/// delegation period), KEY_EXISTS (of whatever party and kind, even if revoked).
Result<void> apply(Context& context, const v1::KeyRegister& event);
/// key.revoke. Guards: SIGNER_NOT_AUTHORISED (not a root key), UNKNOWN_KEY, SIGNER_NOT_AUTHORISED (a key of another
/// party, or a root or node key), KEY_REVOKED. What the key signed before stays valid.
Result<void> apply(Context& context, const v1::KeyRevoke& event);
/// node.register. Guards: SIGNER_NOT_AUTHORISED (not a root key), NOT_A_PARTICIPANT, KEY_EXISTS, MISSING_FIELD (a first
/// node without an address), and those of the set (validators.h). The key that its node had before is revoked.
Result<void> apply(Context& context, const v1::NodeRegister& event);
/// node.retire. Guards: SIGNER_NOT_AUTHORISED (not a root key), NO_VOTING_NODE, and those of the set.
Result<void> apply(Context& context, const v1::NodeRetire& event);
/// Guards: ALREADY_ON_ROLL, NOT_CHAIR, CANDIDATE_EMBARGOED, PREFIX_TAKEN, NO_ADOPTED_MOTION (on admit:CODE),
/// PARTICIPANT_EXISTS (an observer's code), UNKNOWN_KEY (who comes back with another root key), KEY_EXISTS,
/// NOT_A_PARTICIPANT (`splits_from`), EXISTS_ALREADY (a territory of another participant), and those of a new node
/// (candidates.h). A removal ends by it.
Result<void> apply(Context& context, const v1::ParticipantAdmit& event);
/// participant.withdraw. Guards: SIGNER_NOT_AUTHORISED (not a root key), NOT_A_PARTICIPANT (withdrawn before), and
/// those of the set. The participant's bodies can still finish what is under way. It can issue and receive nothing new.
Result<void> apply(Context& context, const v1::ParticipantWithdraw& event);
/// evidence.report. Guards: NOT_A_PARTICIPANT (whoever reports), SIGNER_NOT_AUTHORISED (neither a root key nor a body),
/// UNKNOWN_KEY (no node key that was ever registered), WRONG_PARTY (another participant's), KNOWN_EVIDENCE,
/// PROOF_INVALID. Takes nothing from the participant named: others decide what follows.
Result<void> apply(Context& context, const v1::EvidenceReport& event);

}  // namespace kimberlite::ledger
