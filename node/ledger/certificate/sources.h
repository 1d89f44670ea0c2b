// Tracks where the carats of a re-export or a write-off come from. Both draw (deduct) carats from their sources. A
// source is a confirmed import, or a lot that its holder declared. The total taken from a source never exceeds its
// weight. Thread-safe: no state.
#pragma once

#include <cstdint>
#include <string_view>

#include "kimberlite/v1/state.pb.h"
#include "node/ledger/context.h"
#include "node/ledger/lookups/origin_set.h"
#include "proto/base/error.h"

namespace kimberlite::ledger {

using Sources = google::protobuf::RepeatedPtrField<v1::Source>;

/// A source keeps a separate total for each use. A write-off can also take embargoed and frozen carats.
enum class StockUse : std::uint8_t { kReexport, kWriteOff };
/// For a re-export of the past, the caller checks the embargoes of the certificate's own dates instead of today's.
enum class EmbargoCheck : std::uint8_t { kToday, kByCaller };

/// Returns how much of an import's remaining weight, in hundredths of a carat, cannot be drawn until its exporter
/// attests a correction. This does not include the effect of a contest.
std::int64_t frozen_centicarats(const v1::CertificateRecord& import);

/// Deducts carats from one source, and adds its origins to `origins`. Rejects an embargoed source, because its stones
/// could otherwise be exported in a parcel of mixed origin. Fails like a source in draw_sources().
Result<void> draw_source(Context& context, const v1::Source& source, OriginSet& origins, StockUse use,
                         EmbargoCheck check);
/// Credits `weight`, in hundredths of a carat, back to a source. REQUIRES: it was drawn from that source.
void return_draw(Context& context, std::string_view number, std::int64_t weight, StockUse use = StockUse::kReexport);

/// Draws carats from each source, in list order. A source that is listed twice is drawn twice. Returns
/// the union of the sources' origins.
///
/// Each source can fail with TOO_COSTLY (the envelope's work limit), SOURCE_UNKNOWN, SOURCE_NOT_CONFIRMED,
/// SOURCE_NOT_HELD, SOURCE_OVERDRAWN, SOURCE_FROZEN or ORIGIN_EMBARGOED. Fails with SOURCES_NOT_EQUAL if the total
/// differs from `weight`, in hundredths of a carat.
Result<OriginSet> draw_sources(Context& context, const Sources& sources, std::int64_t weight, StockUse use,
                               EmbargoCheck check = EmbargoCheck::kToday);

/// Credits the carats of a re-export back to the sources that they were drawn from. The envelope's work limit is not
/// checked here: source records only grow, so TOO_COSTLY could make a certificate impossible to void. REQUIRES: the
/// carats have not been credited back before.
void return_draws(Context& context, const v1::CertificateRecord& certificate);

}  // namespace kimberlite::ledger
