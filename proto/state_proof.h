// Verifies a proof file (kimberlite.v1.StateProof): the links from a value to the participants' signatures.
// Thread-safe.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "proto/base/error.h"
#include "proto/checkpoint.h"
#include "proto/epoch_chain.h"
#include "proto/genesis.h"

namespace kimberlite {

/// What a proof file proves once it holds.
struct ProvenState {
  std::string key;
  std::optional<std::string> value;  ///< nullopt: proven absent
  Height height;
  TimeMs block_time_ms;
  VerifiedCheckpoint checkpoint;
  Epoch epoch;                       ///< in which the checkpoint was signed
  ValidatorSet validators;           ///< of that epoch: the checkpoint's signers are indices into it
  std::vector<Recovery> recoveries;  ///< the disaster recoveries on the way from genesis to that epoch
};

/// Reads the file (strict protobuf) and checks all links. The epochs lead from the genesis document's validators to
/// those of the checkpoint, of whom at least f+1 must have signed. The checkpoint may carry signatures of these
/// validators only, each once, so that every byte of the file is accounted for.
/// Errors name the link in `field` ("epochs", "checkpoint", "inclusion", "record", "map") and give both values:
/// PROOF_TRUNCATED, PROOF_INVALID, NOTE_MALFORMED, NOT_ENOUGH_SIGNATURES, WRONG_NETWORK, MALFORMED, UNKNOWN_FIELD, or
/// as walk_epochs.
Result<ProvenState> verify_state_proof(std::string_view file, const GenesisDocument& genesis);

}  // namespace kimberlite
