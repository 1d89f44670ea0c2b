#include "node/ledger/lookups/key_proofs.h"

#include <string>

#include "kimberlite/v1/roll.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "node/ledger/concat.h"
#include "proto/keys/key_claim.h"

namespace kimberlite::ledger {

Result<void> check_key_proofs(const Context& context, const google::protobuf::Message& event) {
  // An application does not wait for the proof. Its handler registers the key only if there is one.
  const bool needs_proofs =
      context.has(RulesFeature::kEveryKeyProvesPossession) && event.GetDescriptor() != v1::RollApply::descriptor();
  for (const NewKey& key : new_keys_in(event, context.chain_id, context.signer.party())) {
    if (key.proof.empty() && needs_proofs)
      return fail(
          Reason::MISSING_FIELD, std::string(key.field),
          concat({"the new key for ", key.description, " must prove that its holder agrees to the registration"}),
          "Give the key's file instead of its public key, or have its holder run `kimberlite keys prove` and add that "
          "proof. If you signed offline with --save, add --rules with the network's rules version.");
    if (!key.proof.empty() && !is_proven(key))
      return fail(Reason::PROOF_INVALID, std::string(key.field),
                  concat({"the proof of ownership is invalid, because it is not the new key's signature for ",
                          key.description}),
                  "Have the key's holder create the proof again, for this network, participant and holder name.");
  }
  return {};
}

}  // namespace kimberlite::ledger
