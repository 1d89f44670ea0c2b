#include "node/ledger/corrections/advice.h"

#include <algorithm>
#include <string>
#include <string_view>
#include <vector>

#include "kimberlite/v1/corrections.pb.h"
#include "node/ledger/certificate/dates.h"
#include "node/ledger/certificate/steps.h"
#include "node/ledger/concat.h"
#include "node/ledger/corrections/proposals.h"
#include "node/ledger/corrections/signatures.h"
#include "node/ledger/lookups/mined_part.h"
#include "node/ledger/lookups/registries.h"
#include "node/ledger/state_key.h"

namespace kimberlite::ledger {
namespace {

Remedy advice_on_pending(const Context& context, const v1::CertificateRecord& certificate) {
  for (const v1::PendingCorrection& entry : certificate.proposals().pending()) {
    const auto correction = context.transaction.find<v1::CorrectionRecord>(entry.id()).value();
    if (correction_state(context, correction) == v1::CORRECTION_STATE_PENDING)
      return concat({"The correction ", entry.id(), " has not taken effect yet. It needs the signature of ",
                     describe_missing_signatures(correction)}) +
             by_correction("correct.sign") + ".";
  }
  return {};
}

Remedy advice_on_state(const v1::CertificateRecord& certificate, const EventKind& event) {
  if (event.name == "cert.correct" || event.name == "cert.amend_record")
    return "To correct it in another state, change the details" + by_correction("correct.certificate") + ".";
  if (!certificate.replaced_by().empty()) return concat({"Use its replacement, ", certificate.replaced_by(), "."});
  if (event.name == "cert.lost" && (certificate.state() == v1::CERTIFICATE_STATE_ISSUED ||
                                    certificate.state() == v1::CERTIFICATE_STATE_PENDING_COAPPROVAL))
    return "If the goods have not left, void the certificate (event cert.void) and issue another. Otherwise enter the "
           "shipment first (event cert.ship).";
  if (event.name == "receipt.supplement" &&
      (certificate.state() == v1::CERTIFICATE_STATE_SHIPPED || certificate.state() == v1::CERTIFICATE_STATE_ARRIVED))
    return "Enter the receipt of the first delivery before this one.";
  const std::vector<CertificateStep> steps = steps_of(certificate);
  if (steps.empty() || step_entered_by(event.name) == v1::STEP_KIND_UNSPECIFIED) return {};
  if (event.name == "cert.void" && steps.back().kind == v1::STEP_KIND_SHIPMENT)
    return "If the goods never left, cancel the shipment" + by_correction("correct.cancel") + ".";
  return concat({"If the ", step_label(steps.back().kind), " was entered by mistake, ", steps.back().entry.by(),
                 " can undo it"}) +
         by_correction("correct.undo") + ".";
}

Remedy advice_on_certificate(const v1::CertificateRecord& certificate, const EventKind& event, Reason reason) {
  const bool is_recorded = !certificate.printed_number().empty();
  const Remedy can_change = concat({is_recorded ? certificate.importer() : certificate.exporter(), " can change it"}) +
                            by_correction("correct.certificate") + ".";
  switch (reason) {
    case Reason::WRONG_STATE:
      return advice_on_state(certificate, event);
    case Reason::ALREADY_CONFIRMED:
      // The refusal of an adoption has its own advice.
      if (certificate.receipt_vouched_by() == v1::VOUCHER_EXPORTER_ONLY) return {};
      if (certificate.state() == v1::CERTIFICATE_STATE_CONFIRMED_SHORT)
        return "If more of the goods have arrived, record a later delivery (event receipt.supplement). If the figures "
               "are wrong, change them" +
               by_correction("correct.receipt") + ".";
      return "If its figures are wrong, change them" + by_correction("correct.receipt") +
             ". If it belongs to other goods, undo it" + by_correction("correct.undo") +
             ". If it is right, and goods are presented again, hold and report them.";
    case Reason::NOT_IMPORTING_AUTHORITY:
      return is_recorded ? "" : "Check the number. If the destination is wrong, " + can_change;
    case Reason::NOT_THE_IMPORTER:
      return concat({"If the certificate names the wrong trader, an office of ", certificate.importer(),
                     " can change that"}) +
             by_correction("correct.trader") + ".";
    case Reason::EXCESS_OVER_TOLERANCE:
      if (certificate.state() == v1::CERTIFICATE_STATE_HELD)
        return "Weigh the goods again. If they are heavier than declared, " + can_change +
               " Unless that happens, refuse them (event receipt.refuse).";
      return "Check the weight, and hold the goods if it is right. If the declared weight is wrong, " + can_change;
    case Reason::EXISTS_ALREADY:
      return event.name == "export.note" ? "If it is wrong, " + can_change : "";
    default:
      return {};
  }
}

/// No shipment can be entered against a restriction, so an unshipped certificate records it as the reason for its end.
Remedy advice_on_barred_departure(const Context& context, const EventContent& event) {
  const auto certificate = context.transaction.load<v1::CertificateRecord>(required_record_key(event));
  if (!certificate) return {};
  if (certificate->shipped_ms() != 0)
    return "If the goods left despite the restriction, tell the importer and the Chair. Once that day is over, a "
           "correction can admit the date, but can add no trade. If the date alone is refused too, attach a note "
           "(event cert.note).";
  return concat(
      {"If the goods left despite the restriction, tell the importer and the Chair, and ",
       "void the certificate with that reason (event cert.void).",
       certificate->sources().empty() ? "" : " Then write off their carats as lost (event stock.write_off)."});
}

Remedy advice_on_restriction(const Context& context, const EventContent& event, std::string_view field) {
  const std::string_view name = event.kind->name;
  if (field == "ship_day" && (name == "cert.ship" || name == "correct.certificate"))
    return advice_on_barred_departure(context, event);
  if (field.ends_with("_day")) return {};
  if (name == "production.note")
    return "If these were mined before the closure, enter them with their true date after the reopening.";
  if (name == "cert.ship")
    return "If the goods left before this restriction began, enter the date of shipment as a correction" +
           by_correction("correct.certificate") + ", which the importer or a motion must also sign. " +
           advice_on_barred_departure(context, event);
  const auto* issue = dynamic_cast<const v1::CertificateIssue*>(event.message);
  if (issue == nullptr || !may_be_of_any_age(context, issue->basis()) || !issue->late_cause().empty()) return {};
  return "The goods may not leave until it is lifted. If they left before it began, give the true issue date and the "
         "reason for the delay" +
         in_field("late_cause") + ".";
}

/// Returns true if the refused certificate seems to cover both the signer's own production and imported goods.
bool mixes_own_and_imported(const Context& context, const v1::CertificateIssue& issue, const Error& error) {
  OriginSet origins = listed_origins(issue);
  if (!issue.origin().empty()) origins.known.insert(issue.origin());
  const bool names_own = std::ranges::any_of(origins.known, [&](const std::string& origin) {
    return territory_holder(context, origin) == context.signer.party();
  });
  if (issue.basis() == v1::BASIS_PRODUCTION)
    return error.reason == Reason::ORIGIN_NOT_PROVEN && !is_mixed_production(issue) &&
           (!issue.sources().empty() || issue.allocated() || (names_own && origins.single().empty()));
  if (error.reason == Reason::SOURCES_NOT_EQUAL) return names_own;
  return error.reason == Reason::SOURCE_UNKNOWN && std::ranges::any_of(issue.sources(), [&](const v1::Source& source) {
           return context.transaction.contains(key_of<v1::TradeNoteRecord>(source.number()));
         });
}

Remedy correction_advice(const Context& context, const EventContent& event, const Error& error) {
  const Reason reason = error.reason;
  const std::string_view name = event.kind->name;
  if (reason == Reason::ORIGIN_EMBARGOED || reason == Reason::EXPORTER_EMBARGOED ||
      reason == Reason::IMPORTER_EMBARGOED || reason == Reason::ZONE_NOT_ALLOWED ||
      (reason == Reason::IMPORTER_NOT_PARTICIPANT && name == "cert.ship"))
    return advice_on_restriction(context, event, error.field);
  if (const auto* issue = dynamic_cast<const v1::CertificateIssue*>(event.message);
      issue != nullptr && mixes_own_and_imported(context, *issue, error))
    return advice_on_mixing(context.rules_version);
  if (const auto* receipt = dynamic_cast<const v1::CorrectReceipt*>(event.message);
      receipt != nullptr && receipt->keep_totals() && receipt->parcels() == 0 && error.field == "parcels")
    return "If the delivery was only part of a parcel, give 1. The receipt's total does not change.";
  // Undoing a step takes from sources or notes only if it revives the certificate.
  if (name == "correct.undo" && (error.field == "sources" || error.field == "notes"))
    return concat({"To give it other ", error.field, ", change the details"}) + by_correction("correct.certificate") +
           " and revive the certificate in the same step" + in_field("revive") + ".";
  if (name == "correct.certificate" && reason == Reason::ORIGIN_NOT_PROVEN &&
      (error.field == "sources" || error.field == "allocated"))
    return advice_on_mixing(context.rules_version);
  if (name.starts_with("correct.")) return {};
  if (reason == Reason::SOURCE_OVERDRAWN && !proposes_correction(*event.message))
    return "If the source's own weight is wrong, correct it first" +
           by_correction(name == "cert.issue" || name == "stock.write_off" ? "correct.receipt" : "correct.note") + ".";
  const std::string key = required_record_key(event);
  if (!key.starts_with(key_of<v1::CertificateRecord>())) return {};
  const auto certificate = context.transaction.load<v1::CertificateRecord>(key);
  if (!certificate) return {};
  Remedy advice = advice_on_certificate(*certificate, *event.kind, reason);
  // A trader that the certificate does not name must learn nothing more about it.
  if (!advice.text() || reason == Reason::NOT_THE_IMPORTER) return advice;
  const Remedy pending = advice_on_pending(context, *certificate);
  return pending.text() ? pending : advice;
}

}  // namespace

void advise_correction(const Context& context, const EventContent& event, Error& error) {
  if (error.message.remedy().corrections().empty()) error.message.add_remedy(correction_advice(context, event, error));
}

}  // namespace kimberlite::ledger
