// The importing office's confirmation of receipt. Under the policy importer_suffices, the same event verifies a receipt
// that the trader has already confirmed. It also adopts a receipt that the exporter recorded (adoption.h).
#include <cstdint>
#include <string>

#include "kimberlite/v1/event.pb.h"
#include "node/ledger/certificate/adoption.h"
#include "node/ledger/certificate/dates.h"
#include "node/ledger/certificate/duplicates.h"
#include "node/ledger/certificate/events.h"
#include "node/ledger/certificate/receipt.h"
#include "node/ledger/certificate/record.h"
#include "node/ledger/certificate/trade_restrictions.h"
#include "node/ledger/certificate/void_and_expire.h"
#include "node/ledger/concat.h"
#include "node/ledger/lookups/key_roles.h"
#include "node/ledger/lookups/leavers.h"
#include "node/ledger/lookups/participants.h"
#include "node/ledger/lookups/tolerance.h"
#include "node/ledger/stock/balances.h"
#include "node/ledger/stored_sentences.h"
#include "node/ledger/values/encrypted_values.h"
#include "proto/base/decimal.h"

namespace kimberlite::ledger {
namespace {

Result<void> require_unconfirmed(const Context& context, const v1::CertificateRecord& certificate) {
  if (!is_confirmed(certificate)) return require_receivable(context, certificate);
  if (certificate.unchecked()) return {};
  return fail(Reason::ALREADY_CONFIRMED, "number",
              concat({"the receipt was already confirmed by ", certificate.receiving_body()}));
}

Result<void> require_acknowledgement(const Context& context, const v1::CertificateRecord& certificate,
                                     const v1::ReceiptConfirm& event) {
  if (certificate.has_acknowledgement() || !event.cause().empty()) return {};
  if (receipt_policy(context.transaction, certificate.importer(), context.now) !=
      v1::RECEIPT_POLICY_IMPORTER_THEN_AUTHORITY)
    return {};
  if (certificate.importer_trader().empty())
    return fail(Reason::ACKNOWLEDGEMENT_MISSING, "number",
                concat({certificate.importer(),
                        " requires the importing trader to acknowledge receipt first, but the certificate names none"}),
                "Give a reason in the field \"cause\" to confirm without an acknowledgement.");
  return fail(Reason::ACKNOWLEDGEMENT_MISSING, "number",
              concat({certificate.importer(), " requires the importing trader to acknowledge receipt first, and ",
                      certificate.importer_trader(), " has not done so"}),
              "Wait for the acknowledgement, or give a reason in the field \"cause\" to confirm without it.");
}

/// Checks a receipt that only the trader has confirmed against the weight that the office measured. If the two weights
/// agree within the tolerance, and the office's weight covers all re-exports so far, the office's figures are stored.
/// Otherwise the receipt is undone and the goods go on hold. A receipt cannot be undone after some of its goods were
/// re-exported; the function then fails with WRONG_STATE.
Result<void> check_importers_receipt(const Context& context, v1::CertificateRecord& certificate,
                                     const ReceivedFigures& figures, const std::string& office) {
  const std::int64_t stated = certificate.received_centicarats();
  const bool agrees =
      !WeightTolerance(context.network.parameters(), context.rules_version).differs(figures.weight_centicarats, stated);
  if (agrees && figures.weight_centicarats >= used_centicarats(certificate)) {
    confirm_with(context, certificate, figures, office);
    certificate.set_unchecked(false);
    return {};
  }
  if (!can_hold_unchecked(certificate))
    return fail(Reason::WRONG_STATE, "weight_centicarats",
                concat({"the weight does not agree with the trader's receipt of ", format_hundredths(stated), " ct"}),
                concat({"Your figures cannot replace the trader's, because ", describe_use(certificate),
                        " from this shipment. Check the weight. If it is correct"}) +
                    (context.has(RulesFeature::kCorrections)
                         ? ", change the receipt" + by_correction("correct.receipt") + "."
                         : " and those re-exports have not been shipped, void their certificates and try again."));
  hold_unchecked(certificate);
  return {};
}

/// Returns true if the event only verifies a trader's receipt whose goods can no longer be held. A ban that was entered
/// since cannot stop them, and would otherwise prevent every check of the receipt.
bool verifies_used_receipt(const Context& context, const v1::CertificateRecord& certificate,
                           const v1::ReceiptConfirm& event) {
  return context.has(RulesFeature::kBansStateTheirStart) && used_centicarats(certificate) > 0 &&
         event.weight_centicarats() <= certificate.received_centicarats() && event.ban_exception().empty();
}

}  // namespace

Result<void> apply(Context& context, const v1::ReceiptConfirm& event) {
  TRY_ASSIGN(v1::CertificateRecord certificate, load_as_importer(context, event.number()));
  if (context.signer.party() != certificate.importer() && is_unconnected(context, certificate.importer()))
    return fail(Reason::NOT_CONNECTED, "number",
                concat({"the importer, ", certificate.importer(), ", does not use this ledger"}),
                "Record its import confirmation instead (event receipt.record)." +
                    (context.has(RulesFeature::kCorrections)
                         ? " If the goods went to another participant, change the importer" +
                               by_correction("correct.certificate") + "."
                         : Remedy::none()));
  TRY(require_named_office(context.signer, event.body()));
  const std::string causes = stored_sentences::join_causes(event.cause(), event.late_cause());
  if (context.has(RulesFeature::kCorrections) && certificate.receipt_vouched_by() == v1::VOUCHER_EXPORTER_ONLY) {
    TRY(adopt_receipt(context, certificate, event));
    store_certificate(context, certificate, causes);
    return {};
  }
  TRY(require_unconfirmed(context, certificate));
  TRY(require_open_receipt(context, certificate));
  TRY(require_no_receipt_of_twin(context, certificate));
  // The importer's date can be behind the exporter's.
  const std::int32_t earliest_day = certificate.issue_day() - context.network.parameters().issue_date_slack_days();
  TRY(local_day(context, {event.receipt_day(), !event.late_cause().empty(), "receipt_day", true}, earliest_day));
  const ReceivedFigures figures{event.weight_centicarats(), event.value_cents(), event.parcels(), event.receipt_day(),
                                &event.encrypted_value()};
  TRY(require_valid_figures(context, figures));
  TRY(check_received_value(context, certificate, event.encrypted_value()));
  TRY(require_no_excess(context, certificate, figures.weight_centicarats));
  TRY(require_acknowledgement(context, certificate, event));
  if (certificate.presented_twice() && event.cause().empty())
    return fail(Reason::DUPLICATE_NUMBER, "cause", "another certificate with this number has been presented",
                "Ask the exporter which one is genuine. If it is this one, give the reason in the field \"cause\".");
  if (!verifies_used_receipt(context, certificate, event)) TRY(pass_bans(context, certificate, event.ban_exception()));
  note_measures(context, certificate);

  if (is_confirmed(certificate))
    TRY(check_importers_receipt(context, certificate, figures, event.body()));
  else
    confirm_with(context, certificate, figures, event.body());
  store_certificate(context, certificate, causes);
  if (certificate.presented_twice()) void_unshipped_twin(context, certificate);
  return {};
}

}  // namespace kimberlite::ledger
