// Tracks where the carats of a re-export come from. A re-export draws (deducts) carats from its sources. A source is a
// confirmed import, or an opening lot: stock that a participant held when it joined. The total drawn from a source
// never exceeds its weight. Thread-safe: no state.
#pragma once

#include <cstdint>
#include <string_view>

#include "node/ledger/context.h"
#include "node/ledger/lookups/origin_set.h"
#include "proto/base/error.h"

namespace kimberlite::v1 {
class CertificateIssue;
class CertificateRecord;
class Source;
}  // namespace kimberlite::v1

namespace kimberlite::ledger {

/// Returns how much of an import's remaining weight, in hundredths of a carat, cannot be drawn until its exporter
/// attests a correction. This does not include the effect of a contest.
std::int64_t frozen_centicarats(const v1::CertificateRecord& import);

/// Deducts carats from one source, and adds its origins to `origins`. Rejects an embargoed source, because its stones
/// could otherwise be exported in a parcel of mixed origin. Fails like a source in draw_sources().
Result<void> draw_source(Context& context, const v1::Source& source, OriginSet& origins);
/// Credits `weight`, in hundredths of a carat, back to a source. REQUIRES: it was drawn from that source.
void return_draw(Context& context, std::string_view number, std::int64_t weight);

/// Draws carats from each source of a re-export, in list order. A source that is listed twice is drawn twice. Returns
/// the union of the sources' origins.
///
/// Each source can fail with TOO_COSTLY (the envelope's work limit), SOURCE_UNKNOWN, SOURCE_NOT_CONFIRMED,
/// SOURCE_NOT_HELD, SOURCE_OVERDRAWN, SOURCE_FROZEN or ORIGIN_EMBARGOED. Fails with SOURCES_NOT_EQUAL if the total
/// differs from the certificate's weight.
Result<OriginSet> draw_sources(Context& context, const v1::CertificateIssue& event);

/// Credits the carats of a re-export back to the sources that they were drawn from. The envelope's work limit is not
/// checked here: source records only grow, so TOO_COSTLY could make a certificate impossible to void. REQUIRES: the
/// carats have not been credited back before.
void return_draws(Context& context, const v1::CertificateRecord& certificate);

}  // namespace kimberlite::ledger
