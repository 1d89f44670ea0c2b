// Amendments of a certificate. Each checks only the fields that it changes.
#include <algorithm>
#include <cstdint>
#include <string>

#include "node/ledger/certificate/dates.h"
#include "node/ledger/certificate/duplicates.h"
#include "node/ledger/certificate/issue.h"
#include "node/ledger/certificate/receipt.h"
#include "node/ledger/certificate/record.h"
#include "node/ledger/certificate/ship.h"
#include "node/ledger/certificate/trade_restrictions.h"
#include "node/ledger/concat.h"
#include "node/ledger/corrections/certificate_change.h"
#include "node/ledger/corrections/draws.h"
#include "node/ledger/lookups/amounts.h"
#include "node/ledger/lookups/closed_areas.h"
#include "node/ledger/lookups/mined_part.h"
#include "node/ledger/lookups/participants.h"
#include "node/ledger/lookups/registries.h"
#include "node/ledger/lookups/traders.h"
#include "node/ledger/recording/printed_certificates.h"
#include "node/ledger/values/encrypted_values.h"
#include "proto/base/civil_time.h"
#include "proto/confidential/value.h"
#include "proto/messages/strict.h"

namespace kimberlite::ledger {
namespace {

Result<void> refuse_field(std::string_view field, std::string_view kind) {
  return fail(Reason::CORRECTION_NOT_ALLOWED, std::string(field), concat({"this field does not apply to ", kind}),
              "Omit it.");
}

Result<void> check_applicable_fields(const Context& context, const v1::CertificateRecord& certificate,
                                     const v1::CorrectCertificate& event) {
  const bool is_recorded = !certificate.printed_number().empty();
  const bool is_production = certificate.basis() == v1::BASIS_PRODUCTION;
  const char* issued = is_production ? "a certificate for production" : "a re-export";
  const char* kind = is_recorded ? "a certificate that was recorded from paper" : issued;
  const bool may_have_sources = is_production ? context.has(RulesFeature::kMixedProduction) : !is_recorded;
  if (!may_have_sources && !event.sources().empty()) return refuse_field("sources", kind);
  if (!may_have_sources && event.allocated()) return refuse_field("allocated", kind);
  if (!is_production && !event.notes().empty()) return refuse_field("notes", kind);
  if (!is_recorded) return event.scan_digest().empty() ? Result<void>() : refuse_field("scan_digest", kind);
  if (event.importer() != certificate.importer()) return refuse_field("importer", kind);
  if (!event.zone().empty()) return refuse_field("zone", kind);
  if (!event.exporter_trader().empty()) return refuse_field("exporter_trader", kind);
  if (!event.private_digest().empty()) return refuse_field("private_digest", kind);
  if (event.ship_day() != 0 && event.ship_day() != certificate.ship_day() && event.ship_day() != event.issue_day())
    return refuse_field("ship_day", kind);
  return {};
}

Result<void> require_amendable(const v1::CertificateRecord& certificate) {
  if (holds_its_sources(certificate)) return {};
  Remedy advice = "If that is a mistake, undo it first" + by_correction("correct.undo") + ", or in the same step" +
                  in_field("revive") + ".";
  if (!certificate.replaced_by().empty()) advice = concat({"Correct ", certificate.replaced_by(), " instead."});
  return fail(Reason::WRONG_STATE, "number",
              concat({"the certificate is ", state_label(certificate.state()), ", so its details cannot be changed"}),
              advice);
}

bool are_same_draws(const NoteDraws& a, const NoteDraws& b) {
  return std::ranges::equal(a, b, [](const v1::NoteDraw& x, const v1::NoteDraw& y) {
    return x.note() == y.note() && x.weight_centicarats() == y.weight_centicarats();
  });
}

/// Gives the receipt each declared figure that differs between `before` and `after`.
void carry_over_to_receipt(const v1::CertificateRecord& before, v1::CertificateRecord& after) {
  if (after.weight_centicarats() != before.weight_centicarats())
    after.set_received_centicarats(after.weight_centicarats());
  if (after.parcels() != before.parcels()) after.set_received_parcels(after.parcels());
  if (after.value_cents() != before.value_cents()) after.set_received_value_cents(after.value_cents());
  if (after.declared_value().commitment() != before.declared_value().commitment())
    set_received_value(after, after.declared_value());
}

/// A replaced certificate cannot be corrected, so its goods may have left on any day that a correction of its dates
/// could have covered.
Result<void> check_day_outside_lost_validity(const Context& context, const v1::CertificateRecord& replacement,
                                             std::int32_t day) {
  TRY(require_past_day(context, day, "ship_day"));
  TRY_ASSIGN(const v1::CertificateRecord lost, first_certificate_of(context, replacement));
  Context then = context;
  then.now = TimeMs{lost.issued_ms()};
  const v1::Parameters& parameters = context.network.parameters();
  const std::int32_t slack = parameters.issue_date_slack_days();
  const std::int32_t late_days = std::max(slack, late_entry_days(then, day, lost.basis()));
  if (day >= today(then) - late_days && day <= today(then) + slack + parameters.validity_days()) return {};
  return fail(Reason::BAD_DATES, "ship_day",
              concat({"the lost certificate was entered on ", format_date(today(then)),
                      ", so it cannot have been valid on ", format_date(day)}),
              "Check the date.");
}

}  // namespace

bool CertificateChange::is_unchanged() const {
  return new_notes_.empty() && !shipment_ && serialize_canonical(after_) == serialize_canonical(before_);
}

Result<void> CertificateChange::redirect(const std::string& importer) {
  if (importer == after_.importer()) return {};
  for (const CertificateStep& step : steps_of(after_))
    if (!is_exporters_step(context_, after_, step) || !step.entry.on_behalf_of().empty())
      return fail(
          Reason::WRONG_STATE, "importer",
          concat({"the destination cannot change while the ", step_label(step.kind), " in ", after_.importer(),
                  " stands"}),
          concat({"An office of ", step.entry.by(), " must undo it first"}) + by_correction("correct.undo") + ".");
  TRY(check_importer(context_, importer));
  if (std::ranges::count(after_.former_importers(), after_.importer()) == 0)
    after_.add_former_importers(after_.importer());
  after_.set_importer(importer);
  // A replacement inherits an agreement to close, and a dispute outlasts its receipt. Neither concerns the new
  // importer.
  auto& closing = *after_.mutable_closing();
  closing.erase(std::remove(closing.begin(), closing.end(), before_.importer()), closing.end());
  after_.clear_dispute();
  remove_lines_of("receipt.dispute");
  remove_lines_of("receipt.close_dispute");
  return {};
}

Result<void> CertificateChange::set_importing_trader(const std::string& trader) {
  if (trader == after_.importer_trader() && after_.importer() == before_.importer()) return {};
  if (after_.unchecked())
    return fail(Reason::WRONG_STATE, "importer_trader",
                concat({"the receipt rests on the word of ", after_.importer_trader(), " alone"}),
                "The importing office must first confirm it (event receipt.confirm) or undo it" +
                    by_correction("correct.undo") + ".");
  TRY(check_importing_trader(context_, after_.importer(), trader));
  after_.set_importer_trader(trader);
  // An acknowledgement is the word of the trader that the certificate named.
  if (!after_.has_acknowledgement()) return {};
  remove_acknowledgement();
  if (after_.state() == v1::CERTIFICATE_STATE_HELD) restore_state();
  return {};
}

Result<void> CertificateChange::name_importing_trader(const std::string& trader) {
  TRY(correct_as(Side::kImporter, before_.issued_ms(), "the importing trader"));
  TRY(require_amendable(after_));
  if (after_.shipped_ms() == 0)
    return fail(Reason::NOT_SHIPPED, "number",
                "until the goods are shipped, only the exporter can change the importing trader",
                "Ask it to change the details" + by_correction("correct.certificate") + ".");
  return set_importing_trader(trader);
}

Result<void> CertificateChange::amend_amounts(const v1::CorrectCertificate& event) {
  TRY(require_declared_amounts(context_, event.weight_centicarats(), event.value_cents(), event.parcels(),
                               event.hs_lines()));
  after_.set_weight_centicarats(event.weight_centicarats());
  after_.set_value_cents(event.value_cents());
  after_.set_parcels(event.parcels());
  *after_.mutable_hs_lines() = event.hs_lines();
  const bool repeats_value =
      !event.has_encrypted_value() || is_same_value(event.encrypted_value(), before_.declared_value());
  const bool is_redirected = after_.importer() != before_.importer();
  const std::string& box = event.encrypted_value().importer_box();
  if (is_redirected && !box.empty() && box == before_.declared_value().importer_box())
    return fail(Reason::VIEWING_KEY, "encrypted_value.importer_box",
                concat({"the value is encrypted for ", before_.importer()}),
                concat({"Encrypt it again for ", after_.importer(), "."}));
  if (!repeats_value || is_redirected || after_.hs_lines_size() != before_.hs_lines_size())
    TRY(declare_value(context_, after_, after_.number(), event.encrypted_value()));
  if (!event.with_receipt()) return {};
  if (!is_confirmed(after_)) return refuse_field("with_receipt", "a certificate without a receipt");
  if (!after_.deliveries().empty() && after_.declared_value().commitment() != before_.declared_value().commitment())
    return fail(Reason::CORRECTION_NOT_ALLOWED, "with_receipt",
                "each delivery has its own confidential value, so one new value cannot replace them",
                "Change the certificate" + by_correction("correct.certificate") + " and the receipt" +
                    by_correction("correct.receipt") + " separately. For a lower weight, begin with the receipt.");
  carry_over_to_receipt(before_, after_);
  return {};
}

Result<void> CertificateChange::amend_provenance(const v1::CorrectCertificate& event) {
  OriginSet origins = listed_origins(event);
  if (origins.empty()) origins.has_unknown = true;
  if (origins != origins_of(before_)) set_origins(after_, origins);
  TRY(check_parts(after_.basis(), parts_of(event), origins));
  *after_.mutable_sources() = event.sources();
  after_.set_allocated(event.allocated());
  after_.set_mined_centicarats(event.mined_centicarats());
  after_.set_mined_origin(event.mined_origin());
  after_.set_zone(event.zone());
  if (after_.basis() != v1::BASIS_PRODUCTION) return {};

  const OriginSet added = mined_origins(after_).without(mined_origins(before_));
  const auto is_foreign = [&](const std::string& origin) {
    return territory_holder(at_entry(), origin) != before_.exporter();
  };
  if (added.has_unknown || std::ranges::any_of(added.known, is_foreign))
    return fail(Reason::ORIGIN_NOT_PROVEN, is_mixed_production(after_) ? "mined_origin" : "origins",
                concat({"the goods that ", before_.exporter(), " mined can come only from its own territories, ",
                        "but are stated to come from ", mined_origins(after_).to_string()}),
                "Check the origins.");
  // Stones must not leave a closed area on paper either.
  if (!before_.zone().empty() && event.zone() != before_.zone())
    TRY(require_area_open(context_, actor(Side::kExporter), before_.zone()));
  const auto noted = find_export_note(context_.transaction, before_);
  if (!noted || !are_same_draws(noted->sources(), event.notes())) new_notes_ = event.notes();
  return {};
}

Result<void> CertificateChange::amend_printed_dates() {
  if (after_.issue_day() == before_.issue_day() && after_.expiry_day() == before_.expiry_day()) return {};
  TRY(check_printed_dates(context_, after_, Deadline::kWaived));
  if (after_.late_cause().empty() && after_.expiry_day() < today(at_entry()))
    after_.set_late_cause(change_.record.cause());
  change_.passes_deadline = !check_printed_dates(context_, after_, Deadline::kEnforced);
  // An exception ends with its receipt, so it must not let the date move either.
  v1::CertificateRecord without_exception = after_;
  without_exception.clear_excepted_bans();
  set_printed_shipment(after_);
  const Result<void> unbanned = require_no_ban(context_, without_exception, TimeMs{after_.shipped_ms()});
  if (unbanned) return {};
  return fail(
      Reason::IMPORTER_RULE, "issue_day",
      concat({unbanned.error().message.cause(), ", and the issue date cannot move before the start of that ban"}),
      "If the paper shows the earlier date, undo any receipt, cancel this record" + by_correction("correct.cancel") +
          ", and record the certificate again.");
}

Result<void> CertificateChange::amend_issued_dates(const v1::CorrectCertificate& event) {
  const bool has_new_validity =
      after_.issue_day() != before_.issue_day() || after_.expiry_day() != before_.expiry_day();
  const Context then = at_entry();
  if (has_new_validity)
    if (const auto dates = require_dates(then, after_.issue_day(), after_.expiry_day(),
                                         late_entry_days(then, after_.issue_day(), after_.basis()));
        !dates)
      return fail(dates.error().reason, dates.error().field,
                  dates.error().message.prefixed("as of the day on which the certificate was entered, "));
  if (after_.shipped_ms() == 0) {
    if (event.ship_day() == 0)
      return event.seals().empty() ? Result<void>() : refuse_field("seals", "a certificate that is not shipped");
    v1::CertificateShip& shipment = shipment_.emplace();
    shipment.set_ship_day(event.ship_day());
    *shipment.mutable_seals() = event.seals();
    shipment.set_late_cause(change_.record.cause());
    change_.passes_deadline = event.ship_day() < today(context_) - late_entry_period(context_);
    return {};
  }
  const bool has_new_day = event.ship_day() != before_.ship_day();
  if (has_new_day && event.ship_day() == 0)
    return fail(Reason::MISSING_FIELD, "ship_day",
                "the goods have been shipped, so the correction must state that date and the seals",
                "Read the certificate again.");
  // The goods of a replacement left under the lost certificate, so its own validity does not concern them.
  if (!has_new_day && (!has_new_validity || !after_.replaces().empty())) return {};
  TRY_ASSIGN(ShipDays days, possible_ship_days(context_, after_));
  const std::int32_t day = event.ship_day() != 0 ? event.ship_day() : day_of(TimeMs{after_.shipped_ms()});
  if (!after_.replaces().empty() && (day < days.first || day > days.last)) {
    TRY(check_day_outside_lost_validity(context_, after_, day));
    change_.passes_deadline = true;
    days = {day, day};
  }
  TRY(local_day(context_, {day, true, "ship_day", true}, days.first));
  if (day > days.last)
    return fail(Reason::BAD_DATES, "ship_day",
                concat({"the goods must have left by the expiry date, ", format_date(days.last), ", but left on ",
                        format_date(day)}),
                "Check both dates.");
  after_.set_ship_day(event.ship_day());
  // Bans use this time, so it can move only forward.
  if (has_new_day) after_.set_shipped_ms(std::max(after_.shipped_ms(), std::min(day * kDayMs, context_.now.value)));
  return {};
}

Result<void> CertificateChange::amend(const v1::CorrectCertificate& event) {
  TRY(correct_as_author());
  if (event.revive() && holds_its_sources(after_)) return refuse_field("revive", "a certificate that is in use");
  if (event.revive()) TRY(undo(steps_of(after_).back().kind));
  TRY(require_amendable(after_));
  TRY(check_applicable_fields(context_, after_, event));
  is_amended_ = true;
  TRY(redirect(event.importer()));
  TRY(amend_amounts(event));
  TRY(amend_provenance(event));
  after_.set_issue_day(event.issue_day());
  after_.set_expiry_day(event.expiry_day());
  TRY(is_recorded() ? amend_printed_dates() : amend_issued_dates(event));
  *after_.mutable_seals() = event.seals();
  after_.set_private_digest(event.private_digest());
  after_.set_scan_digest(event.scan_digest());
  if (event.exporter_trader() != before_.exporter_trader())
    TRY(require_registered_trader(context_, before_.exporter(), event.exporter_trader(), "exporter_trader"));
  after_.set_exporter_trader(event.exporter_trader());
  return set_importing_trader(event.importer_trader());
}

}  // namespace kimberlite::ledger
