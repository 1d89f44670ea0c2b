// Finds the concerns that corrections cause. Thread-safe if the state reader is. The functions that read `state` may
// throw RecordUnavailable, after they have appended what the record itself shows.
#pragma once

#include <string>

#include "kimberlite/v1/state.pb.h"
#include "node/facts/concerns/finding.h"
#include "node/ledger/lookups/origin_set.h"
#include "proto/base/types.h"
#include "proto/state/state_reader.h"

namespace kimberlite::facts {

/// Appends the concerns about the certificate's applied corrections. Also throws if it has more than
/// kAppliedCorrectionsMax of them.
void find_applied_corrections(const StateReader& state, const v1::CertificateRecord& certificate, Findings& findings);

/// Appends the steps that were undone on the lost certificates that this one replaces. Throws RecordUnavailable.
void find_steps_undone_before_loss(const StateReader& state, const v1::CertificateRecord& certificate,
                                   Findings& findings);

/// Appends a concern for each correction that can still be signed at the ledger time `now`.
void find_pending_corrections(const StateReader& state, TimeMs now, const v1::CertificateRecord& certificate,
                              Findings& findings);

/// Appends a concern about the latest correction of a licence or a note, unless `last_correction` is empty.
void find_mine_correction(const StateReader& state, const std::string& last_correction, Findings& findings);

/// Returns the origins that corrections have added to any goods after these were re-exported. A re-export can lack no
/// other origin of its sources, unless it was mixed before there were lists of origins.
ledger::OriginSet added_origins(const StateReader& state);

}  // namespace kimberlite::facts
