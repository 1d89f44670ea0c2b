// Amendments of a receipt, and of one of its supplements.
#include <algorithm>
#include <cstdint>
#include <string>
#include <vector>

#include "node/ledger/certificate/adoption.h"
#include "node/ledger/certificate/dates.h"
#include "node/ledger/certificate/deliveries.h"
#include "node/ledger/certificate/receipt.h"
#include "node/ledger/certificate/record.h"
#include "node/ledger/concat.h"
#include "node/ledger/corrections/certificate_change.h"
#include "node/ledger/values/encrypted_values.h"
#include "proto/base/assert.h"
#include "proto/base/civil_time.h"
#include "proto/confidential/value.h"

namespace kimberlite::ledger {
namespace {

/// Corrections must never fill the record.
constexpr int kSplitDeliveriesMax = 15;

/// Returns the position of a supplement in the certificate's `deliveries`.
Result<int> position_of_delivery(const v1::CertificateRecord& certificate, const std::string& id) {
  if (id.empty())
    return fail(Reason::MISSING_FIELD, "supplement", "this change applies only to a supplement",
                "Give its id, or undo the whole receipt" + by_correction("correct.undo") + ".");
  for (int index = 0; index < certificate.deliveries_size(); ++index)
    if (certificate.deliveries(index).id() == id) return index;
  if (std::ranges::count(certificate.supplements(), id) > 0)
    return fail(Reason::CORRECTION_NOT_ALLOWED, "supplement", concat({"the ledger has no separate figures for ", id}),
                "It is older than rules version 5, or an office's check replaced it. Omit this field, and give the "
                "totals of the receipt.");
  return fail(Reason::NOT_FOUND, "supplement", concat({"the receipt has no supplement ", id}),
              "Check the id, which the certificate's record lists. To split a new delivery off the first one, also "
              "keep the totals (keep_totals).");
}

/// Replaces the part `from` of the receipt's totals with `to`.
Result<void> replace_in_totals(const Context& context, v1::CertificateRecord& certificate, const v1::Delivery& from,
                               const ReceivedFigures& to) {
  // A correction of the totals may have left no parcel for the first delivery.
  const std::uint32_t other_parcels =
      certificate.received_parcels() - std::min(from.parcels(), certificate.received_parcels());
  const ReceivedFigures totals{certificate.received_centicarats() - from.weight_centicarats() + to.weight_centicarats,
                               certificate.received_value_cents() - from.value_cents() + to.value_cents,
                               std::max(other_parcels + to.parcels, 1U)};
  TRY(require_valid_figures(context, totals));
  certificate.set_received_centicarats(totals.weight_centicarats);
  certificate.set_received_value_cents(totals.value_cents);
  certificate.set_received_parcels(totals.parcels);
  return {};
}

/// Gives the first delivery its new confidential value, if the event moves dollars to or from a later one.
Result<void> move_first_value(const Context& context, const v1::CertificateRecord& before, v1::CertificateRecord& after,
                              const v1::CorrectReceipt& event) {
  if (!event.keep_totals() || std::ranges::equal(before.received_values(), after.received_values(), is_same_value)) {
    if (!event.has_first_value()) return {};
    return fail(Reason::CORRECTION_NOT_ALLOWED, "first_value",
                "this correction moves no dollars to or from the first delivery", "Omit this field.");
  }
  if (!event.has_first_value())
    return fail(Reason::VALUE_NOT_ENCRYPTED, "first_value",
                "to keep the total value, the event needs the new value of the first delivery",
                "Encrypt it with the kimberlite command, or with /v1/complete of your own node.");
  TRY(check_received_value(context, after, event.first_value()));
  // A repeated commitment would keep its booking, although that belongs to other goods.
  if (std::ranges::count(before.received_values(), event.first_value().commitment(),
                         &v1::ConfidentialValue::commitment) > 0)
    return fail(Reason::BAD_AMOUNT, "first_value.commitment", "the receipt already has this encrypted value",
                "Encrypt the value again.");
  return replace_received_value(after, 0, event.first_value());
}

}  // namespace

Result<void> CertificateChange::correct_as_receiver(std::int64_t entered_ms) {
  const bool is_from_paper = after_.receipt_vouched_by() == v1::VOUCHER_EXPORTER_ONLY;
  TRY(correct_as(is_from_paper ? Side::kExporter : Side::kImporter, entered_ms, "the receipt"));
  // Undoing the adoption would leave the new figures as the exporter's word.
  if (is_adopted(after_)) change_.needed.push_back({v1::SIGNER_ROLE_EXPORTER, {actor(Side::kExporter)}});
  return {};
}

void CertificateChange::vouch_for_receipt(const std::string& cause) {
  if (!after_.unchecked()) return;
  Context confirming = context_;
  confirming.event_name = "receipt.confirm";
  add_history_line(confirming, after_, cause);
  after_.set_unchecked(false);
  after_.set_receiving_body(context_.signer.holder());
}

Result<void> CertificateChange::add_empty_supplement(const v1::CorrectReceipt& event) {
  if (event.receipt_day() == 0)
    return fail(Reason::MISSING_FIELD, "receipt_day", "a new delivery needs a date", "State when these goods arrived.");
  if (after_.deliveries_size() >= kSplitDeliveriesMax)
    return fail(Reason::RECORD_FULL, "supplement", "the receipt has too many deliveries",
                "Move the goods to an existing one of the same quarter.");
  TRY(add_received_value(context_, after_, event.encrypted_value()));
  after_.add_supplements(event.supplement());
  v1::Delivery& delivery = *after_.add_deliveries();
  delivery.set_id(event.supplement());
  delivery.set_entered_ms(context_.now.value);
  Context supplementing = context_;
  supplementing.event_name = "receipt.supplement";
  add_history_line(supplementing, after_, event.cause());
  return {};
}

Result<void> CertificateChange::amend_supplement(const v1::CorrectReceipt& event) {
  if (event.keep_totals()) vouch_for_receipt(event.cause());
  if (event.keep_totals() && !event.cancel() && !event.supplement().empty() &&
      std::ranges::count(after_.supplements(), event.supplement()) == 0)
    TRY(add_empty_supplement(event));
  TRY_ASSIGN(const int position, position_of_delivery(after_, event.supplement()));
  v1::Delivery& delivery = *after_.mutable_deliveries(position);
  const std::vector<Supplement> supplements = standing_supplements(after_);
  const auto supplement = std::ranges::find(supplements, &delivery, &Supplement::delivery);
  KIMBERLITE_ASSERT(supplement != supplements.end(), "every delivery has a line in the history");
  // Carats can move between deliveries, so after any correction each of them is as old as the receipt.
  const bool is_untouched = !event.keep_totals() && after_.receipt_corrections() == 0;
  TRY(correct_as_receiver(is_untouched ? delivery.entered_ms() : after_.received_ms()));
  change_.record.set_supplement(event.supplement());
  const int value_position = after_.received_values_size() - after_.deliveries_size() + position;

  if (event.cancel()) {
    // Nodes decrypt the value of every accepted event, so none may pass unchecked.
    if (event.has_encrypted_value())
      return fail(Reason::CORRECTION_NOT_ALLOWED, "encrypted_value", "a cancellation has no value", "Omit it.");
    if (!event.keep_totals()) TRY(replace_in_totals(context_, after_, delivery, {}));
    if (after_.has_declared_value()) after_.mutable_received_values()->DeleteSubrange(value_position, 1);
    after_.mutable_deliveries()->DeleteSubrange(position, 1);
    auto& ids = *after_.mutable_supplements();
    ids.erase(std::remove(ids.begin(), ids.end(), event.supplement()), ids.end());
    remove_lines({supplement->line});
    return {};
  }

  const ReceivedFigures figures{event.weight_centicarats(), event.value_cents(), event.parcels()};
  TRY(require_valid_figures(context_, figures));
  if (event.keep_totals() && figures.parcels > after_.received_parcels())
    return fail(Reason::BAD_AMOUNT, "parcels", "a delivery cannot have more parcels than the whole receipt",
                "Check the number.");
  if (!event.keep_totals()) TRY(replace_in_totals(context_, after_, delivery, figures));
  delivery.set_weight_centicarats(figures.weight_centicarats);
  delivery.set_value_cents(figures.value_cents);
  delivery.set_parcels(figures.parcels);
  if (after_.has_declared_value() && event.has_encrypted_value() &&
      !is_same_value(event.encrypted_value(), after_.received_values(value_position))) {
    TRY(check_received_value(context_, after_, event.encrypted_value()));
    TRY(replace_received_value(after_, value_position, event.encrypted_value()));
  }
  if (event.receipt_day() == 0) return {};
  TRY_ASSIGN(const std::int32_t day, delivery_day(context_, after_, event.receipt_day(), true));
  delivery.set_receipt_day(day);
  return {};
}

Result<void> CertificateChange::amend_receipt(const v1::CorrectReceipt& event) {
  TRY(require_state(context_, after_));
  if (!event.supplement().empty() || event.cancel() || event.keep_totals() || event.has_first_value()) {
    TRY(amend_supplement(event));
    return move_first_value(context_, before_, after_, event);
  }
  TRY(correct_as_receiver(after_.received_ms()));
  TRY(require_valid_figures(context_, {event.weight_centicarats(), event.value_cents(), event.parcels()}));
  after_.set_received_centicarats(event.weight_centicarats());
  after_.set_received_value_cents(event.value_cents());
  after_.set_received_parcels(event.parcels());
  const bool repeats_value =
      after_.received_values_size() == 1 && is_same_value(event.encrypted_value(), after_.received_values(0));
  if (event.has_encrypted_value() && !repeats_value) {
    TRY(check_received_value(context_, after_, event.encrypted_value()));
    if (event.without_supplements() && after_.received_values_size() > 1)
      TRY(replace_received_value(after_, 0, event.encrypted_value()));
    else if (after_.deliveries().empty())
      set_received_value(after_, event.encrypted_value());
    else
      return fail(Reason::BAD_AMOUNT, "value_cents",
                  "the later deliveries keep their own values, which could not be subtracted from this one",
                  "Give the total of all deliveries, or give the value of the first one and set without_supplements.");
  }
  if (!is_unchanged()) vouch_for_receipt(event.cause());
  if (event.receipt_day() == 0 || event.receipt_day() == after_.receipt_day()) return {};
  const std::int32_t earliest =
      after_.ship_day() != 0 ? std::min(after_.ship_day(), after_.issue_day()) : after_.issue_day();
  TRY(local_day(context_, {event.receipt_day(), true, "receipt_day", true},
                earliest - context_.network.parameters().issue_date_slack_days()));
  for (const v1::Delivery& delivery : after_.deliveries())
    if (delivery.receipt_day() < event.receipt_day())
      return fail(Reason::BAD_DATES, "receipt_day",
                  concat({"the first delivery cannot follow the supplement ", delivery.id(), " of ",
                          format_date(delivery.receipt_day())}),
                  "Check the date, or change that supplement first.");
  after_.set_receipt_day(event.receipt_day());
  return {};
}

}  // namespace kimberlite::ledger
