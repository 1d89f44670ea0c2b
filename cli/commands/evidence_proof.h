// Verifies evidence of equivocation: that the key belonged to the accused participant, and that it signed both
// conflicting votes or checkpoints. Thread-safe: pure.
#pragma once

#include "proto/base/error.h"
#include "proto/genesis/genesis.h"
#include "proto/validators/epoch_chain.h"

namespace kimberlite {
namespace v1 {
class EvidencePair;
}

namespace cli {

/// Verifies a pair that a node reported, trusting only the verified `epochs`. Fails with PROOF_INVALID if:
/// - the epoch of the votes is not among `epochs`;
/// - the key is not the participant's validator key in that epoch (for checkpoints, in any epoch);
/// - the votes do not conflict (see "Evidence" in consensus/README.md);
/// - the checkpoints do not have the same size and different roots; or
/// - a signature is invalid.
Result<void> check_evidence(const v1::EvidencePair& pair, const EpochSets& epochs, const GenesisDocument& genesis);

}  // namespace cli
}  // namespace kimberlite
