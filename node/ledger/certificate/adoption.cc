#include "node/ledger/certificate/adoption.h"

#include <string>
#include <string_view>
#include <vector>

#include "node/ledger/certificate/steps.h"
#include "node/ledger/certificate/trade_restrictions.h"
#include "node/ledger/concat.h"
#include "proto/base/civil_time.h"
#include "proto/base/decimal.h"

namespace kimberlite::ledger {
namespace {

Result<void> require_recorded_figures(const v1::CertificateRecord& certificate, const v1::ReceiptConfirm& event) {
  const auto refuse = [&](const char* field, std::string_view recorded) {
    return fail(Reason::ALREADY_CONFIRMED, field,
                concat({"the exporter recorded this receipt with ", recorded, ", which your confirmation must repeat"}),
                concat({"If that is wrong, ask ", certificate.exporter(), " to change the receipt first"}) +
                    by_correction("correct.receipt") + ".");
  };
  if (event.weight_centicarats() != certificate.received_centicarats())
    return refuse("weight_centicarats", format_hundredths(certificate.received_centicarats()) + " ct");
  if (event.value_cents() != certificate.received_value_cents())
    return refuse("value_cents", "US$ " + format_hundredths(certificate.received_value_cents()));
  if (event.parcels() != certificate.received_parcels())
    return refuse("parcels", "a parcel count of " + std::to_string(certificate.received_parcels()));
  if (event.receipt_day() != 0 && event.receipt_day() != certificate.receipt_day())
    return refuse("receipt_day", "the date " + format_date(certificate.receipt_day()));
  if (event.has_encrypted_value())
    return fail(Reason::ALREADY_CONFIRMED, "encrypted_value",
                "the value that the exporter recorded with this receipt stays", "Omit the value.");
  return {};
}

}  // namespace

bool is_adoptable(const Context& context, const v1::CertificateRecord& certificate) {
  if (!context.has(RulesFeature::kCorrections) || certificate.receipt_vouched_by() != v1::VOUCHER_EXPORTER_ONLY)
    return false;
  // Without a limit, one office key could turn years of imports, long since sold or polished, into stock.
  const auto importer = context.transaction.find<v1::ParticipantRecord>(certificate.importer());
  return importer && !importer->unconnected() && importer->connected_ms() != 0 &&
         certificate.received_ms() > importer->disconnected_ms() &&
         day_of(TimeMs{importer->connected_ms()}) - certificate.receipt_day() <=
             context.network.parameters().validity_days();
}

bool is_adopted(const v1::CertificateRecord& certificate) {
  const std::vector<CertificateStep> steps = steps_of(certificate);
  return steps.size() >= 2 && steps.back().entry.event() == "receipt.confirm" &&
         steps[steps.size() - 2].entry.event() == "receipt.record";
}

Result<void> adopt_receipt(const Context& context, v1::CertificateRecord& certificate,
                           const v1::ReceiptConfirm& event) {
  if (!is_adoptable(context, certificate))
    return fail(
        Reason::ALREADY_CONFIRMED, "number",
        concat({"the exporter has already recorded this receipt, and its date is not within the ",
                std::to_string(context.network.parameters().validity_days()), " days before ", certificate.importer(),
                " connected"}),
        "If you still have the goods and your opening stock lacks them, a motion can add them (event stock.add).");
  if (event.cause().empty())
    return fail(Reason::ALREADY_CONFIRMED, "cause",
                "the exporter has already recorded this receipt, so it needs no confirmation",
                "If you still have the goods and your opening stock lacks them, say why in the field \"cause\" to add "
                "them to your stock.");
  TRY(require_recorded_figures(certificate, event));
  TRY(pass_bans(context, certificate, event.ban_exception()));
  Context at_receipt = context;
  at_receipt.now = TimeMs{certificate.received_ms()};
  note_measures(at_receipt, certificate);
  certificate.set_receipt_vouched_by(v1::VOUCHER_IMPORTER);
  certificate.set_receiving_body(event.body());
  return {};
}

}  // namespace kimberlite::ledger
