#include "node/ledger/certificate/ship.h"

#include <algorithm>

#include "kimberlite/v1/event.pb.h"
#include "node/ledger/certificate/dates.h"
#include "node/ledger/certificate/events.h"
#include "node/ledger/certificate/record.h"
#include "node/ledger/certificate/trade_restrictions.h"
#include "node/ledger/concat.h"
#include "node/ledger/controls/controls.h"
#include "node/ledger/controls/mines.h"
#include "proto/base/civil_time.h"

namespace kimberlite::ledger {

Result<v1::CertificateRecord> first_certificate_of(const Context& context, v1::CertificateRecord certificate) {
  while (!certificate.replaces().empty()) {
    TRY(context.transaction.check_work());
    certificate = context.transaction.find<v1::CertificateRecord>(certificate.replaces()).value();
  }
  return certificate;
}

std::int32_t day_of_shipment(const v1::CertificateRecord& certificate) {
  return certificate.ship_day() != 0 ? certificate.ship_day() : day_of(TimeMs{certificate.shipped_ms()});
}

Result<ShipDays> possible_ship_days(const Context& context, const v1::CertificateRecord& certificate) {
  if (certificate.replaces().empty()) return ShipDays{certificate.issue_day(), certificate.expiry_day()};
  TRY_ASSIGN(const v1::CertificateRecord first, first_certificate_of(context, certificate));
  return ShipDays{first.issue_day(), first.expiry_day()};
}

Result<void> mark_if_overdue(const Context& context, v1::CertificateRecord& certificate) {
  if (!context.has(RulesFeature::kProductionAtAnyAge) || certificate.basis() != v1::BASIS_PRODUCTION) return {};
  const std::int32_t period =
      std::max(context.network.parameters().issue_date_slack_days(), late_entry_period(context));
  const auto mark = [&](std::int32_t day, std::int64_t entered_ms) {
    if (day_of(TimeMs{entered_ms}) - day > period && !is_before_joining(context, certificate.exporter(), day))
      certificate.set_overdue_entry(true);
  };
  mark(certificate.issue_day(), certificate.issued_ms());
  // Only the goods of a replacement can have left before its issue.
  if (certificate.replaces().empty() || certificate.shipped_ms() == 0) return {};
  TRY_ASSIGN(const v1::CertificateRecord first, first_certificate_of(context, certificate));
  mark(day_of_shipment(certificate), first.issued_ms());
  return {};
}

Result<void> enter_shipment(const Context& context, v1::CertificateRecord& certificate,
                            const v1::CertificateShip& event, bool is_correction) {
  if (certificate.state() == v1::CERTIFICATE_STATE_PENDING_COAPPROVAL)
    return fail(Reason::CO_APPROVAL_MISSING, "number",
                "this export is monitored under a measure (a restriction on the exporter's trade), and no expert has "
                "co-approved it",
                "Ask one of the experts named in the measure to approve the export. If approval was denied, void the "
                "certificate.");
  TRY(require_state(context, certificate));
  if (certificate.overdue_entry() && !is_correction)
    return fail(
        Reason::WRONG_STATE, "number",
        "the certificate is issued, but was entered after the period for late entries, so its shipment needs a second "
        "key",
        "Enter the date of shipment and the seals as a correction" + by_correction("correct.certificate") + ".");
  const bool may_be_any_age = is_correction || certificate.corrections() > 0 ||
                              (certificate.basis() == v1::BASIS_REEXPORT && !certificate.late_cause().empty());
  TRY_ASSIGN(const ShipDays days, possible_ship_days(context, certificate));
  TRY_ASSIGN(
      const std::int32_t day,
      local_day(context, {event.ship_day(), !event.late_cause().empty(), "ship_day", may_be_any_age}, days.first));
  if (day > days.last)
    return fail(Reason::CERT_EXPIRED, "number",
                concat({certificate.replaces().empty() ? "the" : "the lost", " certificate expired on ",
                        format_date(days.last)}));
  if (!is_correction) TRY(require_may_trade(context, certificate));
  const auto may_leave = [&](const Context& then) -> Result<void> {
    TRY(require_may_trade(then, certificate));
    return require_from_open_areas(then, certificate);
  };
  TRY(require_allowed_on_day(context, day, "ship_day", may_leave));
  if (context.has(RulesFeature::kExportNotes)) TRY(require_notes(context, certificate));
  if (!is_correction) TRY(require_from_open_areas(context, certificate));

  certificate.set_state(v1::CERTIFICATE_STATE_SHIPPED);
  certificate.set_shipped_ms(context.now.value);
  if (context.has(RulesFeature::kShipAndReceiptDays)) certificate.set_ship_day(day);
  *certificate.mutable_seals() = event.seals();
  return {};
}

Result<void> apply(Context& context, const v1::CertificateShip& event) {
  TRY_ASSIGN(v1::CertificateRecord certificate, load_as_exporter(context, event.number()));
  TRY(enter_shipment(context, certificate, event, false));
  store_certificate(context, certificate, event.late_cause());
  return {};
}

}  // namespace kimberlite::ledger
