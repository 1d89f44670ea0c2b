#include <string>
#include <utility>

#include "kimberlite/v1/event.pb.h"
#include "kimberlite/v1/roll.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "node/ledger/concat.h"
#include "node/ledger/lookups/key_roles.h"
#include "node/ledger/lookups/participants.h"
#include "node/ledger/membership/candidates.h"
#include "node/ledger/membership/events.h"
#include "node/ledger/membership/key_recovery.h"
#include "node/ledger/membership/validators.h"
#include "node/ledger/state_key.h"

namespace kimberlite::ledger {

Result<void> apply(Context& context, const v1::NodeRegister& event) {
  TRY(require_root(context.signer));
  const std::string& participant = context.signer.party();
  if (!is_member(context, participant))
    return fail(Reason::NOT_A_PARTICIPANT, "", concat({participant, " is not currently a participant"}));
  // A disaster recovery cannot wait for the new root key.
  if (!context.is_recovery) TRY(require_key_not_being_replaced(context));
  if (context.transaction.contains(signing_key_key(event.public_key())))
    return fail(Reason::KEY_EXISTS, "public_key", "this key is already registered");
  TRY(record_node_change(context, participant));
  v1::ValidatorEntry entry;
  entry.set_participant(participant);
  entry.set_node_key(event.public_key());
  entry.set_node_address(event.node_address());
  // In a disaster recovery there is no quorum that could process `node.ready`, so the node joins the validator set
  // directly.
  if (context.is_recovery) drop_candidate(context, participant);
  const bool becomes_candidate = context.has(RulesFeature::kCandidateNodes) && !context.is_recovery;
  return becomes_candidate ? add_candidate(context, std::move(entry)) : put_validator(context, entry);
}

Result<void> apply(Context& context, const v1::NodeRetire& /*event*/) {
  TRY(require_root(context.signer));
  const std::string& participant = context.signer.party();
  const bool had_candidate =
      context.has(RulesFeature::kCandidateNodes) && drop_candidate(context, participant).has_value();
  if (!has_validator(context, participant)) {
    if (had_candidate) return {};
    return fail(Reason::NO_VOTING_NODE, "", concat({participant, " has no validator to retire"}),
                "No action is needed.");
  }
  TRY(record_node_change(context, participant));
  return remove_validator(context, participant);
}

Result<void> apply(Context& context, const v1::NodeSetAddress& event) {
  TRY(require_participant(context));
  const std::string& participant = context.signer.party();
  const bool has_candidate = set_candidate_address(context, participant, event.node_address());
  const auto validator = find_validator(context, participant);
  if (validator && validator->node_address() != event.node_address()) {
    TRY(record_node_change(context, participant));
    return set_validator_address(context, participant, event.node_address());
  }
  if (has_candidate) return {};
  if (validator)
    return fail(Reason::EXISTS_ALREADY, "node_address", "the node already has this address", "No action is needed.");
  return fail(Reason::NO_VOTING_NODE, "", concat({participant, " has no node"}),
              "Register one with its address (event node.register).");
}

}  // namespace kimberlite::ledger
