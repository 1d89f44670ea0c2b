// Reads everything that a certificate's goods came from, and divides the certificate's weight among it. Each record
// passes its share on to its sources, in proportion to the carats that it drew from each, and keeps what they do not
// cover. The time is linear in the number of records and draws, however many paths lead through them. Thread-safe,
// except for the source argument.
#pragma once

#include <string>
#include <unordered_set>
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

/// Returns the draws of a certificate's export note, which for a replacement is stored under an earlier number. Adds
/// the lost certificates on the way to `replaced`. Fails with the source's errors, or with impossible_chain() if
/// `replaced` already has one of them.
Result<NamedDraws> read_export_draws(RecordSource& source, const Goods& certificate,
                                     std::unordered_set<std::string>& replaced);

}  // namespace kimberlite::custody
