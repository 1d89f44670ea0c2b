// The event handler by which an exporting office records an import confirmation that came back on paper.
#include <cstdint>

#include "node/ledger/certificate/dates.h"
#include "node/ledger/certificate/receipt.h"
#include "node/ledger/certificate/record.h"
#include "node/ledger/certificate/ship.h"
#include "node/ledger/concat.h"
#include "node/ledger/lookups/participants.h"
#include "node/ledger/recording/events.h"
#include "node/ledger/values/encrypted_values.h"
#include "proto/base/civil_time.h"

namespace kimberlite::ledger {
namespace {

/// Paper can take any time to come back, so an old date needs no stated cause.
Result<void> check_printed_receipt_day(const Context& context, const v1::CertificateRecord& certificate,
                                       std::int32_t day) {
  const std::int32_t slack = context.network.parameters().issue_date_slack_days();
  // A replacement is issued after its goods have left, so the date of shipment is the bound.
  const std::int32_t shipped = day_of_shipment(certificate);
  if (day >= shipped - slack && day <= today(context) + slack) return {};
  return fail(Reason::BAD_DATES, "receipt_day",
              concat({"the date of receipt must be between the shipment (", format_date(shipped),
                      ") and the ledger's date (", format_date(today(context)), "), but is ", format_date(day)}),
              "Check the date on the import confirmation.");
}

}  // namespace

Result<void> apply(Context& context, const v1::ReceiptRecordPrinted& event) {
  TRY_ASSIGN(v1::CertificateRecord certificate, load_as_exporter(context, event.number()));
  if (!is_unconnected(context, certificate.importer()))
    return fail(
        Reason::ALREADY_CONNECTED, "number",
        concat({"the importer, ", certificate.importer(), ", uses this ledger, so only it can confirm the receipt"}),
        "Ask its importing office.");
  TRY(require_state(context, certificate));
  TRY(check_printed_receipt_day(context, certificate, event.receipt_day()));
  const ReceivedFigures figures{event.weight_centicarats(), event.value_cents(), event.parcels(), event.receipt_day(),
                                &event.encrypted_value()};
  TRY(require_valid_figures(context, figures));
  TRY(check_received_value(context, certificate, event.encrypted_value()));
  TRY(require_no_excess(context, certificate, figures.weight_centicarats));

  confirm_with(context, certificate, figures, context.signer.holder());
  certificate.set_receipt_vouched_by(v1::VOUCHER_EXPORTER_ONLY);
  certificate.set_receipt_digest(event.scan_digest());
  store_certificate(context, certificate, "", certificate.importer());
  return {};
}

}  // namespace kimberlite::ledger
