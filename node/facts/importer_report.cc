#include "node/facts/importer_report.h"

#include "node/ledger/certificate/duplicates.h"
#include "node/ledger/certificate/receipt.h"
#include "proto/base/civil_time.h"
#include "proto/base/types.h"

namespace kimberlite::facts {
namespace {

/// Returns the weight and parcels of the deliveries since the trader's report, to which the trader cannot add them.
v1::Delivery delivered_since_report(const v1::CertificateRecord& certificate) {
  v1::Delivery sum;
  for (const v1::Delivery& delivery : certificate.deliveries()) {
    if (delivery.receipt_day() < day_of(TimeMs{certificate.acknowledgement().at_ms()})) continue;
    sum.set_weight_centicarats(sum.weight_centicarats() + delivery.weight_centicarats());
    sum.set_parcels(sum.parcels() + delivery.parcels());
  }
  return sum;
}

}  // namespace

bool has_standing_report(const v1::CertificateRecord& certificate) {
  return certificate.has_acknowledgement() && ledger::is_in_use(certificate) &&
         certificate.state() != v1::CERTIFICATE_STATE_REPLACED;
}

bool has_checked_receipt(const v1::CertificateRecord& certificate) {
  return ledger::is_confirmed(certificate) && !certificate.unchecked();
}

ReportFindings judge_report(const v1::CertificateRecord& certificate,
                            const std::function<ledger::WeightTolerance()>& tolerance) {
  const v1::Acknowledgement& report = certificate.acknowledgement();
  const auto differs_from = [&](std::int64_t weight) {
    return report.weight_centicarats() != weight && tolerance().differs(report.weight_centicarats(), weight);
  };
  const std::int64_t declared = certificate.weight_centicarats();
  const std::int64_t received = certificate.received_centicarats();
  const bool is_checked = has_checked_receipt(certificate);
  const v1::Delivery later = delivered_since_report(certificate);
  const bool is_partial = later.weight_centicarats() > 0 &&
                          (is_checked || certificate.state() == v1::CERTIFICATE_STATE_CONFIRMED) &&
                          !differs_from(received - later.weight_centicarats());
  const bool explains_parcels = is_partial && report.parcels() < certificate.parcels() &&
                                report.parcels() + later.parcels() == certificate.received_parcels();
  return {.seals = doubts_seals(report),
          // Rules version 1 accepts an acknowledgement that states no parcels.
          .parcels = report.parcels() != 0 && report.parcels() != certificate.parcels() && !explains_parcels,
          .declared = !is_partial && differs_from(declared),
          .confirmed = !is_partial && is_checked && received != declared && differs_from(received),
          .later_centicarats = is_partial ? later.weight_centicarats() : 0};
}

}  // namespace kimberlite::facts
