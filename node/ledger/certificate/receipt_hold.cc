// Event handlers by which the importing office holds goods temporarily or refuses them.
#include <vector>

#include "kimberlite/v1/event.pb.h"
#include "node/ledger/certificate/events.h"
#include "node/ledger/certificate/receipt.h"
#include "node/ledger/certificate/record.h"
#include "node/ledger/certificate/steps.h"
#include "node/ledger/concat.h"
#include "node/ledger/lookups/amounts.h"
#include "node/ledger/lookups/leavers.h"

namespace kimberlite::ledger {
namespace {

/// Goods that are on hold can be held again only to state a measurement, and only once, so that holds cannot fill the
/// record.
Result<void> check_further_hold(const v1::CertificateRecord& certificate, const v1::ReceiptHold& event) {
  if (certificate.state() != v1::CERTIFICATE_STATE_HELD) return {};
  if (event.measured_centicarats() == 0 && event.counted_parcels() == 0 &&
      event.seal_condition() == v1::SEAL_CONDITION_UNSPECIFIED)
    return fail(Reason::WRONG_STATE, "number", "the goods are already on hold",
                "Hold them again only to state the weight, parcels or seals that you found.");
  const std::vector<CertificateStep> steps = steps_of(certificate);
  if (steps.empty() || !has_measurement(steps.back().entry)) return {};
  return fail(Reason::WRONG_STATE, "number", "the hold already states what the office found",
              "If that is wrong, undo the hold" + by_correction("correct.undo") + ", and enter it again.");
}

}  // namespace

Result<void> apply(Context& context, const v1::ReceiptHold& event) {
  TRY_ASSIGN(v1::CertificateRecord certificate, load_as_importer(context, event.number()));
  if (can_hold_unchecked(certificate)) {
    TRY(require_open_receipt(context, certificate));
    hold_unchecked(certificate);
  } else {
    if (is_confirmed(certificate))
      return fail(Reason::WRONG_STATE, "number",
                  concat({"the receipt was already confirmed by ",
                          certificate.unchecked() ? "the importing trader" : certificate.receiving_body()}),
                  "If a re-export or a write-off already uses these goods, they cannot be held. Otherwise, the "
                  "confirming office must first " +
                      (context.has(RulesFeature::kCorrections)
                           ? "undo its receipt" + by_correction("correct.undo") + "."
                           : "withdraw its receipt (event receipt.withdraw), before the deadline for withdrawals."));
    TRY(require_state(context, certificate));
    TRY(check_further_hold(certificate, event));
    certificate.set_state(v1::CERTIFICATE_STATE_HELD);
  }
  if (event.measured_centicarats() != 0) TRY(require_weight(event.measured_centicarats(), "measured_centicarats"));
  if (const Result<void> parcels = require_received_parcels(event.counted_parcels()); !parcels)
    return fail(parcels.error().reason, "counted_parcels", parcels.error().message);
  add_history_line(context, certificate, event.cause());
  v1::HistoryLine& line = *certificate.mutable_history()->rbegin();
  line.set_measured_centicarats(event.measured_centicarats());
  line.set_counted_parcels(event.counted_parcels());
  line.set_seal_condition(event.seal_condition());
  store_after_history_line(context, certificate);
  return {};
}

Result<void> apply(Context& context, const v1::ReceiptRefuse& event) {
  TRY_ASSIGN(v1::CertificateRecord certificate, load_as_importer(context, event.number()));
  TRY(require_state(context, certificate));
  certificate.set_state(v1::CERTIFICATE_STATE_REFUSED);
  store_certificate(context, certificate, event.cause());
  return {};
}

}  // namespace kimberlite::ledger
