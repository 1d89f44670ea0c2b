// Event handlers for keys, validator nodes, admission, withdrawal, and evidence of Byzantine behaviour. Thread-safe: no
// state.
#pragma once

#include "node/ledger/context.h"
#include "proto/base/error.h"

namespace kimberlite::v1 {
class EvidenceReport;
class KeyApprove;
class KeyRegister;
class KeyRevoke;
class NodeRegister;
class NodeRetire;
class NodeSetAddress;
class ParticipantAdmit;
class ParticipantWithdraw;
}  // namespace kimberlite::v1

namespace kimberlite::ledger {

/// Handles `key.register`, by which a root key registers the key of an office, a trader, a delegate or an
/// administrator. An administrator can register an office key, which waits for `key.approve`. An office can register
/// the key of a trader; if the trader exists already, the key then waits for `key.approve`. Fails with
/// SIGNER_NOT_AUTHORISED, FIELD_OUT_OF_RANGE (invalid kind or roles), BAD_DATES (an empty validity period),
/// NOT_A_PARTICIPANT, KEY_EXISTS (for any party, even if revoked) or an error of check_key_proofs().
Result<void> apply(Context& context, const v1::KeyRegister& event);
/// Handles `key.approve`. Fails with NOT_A_PARTICIPANT, UNKNOWN_KEY, WRONG_STATE (the key is not waiting),
/// SIGNER_NOT_AUTHORISED (the signer registered the key) or KEY_REVOKED (the registering key was revoked).
Result<void> apply(Context& context, const v1::KeyApprove& event);
/// Handles `key.revoke`. Events that the key signed earlier stay valid. Fails with SIGNER_NOT_AUTHORISED (another
/// party's key, or a kind of key that the signer does not manage), UNKNOWN_KEY, KEY_REVOKED or BALANCE_SPENT (an
/// administrator's daily limit).
Result<void> apply(Context& context, const v1::KeyRevoke& event);
/// Handles `node.register`. The participant's previous node key is revoked when the new node joins the validator set.
/// Fails with SIGNER_NOT_AUTHORISED (not a root key, or one that is being replaced), NOT_A_PARTICIPANT, KEY_EXISTS,
/// MISSING_FIELD (a first node without an address) or an error listed in validators.h.
Result<void> apply(Context& context, const v1::NodeRegister& event);
/// Handles `node.set_address`, for the participant's validator and candidate. Fails with NOT_A_PARTICIPANT,
/// NO_VOTING_NODE, EXISTS_ALREADY (the address is unchanged) or an error listed in validators.h.
Result<void> apply(Context& context, const v1::NodeSetAddress& event);
/// Handles `node.retire`, which removes the participant's validator and candidate. Fails with SIGNER_NOT_AUTHORISED
/// (not a root key), NO_VOTING_NODE or an error listed in validators.h.
Result<void> apply(Context& context, const v1::NodeRetire& event);
/// Handles `participant.admit`, which admits a new participant or readmits a former one, and ends any removal measure
/// on it. Fails with MISSING_FIELD (`member_states`), ALREADY_ON_ROLL, NOT_CHAIR, CANDIDATE_EMBARGOED, PREFIX_TAKEN,
/// NO_ADOPTED_MOTION (the subject must be "admit:CODE"), PARTICIPANT_EXISTS (an observer has the code), UNKNOWN_KEY (a
/// former participant with a different root key), KEY_EXISTS, NOT_A_PARTICIPANT (`splits_from` names a non-member),
/// EXISTS_ALREADY (another participant's territory) or an error of add_candidate().
Result<void> apply(Context& context, const v1::ParticipantAdmit& event);
/// Handles `participant.withdraw`, which takes effect after `key_delay_days`. The participant's offices can then still
/// complete shipments in transit, but it can no longer issue certificates or be named as an importer. Fails with
/// SIGNER_NOT_AUTHORISED (not a root key, or one that is being replaced), NOT_A_PARTICIPANT (already withdrawn),
/// EXISTS_ALREADY (a withdrawal is pending) or an error of end_membership().
Result<void> apply(Context& context, const v1::ParticipantWithdraw& event);
/// Handles `evidence.report`, which records proof that a node signed two conflicting votes or checkpoints. It imposes
/// no penalty; the participants decide on that. Fails with NOT_A_PARTICIPANT (the reporter), SIGNER_NOT_AUTHORISED
/// (neither a root key nor an office), UNKNOWN_KEY (not a node key), WRONG_PARTY (the key belongs to another
/// participant), KNOWN_EVIDENCE or PROOF_INVALID.
Result<void> apply(Context& context, const v1::EvidenceReport& event);

}  // namespace kimberlite::ledger
