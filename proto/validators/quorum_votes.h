// Verifies the signatures on a quorum certificate, for the epoch chain and disaster recovery. Nodes verify certificates
// from their peers with consensus/messages.h instead. Thread-safe: pure.
#pragma once

#include <string_view>
#include <vector>

#include "proto/base/error.h"
#include "proto/crypto/digest.h"
#include "proto/crypto/ed25519.h"
#include "proto/validators/validator_set.h"

namespace kimberlite {

namespace v1 {
class QuorumCertificate;
}

/// Checks that a quorum of `voters` signed the certificate's epoch, view and block under `tag`. Signers must be
/// distinct and in ascending order. `keys[i]` is the signing key of validator i. Fails with MALFORMED,
/// NOT_ENOUGH_SIGNATURES, FIELD_OUT_OF_RANGE or BAD_SIGNATURE, and the field's path.
Result<void> check_quorum(const Digest& chain_id, const v1::QuorumCertificate& certificate, std::string_view tag,
                          const ValidatorSet& voters, const std::vector<PublicKey>& keys);

/// Returns the validators' node keys, in the order that check_quorum expects.
std::vector<PublicKey> node_keys(const ValidatorSet& voters);

}  // namespace kimberlite
