// Checks whether membership, measures and import bans still allow a certificate's goods to be traded. Thread-safe: no
// state.
#pragma once

#include <optional>
#include <string>

#include "kimberlite/v1/state.pb.h"
#include "node/ledger/context.h"
#include "node/ledger/lookups/origin_set.h"
#include "proto/base/error.h"

namespace kimberlite::ledger {

/// Fails with ORIGIN_EMBARGOED in `field` if an embargo covers one of the origins.
Result<void> require_no_embargo(const Context& context, const OriginSet& origins, std::string_view field);

/// Returns the stored sentence for what require_may_trade() or require_no_ban() finds, or nullopt if both pass.
/// REQUIRES: the certificate was recorded from paper, so that it states no zone of mining.
std::optional<std::string> restriction_on_recorded(const Context& context, const v1::CertificateRecord& record);

/// Checks that the goods may be shipped now. Since issue, either party may have left the scheme, or a measure may have
/// been imposed on the exporter, the importer or the origin. Goods that are already shipped may still be received.
/// Fails with NOT_A_PARTICIPANT, EXPORTER_EMBARGOED, IMPORTER_NOT_PARTICIPANT, IMPORTER_EMBARGOED, ORIGIN_EMBARGOED or
/// ZONE_NOT_ALLOWED.
Result<void> require_may_trade(const Context& context, const v1::CertificateRecord& certificate);

/// Records on the certificate which measures apply to its exporter or origin when the goods arrive. This only flags the
/// goods for inspection: a shipment that left before a measure began is not refused.
void note_measures(const Context& context, v1::CertificateRecord& certificate);

/// Fails with IMPORTER_RULE if the importer bans the goods. See find_import_ban().
Result<void> require_no_ban(const Context& context, const v1::CertificateRecord& certificate,
                            std::optional<TimeMs> begun_after = {});
/// Like require_no_ban(), but accepts the goods for the reason `exception` if every ban on them allows that, and notes
/// this in the certificate. Fails with FIELD_OUT_OF_RANGE if there is a reason but no ban.
Result<void> pass_bans(const Context& context, v1::CertificateRecord& certificate, const std::string& exception);

}  // namespace kimberlite::ledger
