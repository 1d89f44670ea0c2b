// Compares a certificate with the mines to which its export note leads. Not thread-safe, like the context.
#pragma once

#include <vector>

#include "kimberlite/v1/state.pb.h"
#include "node/guidance/concerns/finding.h"
#include "node/ledger/context.h"
#include "node/ledger/controls/mines.h"

namespace kimberlite::guidance {

/// Returns the draws of the export note that covers the certificate's goods, if any. Unlike ledger::find_export_note(),
/// it reads only the records that an evidence file has.
ledger::NoteDraws noted_draws(const ledger::Transaction& records, v1::CertificateRecord certificate);

/// Appends a concern if the mines contradict the certificate's zone, and one if they contradict its date of shipment.
void find_contradictions(const ledger::Context& context, const v1::CertificateRecord& certificate,
                         const std::vector<ledger::MinedGoods>& mines, Findings& findings);

}  // namespace kimberlite::guidance
