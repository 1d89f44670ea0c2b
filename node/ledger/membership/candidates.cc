#include "node/ledger/membership/candidates.h"

#include <algorithm>
#include <utility>

#include "kimberlite/v1/roll.pb.h"
#include "node/ledger/concat.h"
#include "node/ledger/lookups/key_roles.h"
#include "node/ledger/lookups/participants.h"
#include "node/ledger/membership/validators.h"
#include "node/ledger/state_key.h"
#include "proto/base/assert.h"

namespace kimberlite::ledger {
namespace {

v1::CandidatesRecord load_candidates(const Context& context) {
  return context.transaction.find<v1::CandidatesRecord>().value_or(v1::CandidatesRecord());
}

auto candidate_of(v1::CandidatesRecord& candidates, const std::string& participant) {
  return std::ranges::find(*candidates.mutable_nodes(), participant, &v1::ValidatorEntry::participant);
}

}  // namespace

Result<void> add_candidate(Context& context, v1::ValidatorEntry entry) {
  if (entry.node_address().empty())
    if (const auto validator = find_validator(context, entry.participant()))
      entry.set_node_address(validator->node_address());
  if (entry.node_address().empty())
    return fail(Reason::MISSING_FIELD, "node_address",
                "a participant's first node needs the address at which its peers can connect, as HOST:PORT",
                "Give the address that the other participants' nodes will use to reach this node.");
  revoke_candidate(context, entry.participant());
  v1::CandidatesRecord candidates = load_candidates(context);
  if (candidates.nodes_size() >= kValidatorsMax)
    return fail(Reason::TOO_MANY_VALIDATORS, "",
                concat({"there are already ", std::to_string(kValidatorsMax),
                        " nodes waiting to become validators, which is the maximum"}),
                "Try again when fewer are waiting.");
  v1::KeyRecord key;
  key.set_public_key(entry.node_key());
  key.set_kind(v1::KEY_KIND_NODE);
  key.set_party(entry.participant());
  context.transaction.store(signing_key_key(entry.node_key()), key);
  *candidates.add_nodes() = std::move(entry);
  std::ranges::sort(*candidates.mutable_nodes(), {}, &v1::ValidatorEntry::participant);
  context.transaction.store(key_of<v1::CandidatesRecord>(), candidates);
  return {};
}

std::optional<v1::ValidatorEntry> drop_candidate(Context& context, const std::string& participant) {
  v1::CandidatesRecord candidates = load_candidates(context);
  const auto found = candidate_of(candidates, participant);
  if (found == candidates.mutable_nodes()->end()) return std::nullopt;
  v1::ValidatorEntry dropped = std::move(*found);
  candidates.mutable_nodes()->erase(found);
  context.transaction.store(key_of<v1::CandidatesRecord>(), candidates);
  return dropped;
}

void revoke_candidate(Context& context, const std::string& participant) {
  const auto candidate = drop_candidate(context, participant);
  if (!candidate) return;
  std::string key = signing_key_key(candidate->node_key());
  auto record = context.transaction.load<v1::KeyRecord>(key);
  KIMBERLITE_ASSERT(record, "a candidate's key is registered");
  record->set_revoked_ms(context.now.value);
  context.transaction.store(std::move(key), *record);
}

bool set_candidate_address(Context& context, const std::string& participant, const std::string& address) {
  v1::CandidatesRecord candidates = load_candidates(context);
  const auto found = candidate_of(candidates, participant);
  if (found == candidates.mutable_nodes()->end()) return false;
  found->set_node_address(address);
  context.transaction.store(key_of<v1::CandidatesRecord>(), candidates);
  return true;
}

Result<void> apply(Context& context, const v1::NodeReady& event) {
  // A withdrawal can take effect before complete_departures() has dropped the participant's candidate.
  if (context.has(RulesFeature::kDelayedWithdrawal)) TRY(require_member(context));
  const std::optional<v1::ValidatorEntry> candidate = drop_candidate(context, context.signer.party());
  const std::string& key = context.signer.public_key();
  if (!candidate || candidate->node_key() != key || event.public_key() != key)
    return fail(Reason::SIGNER_NOT_AUTHORISED, "",
                "this event must be signed by the key of a node that is waiting to become a validator",
                concat({"The participant that runs the node must register it first (event node.register), and then "
                        "sign with that node's key instead of ",
                        describe_signer(context.signer), "."}));
  return put_validator(context, *candidate);
}

}  // namespace kimberlite::ledger
