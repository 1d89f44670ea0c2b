#include "node/ledger/corrections/restatement.h"

#include "node/ledger/certificate/record.h"
#include "node/ledger/lookups/origin_set.h"

namespace kimberlite::ledger {

v1::CorrectCertificate restatement_of(const v1::CertificateRecord& certificate) {
  v1::CorrectCertificate event;
  event.set_revision(revision_of(certificate) + 1);
  event.set_number(certificate.number());
  event.set_corrections(certificate.corrections());
  event.set_importer(certificate.importer());
  event.set_weight_centicarats(certificate.weight_centicarats());
  event.set_value_cents(certificate.value_cents());
  event.set_parcels(certificate.parcels());
  event.set_zone(certificate.zone());
  event.set_issue_day(certificate.issue_day());
  event.set_expiry_day(certificate.expiry_day());
  event.set_ship_day(certificate.ship_day());
  event.set_exporter_trader(certificate.exporter_trader());
  event.set_importer_trader(certificate.importer_trader());
  event.set_private_digest(certificate.private_digest());
  event.set_scan_digest(certificate.scan_digest());
  *event.mutable_hs_lines() = certificate.hs_lines();
  *event.mutable_sources() = certificate.sources();
  event.set_allocated(certificate.allocated());
  event.set_mined_centicarats(certificate.mined_centicarats());
  event.set_mined_origin(certificate.mined_origin());
  *event.mutable_seals() = certificate.seals();
  const OriginSet origins = origins_of(certificate);
  event.mutable_origins()->Assign(origins.known.begin(), origins.known.end());
  event.set_unknown_origin(origins.has_unknown);
  return event;
}

}  // namespace kimberlite::ledger
