// Finds what others have attached to a certificate without changing its record: notes, and experts' comparisons of its
// stones. Those of its predecessors count too: the lost certificates that it replaces, and its importer's earlier
// records of the same paper. Not thread-safe, like the context.
#pragma once

#include "kimberlite/v1/state.pb.h"
#include "node/facts/concerns/finding.h"
#include "node/ledger/context.h"
#include "proto/state/state_reader.h"

namespace kimberlite::facts {

/// Appends one concern for each note. Throws RecordUnavailable.
void find_attached_notes(const StateReader& state, const v1::CertificateRecord& certificate, Findings& findings);

/// Appends one concern for each comparison that casts doubt on the declared origins. Throws RecordUnavailable.
void find_comparisons(const ledger::Context& context, const StateLister& lister,
                      const v1::CertificateRecord& certificate, Findings& findings);

}  // namespace kimberlite::facts
