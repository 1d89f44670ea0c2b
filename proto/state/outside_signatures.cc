#include "proto/state/outside_signatures.h"

#include <cstddef>
#include <span>
#include <utility>

#include "kimberlite/v1/custody.pb.h"
#include "kimberlite/v1/genesis.pb.h"
#include "kimberlite/v1/proof.pb.h"
#include "proto/log/checkpoint.h"
#include "proto/log/cosignatures.h"
#include "proto/messages/strict.h"
#include "proto/validators/epoch_chain.h"

namespace kimberlite {
namespace {

/// No list in a valid file may be longer than that of the epoch links.
constexpr StrictLimits kFetchedFileLimits{.text_bytes_max = kNoteBytesMax, .repeated_max = kEpochLinksMax};

/// Returns true if it removed a signature.
bool remove_outside_signatures(v1::StateProof& proof, const GenesisDocument& genesis) {
  const auto note = parse_note(proof.checkpoint());
  const auto epochs = verify_epoch_chain(
      genesis,
      std::span<const v1::EpochLink* const>(proof.epochs().data(), static_cast<std::size_t>(proof.epochs_size())));
  if (!note || !epochs) return false;
  const ValidatorSet& validators = epochs->sets.back();
  const auto verified =
      verify_checkpoint(proof.checkpoint(), genesis.genesis->network_name(), validators, validators.weak_quorum_size());
  if (!verified || verified->signers.size() == note->signatures.size()) return false;
  proof.set_checkpoint(format_note({note->text, validator_lines(*note, validators).as_log}));
  return true;
}

}  // namespace

std::string proof_without_outside_signatures(std::string bytes, const GenesisDocument& genesis) {
  v1::StateProof proof;
  if (!parse_strict(bytes, proof, kFetchedFileLimits) || !remove_outside_signatures(proof, genesis)) return bytes;
  return serialize_canonical(proof);
}

std::string evidence_without_outside_signatures(std::string bytes) {
  v1::CustodyEvidence evidence;
  if (!parse_strict(bytes, evidence, kFetchedFileLimits)) return bytes;
  const auto genesis = parse_genesis(evidence.genesis());
  if (!genesis || !remove_outside_signatures(*evidence.mutable_certificate(), *genesis)) return bytes;
  return serialize_canonical(evidence);
}

}  // namespace kimberlite
