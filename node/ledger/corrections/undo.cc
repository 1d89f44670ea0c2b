// The inverse of each step, and the state that follows from the remaining steps.
#include <algorithm>
#include <cstdint>
#include <string>
#include <vector>

#include "node/ledger/certificate/adoption.h"
#include "node/ledger/certificate/deliveries.h"
#include "node/ledger/certificate/duplicates.h"
#include "node/ledger/certificate/receipt.h"
#include "node/ledger/certificate/record.h"
#include "node/ledger/certificate/ship.h"
#include "node/ledger/certificate/technical.h"
#include "node/ledger/concat.h"
#include "node/ledger/corrections/certificate_change.h"
#include "node/ledger/lookups/leavers.h"
#include "node/ledger/lookups/participants.h"
#include "node/ledger/recording/events.h"
#include "node/ledger/recording/printed_certificates.h"
#include "node/ledger/stock/balances.h"
#include "proto/base/civil_time.h"

namespace kimberlite::ledger {
namespace {

/// Returns true for a replacement that has the shipment of the lost certificate, which is not among its own steps.
bool inherits_shipment(const v1::CertificateRecord& certificate) {
  return !certificate.replaces().empty() && certificate.shipped_ms() != 0 &&
         std::ranges::count(certificate.history(), "cert.ship", &v1::HistoryLine::event) == 0;
}

/// Returns the state of a certificate without steps.
v1::CertificateState first_state(const Context& context, const v1::CertificateRecord& certificate) {
  if (!certificate.printed_number().empty())
    return cause_of_hold(context, certificate).empty() ? v1::CERTIFICATE_STATE_ARRIVED : v1::CERTIFICATE_STATE_HELD;
  if (inherits_shipment(certificate)) return v1::CERTIFICATE_STATE_SHIPPED;
  const bool is_denied = std::ranges::count(certificate.history(), "cert.deny", &v1::HistoryLine::event) > 0;
  const bool awaits_approval = certificate.coapproved_by().empty() && (is_denied || !certificate.approvers().empty());
  return awaits_approval ? v1::CERTIFICATE_STATE_PENDING_COAPPROVAL : v1::CERTIFICATE_STATE_ISSUED;
}

/// Returns true if the trader has reported figures that an office must look into. The trader cannot end such a hold, so
/// its earlier figures count too.
bool is_held_by_acknowledgement(const Context& context, const v1::CertificateRecord& certificate) {
  const auto differs = [&](const v1::Acknowledgement& stated) {
    if (receipt_policy(context.transaction, certificate.importer(), TimeMs{stated.at_ms()}) ==
        v1::RECEIPT_POLICY_AUTHORITY_ONLY)
      return false;
    return exceeds_declared(context, certificate, stated.weight_centicarats()) ||
           is_incomplete(context, certificate, {stated.weight_centicarats(), 0, stated.parcels()});
  };
  return differs(certificate.acknowledgement()) || std::ranges::any_of(certificate.earlier_acknowledgements(), differs);
}

/// Returns the state after a step that another one has followed. Nothing can follow the steps that are not listed, or
/// they leave the state as it is.
v1::CertificateState state_after(const Context& context, const v1::CertificateRecord& certificate, v1::StepKind step,
                                 v1::CertificateState state) {
  switch (step) {
    case v1::STEP_KIND_SHIPMENT:
      return v1::CERTIFICATE_STATE_SHIPPED;
    case v1::STEP_KIND_ARRIVAL:
    case v1::STEP_KIND_RELEASE:
      return v1::CERTIFICATE_STATE_ARRIVED;
    case v1::STEP_KIND_ACKNOWLEDGEMENT:
      return is_held_by_acknowledgement(context, certificate) ? v1::CERTIFICATE_STATE_HELD : state;
    case v1::STEP_KIND_HOLD:
    case v1::STEP_KIND_RECEIPT:  // The office contradicted the trader's receipt.
      return v1::CERTIFICATE_STATE_HELD;
    case v1::STEP_KIND_REFUSAL:
      return v1::CERTIFICATE_STATE_REFUSED;
    case v1::STEP_KIND_SEIZURE:
      return v1::CERTIFICATE_STATE_SEIZED;
    case v1::STEP_KIND_LOSS:
      return v1::CERTIFICATE_STATE_LOST;
    case v1::STEP_KIND_RETURN:
      return v1::CERTIFICATE_STATE_RETURNING;
    default:
      return state;
  }
}

Result<void> require_unused_receipt(const v1::CertificateRecord& certificate) {
  if (used_centicarats(certificate) == 0) return {};
  return fail(Reason::WRONG_STATE, "number",
              concat({"the receipt cannot be removed, because ", describe_use(certificate), " from it"}),
              "If only its figures or a supplement are wrong, change them" + by_correction("correct.receipt") +
                  ". Otherwise first " + advice_on_use(certificate));
}

}  // namespace

Result<void> CertificateChange::require_latest(v1::StepKind kind, const std::vector<CertificateStep>& steps) const {
  if (after_.state() == v1::CERTIFICATE_STATE_REPLACED)
    return fail(Reason::WRONG_STATE, "number", "the certificate was replaced, which cannot be undone",
                concat({"Correct ", after_.replaced_by(), " instead."}));
  if (steps.empty())
    return fail(Reason::WRONG_STATE, "step",
                concat({"the certificate has no ", step_label(kind), " or other step to undo"}), "Check the number.");
  const CertificateStep& latest = steps.back();
  if (latest.kind == kind) return {};
  const bool exists = std::ranges::count(steps, kind, &CertificateStep::kind) > 0;
  return fail(Reason::WRONG_STATE, "step",
              concat({"the latest step is the ", step_label(latest.kind), " that ", latest.entry.by(), " entered on ",
                      format_date(day_of(TimeMs{latest.entry.at_ms()})),
                      exists ? "" : concat({", and the certificate has no ", step_label(kind)})}),
              exists ? concat({"An office of ", latest.entry.by(), " must undo that step first"}) +
                           by_correction("correct.undo") + "."
                     : "Check the number and the step.");
}

Result<void> CertificateChange::remove_receipt() {
  TRY(require_unused_receipt(after_));
  // A new receipt would bring the goods back into stock, although they may have left on paper or been declared again.
  if (is_closed_stock(context_, after_)) need({v1::SIGNER_ROLE_IMPORTER, {}, true});
  // A trader's receipt and its supplements can be older than the office's step that they are removed with.
  std::vector<int> supplements;
  for (const Supplement& supplement : standing_supplements(after_)) supplements.push_back(supplement.line);
  const std::int64_t first_ms =
      supplements.empty() ? after_.received_ms() : after_.history(supplements.front()).at_ms();
  change_.record.set_entered_ms(std::min({change_.record.entered_ms(), after_.received_ms(), first_ms}));
  undo_receipt(after_);
  remove_lines(supplements);
  return {};
}

Result<void> CertificateChange::remove_adoption(const CertificateStep& step) {
  TRY(require_unused_receipt(after_));
  remove_lines({step.lines.front()});
  after_.set_receipt_vouched_by(v1::VOUCHER_EXPORTER_ONLY);
  after_.set_receiving_body(steps_of(after_).back().entry.holder());
  // A supplement may rely on the same exception.
  if (after_.supplements().empty()) {
    after_.clear_ban_exception();
    after_.clear_excepted_bans();
  }
  return {};
}

void CertificateChange::remove_acknowledgement() {
  after_.clear_acknowledgement();
  after_.clear_earlier_acknowledgements();
  remove_lines_of("receipt.acknowledge");
}

Result<void> CertificateChange::invert(const CertificateStep& step) {
  remove_lines(step.lines);
  // The latest step of a confirmed certificate is the one that confirmed it.
  if (is_confirmed(after_)) TRY(remove_receipt());
  if (step.kind == v1::STEP_KIND_SHIPMENT) {
    after_.clear_shipped_ms();
    after_.clear_ship_day();
    after_.clear_seals();
  } else if (step.kind == v1::STEP_KIND_ACKNOWLEDGEMENT) {
    remove_acknowledgement();
  } else if (step.kind == v1::STEP_KIND_RETURN || step.kind == v1::STEP_KIND_RETURN_RECEIPT) {
    const std::string key = technical_key_of(before_, before_.technical());
    auto technical = context_.transaction.load<v1::TechnicalRecord>(key).value();
    technical.set_closed(false);
    technical.set_cancelled(step.kind == v1::STEP_KIND_RETURN);
    context_.transaction.store(key, technical);
    if (technical.cancelled()) after_.clear_technical();
  } else if (step.kind == v1::STEP_KIND_CLOSING) {
    after_.clear_closing();
    for (const std::string& side : before_.closing())
      if (side != step.entry.on_behalf_of() && !acts_for(context_, actor(side_), side)) after_.add_closing(side);
  } else if (step.kind == v1::STEP_KIND_VOIDING && is_recorded()) {
    set_printed_shipment(after_);
    after_.set_presented_twice(!certificates_in_use(context_, after_.printed_number()).empty());
  }
  return {};
}

void CertificateChange::restore_state() {
  v1::CertificateState state = first_state(context_, after_);
  after_.set_arrived_ms(is_recorded() ? after_.issued_ms() : 0);
  for (const CertificateStep& step : steps_of(after_)) {
    state = state_after(context_, after_, step.kind, state);
    if (step.entry.event() == "cert.arrive") after_.set_arrived_ms(step.entry.at_ms());
  }
  after_.set_state(state);
}

Result<void> CertificateChange::undo(v1::StepKind kind) {
  std::vector<CertificateStep> steps = steps_of(after_);
  if (kind == v1::STEP_KIND_SHIPMENT && inherits_shipment(after_)) {
    TRY_ASSIGN(const v1::CertificateRecord first, first_certificate_of(context_, after_));
    steps.insert(steps.begin(), {kind, after_.history(0), {}})->entry.set_at_ms(first.shipped_ms());
  }
  TRY(require_latest(kind, steps));
  const CertificateStep& step = steps.back();
  const Side side = is_exporters_step(context_, after_, step) ? Side::kExporter : Side::kImporter;
  const std::string entry = concat({"the ", step_label(kind)});
  // A trader that restates its acknowledgement does not make the step young again.
  const std::int64_t entered_ms = (step.lines.empty() ? step.entry : after_.history(step.lines.front())).at_ms();
  if (is_connected_member(context_, actor(side))) {
    TRY(correct_as(side, entered_ms, entry));
  } else {
    // A side that has left the scheme or the ledger cannot propose anything, so the other side does, and a motion signs
    // for it.
    TRY(correct_as(side == Side::kExporter ? Side::kImporter : Side::kExporter, entered_ms, entry));
    side_ = side;
    change_.needed.push_back(
        {side == Side::kExporter ? v1::SIGNER_ROLE_EXPORTER : v1::SIGNER_ROLE_IMPORTER, {actor(side)}});
  }
  // Reviving makes the certificate's own statement again, so its age counts.
  if (!is_in_use(after_)) TRY(correct_as_author());
  change_.record.set_step(kind);
  if (is_adopted(after_)) return remove_adoption(step);
  TRY(invert(step));
  restore_state();
  return {};
}

Result<void> CertificateChange::drop_receipt() {
  if (!is_confirmed(after_)) return {};
  // If the trader's acknowledgement was the receipt, it stays as the trader's word.
  if (!after_.unchecked()) remove_lines(steps_of(after_).back().lines);
  TRY(remove_receipt());
  restore_state();
  return {};
}

Result<void> CertificateChange::cancel() {
  if (!is_in_use(after_))
    return fail(Reason::WRONG_STATE, "number", concat({"the certificate is already ", state_label(after_.state())}),
                "No action is needed.");
  if (!is_recorded()) {
    if (after_.shipped_ms() == 0)
      return fail(Reason::WRONG_STATE, "number", "the certificate has no shipment to cancel",
                  "Void it instead (event cert.void).");
    TRY(undo(v1::STEP_KIND_SHIPMENT));
    after_.set_state(v1::CERTIFICATE_STATE_VOIDED);
    after_.set_presented_twice(false);
    return {};
  }
  TRY(correct_as_author());
  Context voiding = context_;
  voiding.event_name = "cert.void_record";
  if (!require_state(voiding, after_))
    return fail(Reason::WRONG_STATE, "number", concat({"the record is ", state_label(after_.state())}),
                "Its latest step must be undone first" + by_correction("correct.undo") + ".");
  TRY(drop_receipt());
  void_recording(context_, after_);
  // Recording a number again before voiding its first record must not be an easier way to remove an origin.
  for (const v1::CertificateRecord& other : certificates_in_use(context_, after_.printed_number()))
    if (other.importer() == after_.importer() && other.vouched_by() == v1::VOUCHER_IMPORTER_ONLY)
      removed_origins_.add(origins_of(after_).without(origins_of(other)));
  return {};
}

}  // namespace kimberlite::ledger
