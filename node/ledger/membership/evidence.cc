#include <optional>
#include <string>
#include <utility>

#include "kimberlite/v1/consensus.pb.h"
#include "kimberlite/v1/event.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "node/ledger/concat.h"
#include "node/ledger/lookups/key_roles.h"
#include "node/ledger/lookups/participants.h"
#include "node/ledger/membership/events.h"
#include "node/ledger/state_key.h"
#include "proto/base/assert.h"
#include "proto/crypto/digest.h"
#include "proto/validators/evidence.h"

namespace kimberlite::ledger {
namespace {

Result<void> check_reporter(const Context& context) {
  const v1::KeyRecord& signer = context.signer;
  if (!is_member(context, signer.party()))
    return fail(Reason::NOT_A_PARTICIPANT, "", concat({signer.party(), " is not currently a participant"}));
  if (!is_root_key(signer) && signer.kind() != v1::KEY_KIND_BODY)
    return fail(Reason::SIGNER_NOT_AUTHORISED, "",
                concat({"this event must be signed by a participant's root key or one of its offices, not by ",
                        describe_signer(signer)}));
  return {};
}

// Checks that the accused key is a node key of the named participant. A revoked key is accepted too: it may have signed
// conflicting messages before its revocation, or its node may still be running.
Result<void> check_accused(const Context& context, const v1::EvidencePair& pair) {
  const auto accused = context.transaction.load<v1::KeyRecord>(signing_key_key(pair.node_key()));
  if (!accused || accused->kind() != v1::KEY_KIND_NODE)
    return fail(Reason::UNKNOWN_KEY, "pair.node_key", "this key was never a node key on this network",
                "Check that the evidence comes from this network.");
  if (accused->party() != pair.participant())
    return fail(Reason::WRONG_PARTY, "pair.participant", concat({"the accused node key belongs to ", accused->party()}),
                "Name that participant in the evidence.");
  return {};
}

}  // namespace

Result<void> apply(Context& context, const v1::EvidenceReport& event) {
  const v1::EvidencePair& pair = event.pair();
  TRY(check_reporter(context));
  TRY(check_accused(context, pair));
  std::string key = evidence_key(pair.node_key());
  if (const auto known = context.transaction.load<v1::EvidenceRecord>(key))
    return fail(Reason::KNOWN_EVIDENCE, "pair.node_key",
                concat({known->reported_by(), " has already reported evidence against this node key"}));
  const std::optional<Digest> chain_id = Digest::from_bytes(context.chain_id);
  KIMBERLITE_ASSERT(chain_id, "an opened envelope has a valid chain id");
  if (Result<void> proven = check_evidence_signatures(pair, *chain_id, context.network.network_name()); !proven)
    return fail(proven.error().reason, "pair." + proven.error().field, std::move(proven.error().message));

  v1::EvidenceRecord record;
  record.set_participant(pair.participant());
  record.set_node_key(pair.node_key());
  record.set_epoch(pair.first().epoch());
  record.set_view(pair.first().view());
  record.set_log_size(pair.first_checkpoint().size());
  record.set_reported_by(context.signer.party());
  record.set_at_ms(context.now.value);
  record.set_envelope_id(std::string(context.envelope_id.view()));
  context.transaction.store(std::move(key), record);
  return {};
}

}  // namespace kimberlite::ledger
