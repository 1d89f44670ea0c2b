// The event handler that replaces a lost certificate. The new certificate takes over the weight, the sources, the
// shipment date and the bookings, so that the shipment counts only once in the statistics.
#include <cstdint>
#include <string>
#include <string_view>
#include <utility>

#include "kimberlite/v1/event.pb.h"
#include "node/ledger/certificate/dates.h"
#include "node/ledger/certificate/duplicates.h"
#include "node/ledger/certificate/events.h"
#include "node/ledger/certificate/record.h"
#include "node/ledger/certificate/ship.h"
#include "node/ledger/certificate/trade_restrictions.h"
#include "node/ledger/concat.h"
#include "node/ledger/controls/mines.h"
#include "node/ledger/controls/notes.h"
#include "node/ledger/lookups/participants.h"
#include "node/ledger/lookups/registries.h"
#include "node/ledger/state_key.h"
#include "proto/base/civil_time.h"

namespace kimberlite::ledger {
namespace {

Result<v1::CertificateRecord> load_lost(const Context& context, const v1::CertificateReplace& event) {
  Result<v1::CertificateRecord> lost = load_as_exporter(context, event.replaces());
  if (lost)
    if (Result<void> state = require_state(context, *lost); !state) lost = std::unexpected(state.error());
  if (!lost) lost.error().field = "replaces";
  return lost;
}

Result<void> require_goods_may_leave(const Context& context, const v1::CertificateRecord& lost) {
  TRY(require_from_open_areas(context, lost));
  return context.has(RulesFeature::kReplacementChecksTradeBars) ? require_may_trade(context, lost) : Result<void>();
}

/// Lets a shipment that left before the restriction `bar` complete, unless the new paper could cover other goods. It
/// could if it were valid for longer, or if the importer could not see that the lost one is no longer valid.
Result<void> check_despite_restriction(const Context& context, const v1::CertificateRecord& lost,
                                       std::int32_t expiry_day, const Error& bar) {
  const std::string importer = acting_participant(context, lost.importer());
  if (bar.reason == Reason::TOO_COSTLY || !is_member(context, context.signer.party()) || !is_member(context, importer))
    return std::unexpected(bar);
  const auto refuse = [&](const char* field, std::string_view consequence, const Remedy& remedy) {
    return fail(bar.reason, field, concat({"these goods could not be exported today, ", consequence}), remedy);
  };
  const auto may_leave = [&](const Context& then) { return require_goods_may_leave(then, lost); };
  if (!require_allowed_during(context, day_of_shipment(lost), "", may_leave))
    return refuse("replaces", "nor on their date of shipment", "Ask the importer to hold them if they arrive.");
  if (is_unconnected(context, importer))
    return refuse(
        "replaces", "and the importer is not connected, so a second certificate could be used for other goods",
        "Undo the loss" + by_correction("correct.undo") + ", and send the importing authority a copy of the first.");
  if (lost.expiry_day() <= today(context))
    return refuse("replaces", "so the certificate's validity cannot be renewed",
                  "The importer can still record the arrival under the lost number (event cert.arrive).");
  if (expiry_day <= lost.expiry_day()) return {};
  return refuse("expiry_day", "so the replacement must expire with the lost certificate",
                concat({"Give the expiry date ", format_date(lost.expiry_day()), "."}));
}

Result<void> check_replacement(const Context& context, const v1::CertificateRecord& lost,
                               const v1::CertificateReplace& event) {
  TRY(require_unissued(context, event.number()));
  if (event.weight_centicarats() != lost.weight_centicarats() || event.value_cents() != lost.value_cents() ||
      event.importer() != lost.importer())
    return fail(Reason::REPLACEMENT_DIFFERS, "replaces",
                "the weight, value or importer differs from the lost certificate");
  TRY(require_own_number(context, event.number()));
  TRY(require_dates(context, event.issue_day(), event.expiry_day()));
  Result<void> allowed = require_goods_may_leave(context, lost);
  if (allowed || !context.has(RulesFeature::kReplacementAfterRestriction)) return allowed;
  return check_despite_restriction(context, lost, event.expiry_day(), allowed.error());
}

}  // namespace

Result<void> apply(Context& context, const v1::CertificateReplace& event) {
  TRY_ASSIGN(v1::CertificateRecord lost, load_lost(context, event));
  TRY(check_replacement(context, lost, event));

  v1::CertificateRecord record = lost;
  record.set_number(event.number());
  record.set_state(v1::CERTIFICATE_STATE_SHIPPED);
  record.set_issue_day(event.issue_day());
  record.set_expiry_day(event.expiry_day());
  record.set_issued_ms(context.now.value);
  record.set_replaces(event.replaces());
  record.clear_history();
  record.clear_presented_twice();
  record.clear_revision();
  record.clear_revision_envelope_id();
  if (lost.corrections() > 0) record.set_replaces_corrected(true);
  record.clear_corrections();
  record.clear_last_correction();
  record.clear_receipt_corrections();
  record.clear_proposals();
  // The search for an export note has a limit, and the goods must not lose their mines.
  if (context.has(RulesFeature::kClosuresFollowNotes) && find_export_note(context.transaction, lost) &&
      !find_export_note(context.transaction, record))
    return fail(Reason::RECORD_FULL, "replaces", "this certificate has been replaced too often to keep its export note",
                "If the goods or the certificate are found, undo the loss" + by_correction("correct.undo") + ".");
  store_certificate(context, record);
  update_duplicate_flags(context, event.number());

  lost.set_state(v1::CERTIFICATE_STATE_REPLACED);
  lost.clear_sources();
  lost.clear_bookings();
  lost.set_replaced_by(event.number());
  store_certificate(context, lost);
  return {};
}

}  // namespace kimberlite::ledger
