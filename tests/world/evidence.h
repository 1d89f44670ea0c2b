// Builds signed votes, signed checkpoints and pairs of them, for tests of equivocation evidence.
#pragma once

#include <cstdint>
#include <string>

#include "kimberlite/v1/consensus.pb.h"
#include "proto/crypto/digest.h"
#include "proto/crypto/ed25519.h"

namespace kimberlite::test {

/// Returns a signed vote in epoch 1, view 7. The block digest is 32 copies of `block`; a nullify vote has none.
v1::Vote signed_vote(const SecretKey& key, const Digest& chain_id, v1::VoteKind kind, char block);
/// Returns a signature on the checkpoint of a log of this size. The root is 32 copies of `root`.
v1::CheckpointSignature signed_checkpoint(const SecretKey& key, const std::string& origin, std::uint64_t size,
                                          char root);

/// Combines two signed messages into evidence against the participant and key.
v1::EvidencePair evidence_pair(const std::string& participant, const PublicKey& key, const v1::Vote& first,
                               const v1::Vote& second);
v1::EvidencePair evidence_pair(const std::string& participant, const PublicKey& key,
                               const v1::CheckpointSignature& first, const v1::CheckpointSignature& second);

}  // namespace kimberlite::test
