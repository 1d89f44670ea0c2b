// Assesses licences and notes, and compares a certificate with its mines. Not thread-safe, like the context.
#pragma once

#include <vector>

#include "kimberlite/v1/controls.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "node/facts/concerns/finding.h"
#include "node/ledger/context.h"
#include "node/ledger/controls/mines.h"

namespace kimberlite::facts {

/// Appends a concern if the licence is revoked, and one if it is cancelled.
void find_in_licence(const v1::LicenceRecord& licence, Findings& findings);

/// Appends a concern, and returns true, if a correction of its licence has left the note uncovered.
bool find_uncovered_note(const ledger::Transaction& records, const v1::TradeNoteRecord& note, Findings& findings);

/// Returns the draws of the export note that covers the certificate's goods, if any.
ledger::NoteDraws noted_draws(const ledger::Transaction& records, const v1::CertificateRecord& certificate);

/// Appends a concern if the goods left while their zone, or the area of one of the mines, was closed.
void find_shipment_in_closure(const ledger::Context& context, const v1::CertificateRecord& certificate,
                              const std::vector<ledger::MinedGoods>& mines, Findings& findings);

/// Appends a concern for each of these that the mines contradict: the certificate's zone, its date of shipment, and its
/// exporter's closures. Skips those that the certificate does not state.
void find_contradictions(const ledger::Context& context, const v1::CertificateRecord& certificate,
                         const std::vector<ledger::MinedGoods>& mines, Findings& findings);

/// Appends a concern if the certificate draws on its exporter's own production, which a motion added to the stock,
/// while a closure or measure limits that production. For shipped goods, the time of the shipment counts.
void find_production_as_stock(const ledger::Context& context, const v1::CertificateRecord& certificate,
                              Findings& findings);

}  // namespace kimberlite::facts
