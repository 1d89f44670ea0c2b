// Verifies the finalization that a full backup keeps for its newest block (v1::NewestFinalization). Thread-safe: pure.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "proto/base/error.h"
#include "proto/crypto/digest.h"
#include "proto/genesis/genesis.h"
#include "proto/validators/epoch_chain.h"

namespace kimberlite {

/// The file's name in a copy of the log. Mirrors and earlier releases' backups lack it.
inline constexpr std::string_view kFinalizationFile = "finalization";

struct NewestFinalization {
  std::string certificate;  ///< the serialised v1::QuorumCertificate
  Digest block;             ///< the block that it finalizes
  /// The entries after the copy's checkpoint. The last one is the record of `block`. The others are not verified yet.
  std::vector<std::string> leaves;
};

/// Fails with PROOF_INVALID, or with the errors of parse_strict and check_quorum.
Result<NewestFinalization> verify_newest_finalization(std::string_view bytes, const GenesisDocument& genesis,
                                                      const EpochSets& epochs);

}  // namespace kimberlite
