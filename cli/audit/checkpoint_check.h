// The first step of an audit: verifies the checkpoint's format and signatures. Thread-safe.
#pragma once

#include <string_view>

#include "cli/audit/finding.h"
#include "proto/genesis/genesis.h"
#include "proto/log/checkpoint.h"
#include "proto/validators/epoch_chain.h"

#include <expected>

namespace kimberlite::cli {

/// Returns the verified checkpoint, or a finding. The checkpoint's log size determines its epoch, and at least f + 1
/// validators of that epoch must have signed it. Signatures of other keys, such as those of witnesses, are ignored.
std::expected<VerifiedCheckpoint, Finding> check_checkpoint(std::string_view note, const GenesisDocument& genesis,
                                                            const EpochSets& epochs);

}  // namespace kimberlite::cli
