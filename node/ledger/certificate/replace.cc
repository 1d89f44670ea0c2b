// The event handler that replaces a lost certificate. The new certificate takes over the weight, the sources, the
// shipment date and the bookings, so that the shipment counts only once in the statistics.
#include <string>
#include <utility>

#include "kimberlite/v1/event.pb.h"
#include "node/ledger/certificate/dates.h"
#include "node/ledger/certificate/duplicates.h"
#include "node/ledger/certificate/events.h"
#include "node/ledger/certificate/record.h"
#include "node/ledger/certificate/trade_restrictions.h"
#include "node/ledger/concat.h"
#include "node/ledger/controls/mines.h"
#include "node/ledger/controls/notes.h"
#include "node/ledger/lookups/registries.h"
#include "node/ledger/state_key.h"

namespace kimberlite::ledger {
namespace {

Result<v1::CertificateRecord> load_lost(const Context& context, const v1::CertificateReplace& event) {
  Result<v1::CertificateRecord> lost = load_as_exporter(context, event.replaces());
  if (lost)
    if (Result<void> state = require_state(context, *lost); !state) lost = std::unexpected(state.error());
  if (!lost) lost.error().field = "replaces";
  return lost;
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
  TRY(require_from_open_areas(context, lost));
  return context.has(RulesFeature::kReplacementChecksTradeBars) ? require_may_trade(context, lost) : Result<void>();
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
  // The search for an export note passes only a few replacements, and the goods must not lose their mines.
  if (context.has(RulesFeature::kClosuresFollowNotes) && find_export_note(context, lost) &&
      !find_export_note(context, record))
    return fail(Reason::RECORD_FULL, "replaces",
                "this certificate has been replaced too often to keep its export note. If the goods or the certificate "
                "are found, undo the loss (event correct.undo).");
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
