// Verifies evidence of equivocation: two signatures by one node key that an honest node never makes together. They are
// either conflicting votes in one view, or checkpoints with the same size and different roots. Nodes store such pairs,
// the ledger records them, and anyone can verify them. Thread-safe: pure.
#pragma once

#include <string_view>

#include "proto/base/error.h"
#include "proto/crypto/digest.h"

namespace kimberlite {
namespace v1 {
class EvidencePair;
}

/// Checks that the pair's key signed both messages, and that they conflict. Votes must be signed for `chain_id`, and
/// checkpoints for `origin`, the network's name. Fails with PROOF_INVALID and the invalid field. It does not check who
/// owns the key. It costs at most two Ed25519 verifications.
Result<void> check_evidence_signatures(const v1::EvidencePair& pair, const Digest& chain_id, std::string_view origin);

}  // namespace kimberlite
