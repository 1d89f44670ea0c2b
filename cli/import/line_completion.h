// Completes import lines with data from the genesis document. Thread-safe: pure.
#pragma once

#include <filesystem>
#include <string>

#include "cli/import/import_file.h"
#include "proto/genesis/genesis.h"
#include "proto/text/countries.h"

namespace kimberlite::cli {

/// Returns the names of the genesis document's participants, by code.
ParticipantNames participant_names(const GenesisDocument& genesis);

/// Fills in the missing actor of each line that an exporting office signs. The actor is the participant that owns the
/// certificate number's prefix. Other lines get the only party that has keys in `home`, if there is one. Does nothing
/// if `default_actor` is set.
void complete_lines(ImportFile& file, const GenesisDocument& genesis, const std::string& default_actor,
                    const std::filesystem::path& home);

}  // namespace kimberlite::cli
