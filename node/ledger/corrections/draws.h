// Moves the draws of a corrected certificate or note. Only the differences move, so that a source that is frozen or
// embargoed today does not prevent a correction that takes no more from it. Weights are in hundredths of a carat.
// Thread-safe: no state.
#pragma once

#include <cstdint>

#include "kimberlite/v1/state.pb.h"
#include "node/ledger/context.h"
#include "node/ledger/controls/notes.h"
#include "node/ledger/lookups/origin_set.h"
#include "proto/base/error.h"

namespace kimberlite::ledger {

/// Returns true unless the certificate is voided, expired, returned or replaced, and so holds no carats of its sources.
bool holds_its_sources(const v1::CertificateRecord& certificate);

/// Changes the draws on the sources from those of `before` to those of `after`, and returns true if it takes more from
/// any. The caller must then check the embargoes. Fails like draw_sources(), or with CORRECTION_NOT_ALLOWED if an added
/// source descends from the certificate.
Result<bool> redraw_sources(Context& context, const v1::CertificateRecord& before, const v1::CertificateRecord& after);
/// Returns the origins that the certificate's sources have now. Fails with TOO_COSTLY. REQUIRES: they exist.
Result<OriginSet> current_source_origins(const Context& context, const v1::CertificateRecord& certificate);

/// Fails with CORRECTION_NOT_ALLOWED if one of `sources` descends from the purchase, or with TOO_COSTLY.
Result<void> require_no_cycle(const Context& context, const v1::TradeNoteRecord& purchase, const NoteDraws& sources);
/// Changes the draws on notes from `before` to `after`, which must add up to `weight`, and returns true if it takes
/// more from any. Fails like draw_notes() or require_from_open_areas(), or with SOURCES_NOT_EQUAL. A record can
/// admit a source in a closed area, unless it `adds_carats`.
Result<bool> redraw_notes(Context& context, const NoteDraws& before, const NoteDraws& after, std::int64_t weight,
                          bool adds_carats);

}  // namespace kimberlite::ledger
