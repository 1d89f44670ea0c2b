// The event handler for the late arrival of goods that were missing from a confirmed shipment. The total received never
// exceeds the declared weight plus the tolerance.
#include <algorithm>
#include <cstdint>
#include <optional>

#include "kimberlite/v1/event.pb.h"
#include "node/ledger/certificate/deliveries.h"
#include "node/ledger/certificate/events.h"
#include "node/ledger/certificate/receipt.h"
#include "node/ledger/certificate/record.h"
#include "node/ledger/certificate/trade_restrictions.h"
#include "node/ledger/lookups/amounts.h"
#include "node/ledger/stored_sentences.h"
#include "node/ledger/values/encrypted_values.h"
#include "proto/base/decimal.h"

namespace kimberlite::ledger {

Result<void> apply(Context& context, const v1::ReceiptSupplement& event) {
  TRY_ASSIGN(v1::CertificateRecord certificate, load_as_importer(context, event.number()));
  if (context.has(RulesFeature::kSupplementNeedsId) && event.id().empty())
    return fail(Reason::MISSING_FIELD, "id",
                "a supplement (goods that arrive later to complete a short delivery) needs an id, so that it cannot be "
                "counted twice",
                "Give this delivery an id that you have not used for this certificate.");
  auto& supplements = *certificate.mutable_supplements();
  if (std::ranges::contains(supplements, event.id()))
    return fail(Reason::EXISTS_ALREADY, "id",
                "the supplement " + event.id() + " was already added to the goods received under this certificate",
                "For a further delivery, use another id.");
  TRY(require_state(context, certificate));
  const ReceivedFigures figures{event.weight_centicarats(), event.value_cents(), event.parcels()};
  TRY(require_valid_figures(context, figures));
  const auto weight = checked_add(certificate.received_centicarats(), figures.weight_centicarats);
  if (!weight) return fail(Reason::BAD_AMOUNT, "weight_centicarats", "the total weight received is too large");
  const auto value = checked_add(certificate.received_value_cents(), figures.value_cents);
  if (!value) return fail(Reason::BAD_AMOUNT, "value_cents", "the total value received is too large");
  // This cannot overflow, because each term is at most kParcelsMax.
  const std::uint32_t parcels = certificate.received_parcels() + figures.parcels;
  TRY(require_received_value(*value));
  TRY(require_received_parcels(parcels));
  TRY(require_no_excess(context, certificate, *weight));
  if (context.has(RulesFeature::kSupplementPassesBans)) TRY(pass_bans(context, certificate, event.ban_exception()));
  TRY(add_received_value(context, certificate, event.encrypted_value()));

  if (!event.id().empty()) *supplements.Add() = event.id();
  certificate.set_received_centicarats(*weight);
  certificate.set_received_value_cents(*value);
  certificate.set_received_parcels(parcels);
  if (context.has(RulesFeature::kCorrections)) {
    TRY_ASSIGN(const std::int32_t day,
               delivery_day(context, certificate, event.receipt_day(), !event.late_cause().empty()));
    v1::Delivery& delivery = *certificate.add_deliveries();
    delivery.set_id(event.id());
    delivery.set_entered_ms(context.now.value);
    delivery.set_receipt_day(day);
    delivery.set_weight_centicarats(figures.weight_centicarats);
    delivery.set_value_cents(figures.value_cents);
    delivery.set_parcels(figures.parcels);
    certificate.set_receipt_changed_ms(context.now.value);
  }
  if (!is_incomplete(context, certificate, {*weight, *value, parcels}))
    certificate.set_state(v1::CERTIFICATE_STATE_CONFIRMED);
  store_certificate(context, certificate, stored_sentences::join_causes(event.late_cause(), event.ban_exception()));
  return {};
}

}  // namespace kimberlite::ledger
