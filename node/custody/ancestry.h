// Reads everything that a certificate's goods came from, and divides the certificate's weight among it. Each record
// passes its share on to its sources, in proportion to the carats that it drew from each, and keeps what they do not
// cover. The time is linear in the number of records and draws, however many paths lead through them. Thread-safe,
// except for the source argument.
#pragma once

#include <string>
#include <vector>

#include "node/custody/record_source.h"
#include "node/custody/step.h"
#include "proto/base/error.h"

namespace kimberlite::custody {

/// The traced certificate, followed by its sources. Only the first step and those that bring goods are sure to have
/// origins.
using Ancestry = std::vector<Step>;

/// Reads the ancestry of the certificate `id`. Fails with the source's errors, or with impossible_chain().
Result<Ancestry> read_ancestry(RecordSource& source, const std::string& id, const ChainLimits& limits = {});

}  // namespace kimberlite::custody
