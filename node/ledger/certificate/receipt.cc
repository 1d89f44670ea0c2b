#include "node/ledger/certificate/receipt.h"

#include <algorithm>
#include <string>

#include "node/ledger/certificate/dates.h"
#include "node/ledger/certificate/record.h"
#include "node/ledger/concat.h"
#include "node/ledger/lookups/amounts.h"
#include "node/ledger/lookups/confidentiality.h"
#include "node/ledger/lookups/key_roles.h"
#include "node/ledger/lookups/leavers.h"
#include "node/ledger/lookups/tolerance.h"
#include "node/ledger/stock/balances.h"
#include "node/ledger/values/encrypted_values.h"
#include "proto/base/assert.h"
#include "proto/base/civil_time.h"
#include "proto/base/decimal.h"

namespace kimberlite::ledger {

bool is_confirmed(const v1::CertificateRecord& certificate) {
  return certificate.state() == v1::CERTIFICATE_STATE_CONFIRMED ||
         certificate.state() == v1::CERTIFICATE_STATE_CONFIRMED_SHORT;
}

std::int32_t day_of_receipt(const v1::CertificateRecord& certificate) {
  return certificate.receipt_day() != 0 ? certificate.receipt_day() : day_of(TimeMs{certificate.received_ms()});
}

Result<void> require_receivable(const Context& context, const v1::CertificateRecord& certificate) {
  if (certificate.state() == v1::CERTIFICATE_STATE_ISSUED ||
      certificate.state() == v1::CERTIFICATE_STATE_PENDING_COAPPROVAL)
    return fail(Reason::NOT_SHIPPED, "number",
                concat({"the certificate is ", state_label(certificate.state()), " and has not been shipped"}),
                is_leaver(context, certificate.exporter())
                    ? "Its exporter has returned to paper. If the goods have arrived, record the printed certificate "
                      "(event cert.record) with a reason" +
                          in_field("duplicate_cause") + ", and confirm that record."
                    : Remedy("The exporter must record the shipment first."));
  // The schema also lists the confirmed states, in which the callers allow only a check or a correction.
  if (is_confirmed(certificate))
    return fail(Reason::WRONG_STATE, "number",
                concat({"the certificate is ", state_label(certificate.state()),
                        ", but this event requires the state shipped, arrived or held"}));
  return require_state(context, certificate);
}

Result<void> require_importing_trader(const Context& context, const v1::CertificateRecord& certificate) {
  const v1::KeyRecord& signer = context.signer;
  const bool named = signer.kind() == v1::KEY_KIND_TRADER && signer.party() == certificate.importer() &&
                     signer.holder() == certificate.importer_trader();
  if (named) return {};
  return fail(Reason::NOT_THE_IMPORTER, "number",
              concat({"this event must be signed by the importing trader on the certificate (", certificate.importer(),
                      " ", certificate.importer_trader(), "), not by ", describe_signer(signer)}));
}

Result<void> require_valid_figures(const Context& context, const ReceivedFigures& figures) {
  const bool lacks_value = figures.value_cents == 0 && !has_confidential_values(context);
  if (context.has(RulesFeature::kReceiptNeedsValueAndParcels) && (lacks_value || figures.parcels == 0))
    return fail(Reason::BAD_AMOUNT, figures.parcels == 0 ? "parcels" : "value_cents",
                "a receipt must give the number of parcels received and their value, both greater than 0");
  TRY(require_weight(figures.weight_centicarats));
  TRY(require_received_value(figures.value_cents));
  return require_received_parcels(figures.parcels);
}

bool exceeds_declared(const Context& context, const v1::CertificateRecord& certificate, std::int64_t received) {
  return WeightTolerance(context.network.parameters(), context.rules_version)
      .is_above(received, certificate.weight_centicarats());
}

bool short_of_declared(const Context& context, const v1::CertificateRecord& certificate, std::int64_t received) {
  return WeightTolerance(context.network.parameters(), context.rules_version)
      .is_below(received, certificate.weight_centicarats());
}

bool is_incomplete(const Context& context, const v1::CertificateRecord& certificate, const ReceivedFigures& figures) {
  return short_of_declared(context, certificate, figures.weight_centicarats) ||
         (context.has(RulesFeature::kMissingParcelsMakeReceiptShort) && figures.parcels < certificate.parcels());
}

Result<void> require_no_excess(const Context& context, const v1::CertificateRecord& certificate,
                               std::int64_t received) {
  if (!exceeds_declared(context, certificate, received)) return {};
  const std::int64_t declared = certificate.weight_centicarats();
  const std::int32_t basis_points = context.network.parameters().tolerance_basis_points();
  const bool is_minimum =
      context.has(RulesFeature::kMinimumTolerance) && exceeds_tolerance(declared + 1, declared, basis_points);
  const std::string tolerance = is_minimum ? "0.01 ct" : format_hundredths(basis_points) + "%";
  return fail(Reason::EXCESS_OVER_TOLERANCE, "weight_centicarats",
              concat({"the received weight of ", format_hundredths(received), " ct exceeds the declared ",
                      format_hundredths(declared), " ct by more than the tolerance of ", tolerance}));
}

void confirm_with(const Context& context, v1::CertificateRecord& certificate, const ReceivedFigures& figures,
                  std::string_view office) {
  KIMBERLITE_ASSERT(!exceeds_declared(context, certificate, figures.weight_centicarats),
                    "a confirmed weight is within the tolerance");
  certificate.set_state(is_incomplete(context, certificate, figures) ? v1::CERTIFICATE_STATE_CONFIRMED_SHORT
                                                                     : v1::CERTIFICATE_STATE_CONFIRMED);
  certificate.set_received_ms(context.now.value);
  if (context.has(RulesFeature::kShipAndReceiptDays))
    certificate.set_receipt_day(figures.day != 0 ? figures.day : std::max(today(context), certificate.ship_day()));
  certificate.set_received_centicarats(figures.weight_centicarats);
  certificate.set_received_value_cents(figures.value_cents);
  set_received_value(certificate,
                     figures.encrypted_value != nullptr ? *figures.encrypted_value : certificate.declared_value());
  certificate.set_received_parcels(figures.parcels);
  certificate.clear_deliveries();
  certificate.set_receiving_body(std::string(office));
  if (context.has(RulesFeature::kUnconnectedParticipants)) certificate.set_receipt_vouched_by(v1::VOUCHER_IMPORTER);
}

void clear_receipt(v1::CertificateRecord& certificate) {
  certificate.set_unchecked(false);
  certificate.clear_received_ms();
  certificate.clear_receipt_changed_ms();
  certificate.clear_receipt_day();
  certificate.clear_received_centicarats();
  certificate.clear_received_value_cents();
  withdraw_received_values(certificate);
  certificate.clear_received_parcels();
  certificate.clear_deliveries();
  certificate.clear_receipt_vouched_by();
  certificate.clear_receipt_digest();
  certificate.clear_ban_exception();
  certificate.clear_excepted_bans();
}

void undo_receipt(v1::CertificateRecord& certificate) {
  clear_receipt(certificate);
  certificate.clear_receiving_body();
  certificate.clear_supplements();
}

bool can_hold_unchecked(const v1::CertificateRecord& certificate) {
  return certificate.unchecked() && used_centicarats(certificate) == 0;
}

void hold_unchecked(v1::CertificateRecord& certificate) {
  KIMBERLITE_ASSERT(can_hold_unchecked(certificate),
                    "a receipt is undone only if no office has checked it and none of it has left the stock");
  certificate.set_state(v1::CERTIFICATE_STATE_HELD);
  clear_receipt(certificate);
}

}  // namespace kimberlite::ledger
