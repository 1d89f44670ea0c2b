// Draws carats from production and purchase notes, and credits them back. Weights are in hundredths of a carat.
// Thread-safe: no state.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "kimberlite/v1/controls.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "node/ledger/context.h"
#include "node/ledger/transaction.h"
#include "proto/base/error.h"

namespace kimberlite::ledger {

using NoteDraws = google::protobuf::RepeatedPtrField<v1::NoteDraw>;

/// The `kind` of a purchase note.
inline constexpr std::string_view kPurchase = "purchase";

/// Returns false if a correction has cancelled the note's licence, or given it a kind or a last day that would not have
/// allowed the note. A production note needs the licence on its day of mining, and a purchase on its day of entry.
bool licence_covers(const v1::LicenceRecord& licence, const v1::TradeNoteRecord& note);

/// Deducts the listed carats from each note in `sources`, and returns their total. Fails with BAD_AMOUNT, NOT_FOUND,
/// WRONG_PARTY, WRONG_STATE (a buyer has not signed, or a licence does not cover its note) or SOURCE_OVERDRAWN.
/// The caller checks the closed areas.
Result<std::int64_t> draw_notes(Context& context, const NoteDraws& sources);
/// Credits `weight` back to a note. REQUIRES: it was drawn from that note.
void return_to_note(Context& context, const std::string& id, std::int64_t weight);
/// Returns the export note of the certificate's goods. For a replacement, the note is stored under the number of the
/// original certificate. Reads only the records that an evidence file has.
std::optional<v1::ExportNoteRecord> find_export_note(const Transaction& records,
                                                     const v1::CertificateRecord& certificate);

}  // namespace kimberlite::ledger
