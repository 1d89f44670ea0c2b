#include "cli/commands/evidence_proof.h"

#include <algorithm>
#include <string>

#include "kimberlite/v1/consensus.pb.h"
#include "kimberlite/v1/genesis.pb.h"
#include "proto/validators/evidence.h"

namespace kimberlite::cli {

namespace {

std::unexpected<Error> invalid(std::string_view field, const std::string& cause) {
  return fail(Reason::PROOF_INVALID, field, cause);
}

bool is_validator_key(const ValidatorSet& set, const PublicKey& key, const std::string& participant) {
  const auto place = set.index_of(key);
  return place && set[*place].participant == participant;
}

Result<void> check_holder(const v1::EvidencePair& pair, const EpochSets& epochs) {
  const auto key = PublicKey::from_bytes(pair.node_key());
  if (pair.has_first_checkpoint()) {  // A checkpoint does not name its epoch.
    if (!key || std::ranges::none_of(epochs.sets, [&](const ValidatorSet& set) {
          return is_validator_key(set, *key, pair.participant());
        }))
      return invalid("node_key",
                     "the key is not the validator key of " + pair.participant() + " in any verified epoch");
    return {};
  }
  const std::string epoch = std::to_string(pair.first().epoch());
  const ValidatorSet* set = epochs.for_epoch(Epoch{pair.first().epoch()});
  if (set == nullptr) return invalid("epoch", "no node provided a proof of the validators of epoch " + epoch);
  if (!key || !is_validator_key(*set, *key, pair.participant()))
    return invalid("node_key", "the key is not the validator key of " + pair.participant() + " in epoch " + epoch);
  return {};
}

}  // namespace

Result<void> check_evidence(const v1::EvidencePair& pair, const EpochSets& epochs, const GenesisDocument& genesis) {
  TRY(check_holder(pair, epochs));
  return check_evidence_signatures(pair, genesis.chain_id, genesis.genesis->network_name());
}

}  // namespace kimberlite::cli
