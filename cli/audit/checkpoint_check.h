// The first step of an audit: verifies the checkpoint's format and signatures. Thread-safe if the source is.
#pragma once

#include <string_view>

#include "cli/audit/finding.h"
#include "cli/nodes/tile_source.h"
#include "proto/genesis/genesis.h"
#include "proto/log/checkpoint.h"
#include "proto/validators/epoch_chain.h"

#include <expected>

namespace kimberlite::cli {

/// Returns the verified checkpoint, or a finding. The checkpoint's log size determines its epoch, and at least f + 1
/// validators of that epoch must have signed it. Signatures of other keys, such as those of witnesses, are ignored.
std::expected<VerifiedCheckpoint, Finding> check_checkpoint(std::string_view note, const GenesisDocument& genesis,
                                                            const EpochSets& epochs);

/// Reads the source's kEpochsFile and returns the verified validator set of each epoch. A source without that file is
/// in its first epoch. Fails with the errors of verify_epoch_chain, or with UNAVAILABLE or STORE_IO if the file cannot
/// be read.
Result<EpochSets> read_epochs(TileSource& source, const GenesisDocument& genesis);

}  // namespace kimberlite::cli
