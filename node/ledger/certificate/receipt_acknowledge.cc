// The importing trader's acknowledgement of receipt, and its effect under each of the three receipt policies.
#include "kimberlite/v1/event.pb.h"
#include "node/ledger/certificate/duplicates.h"
#include "node/ledger/certificate/events.h"
#include "node/ledger/certificate/receipt.h"
#include "node/ledger/certificate/record.h"
#include "node/ledger/certificate/trade_restrictions.h"
#include "node/ledger/concat.h"
#include "node/ledger/lookups/leavers.h"
#include "node/ledger/lookups/participants.h"

namespace kimberlite::ledger {
namespace {

/// How often a trader can correct its acknowledgement. The limit leaves space in the record for other parties.
constexpr int kRestatementsMax = 3;

/// Moves the trader's acknowledgement to the earlier ones, so that it can give a new one. If that acknowledgement alone
/// confirmed the receipt, undoes the receipt.
Result<void> retract_acknowledgement(const Context& context, v1::CertificateRecord& certificate) {
  const auto refuse = [](std::string_view more, const Remedy& remedy = {}) {
    return fail(Reason::ALREADY_ACKNOWLEDGED, "number",
                concat({"the importing trader has already acknowledged receipt", more}), remedy);
  };
  if (!context.has(RulesFeature::kRestatedAcknowledgements)) return refuse("");
  const bool comes_in_parts =
      certificate.state() == v1::CERTIFICATE_STATE_CONFIRMED_SHORT || !certificate.supplements().empty();
  if (is_confirmed(certificate) && !certificate.unchecked() && comes_in_parts)
    return refuse("",
                  "Report each later delivery to the importing office, which records it. If you disagree with the "
                  "office's figures, dispute the receipt (event receipt.dispute).");
  if (is_confirmed(certificate) && !certificate.unchecked())
    return refuse(", and an office has confirmed it", "If you disagree, dispute the receipt (event receipt.dispute).");
  if (is_confirmed(certificate) && (!can_hold_unchecked(certificate) || !certificate.supplements().empty()))
    return refuse(", and a re-export, a write-off or a later delivery relies on it",
                  "Ask the importing office to check the receipt.");
  if (certificate.earlier_acknowledgements_size() >= kRestatementsMax)
    return refuse(concat({", and has corrected it ", std::to_string(kRestatementsMax), " times, which is the maximum"}),
                  "Give the right figures to the importing office.");
  *certificate.add_earlier_acknowledgements() = certificate.acknowledgement();
  if (!is_confirmed(certificate)) return {};
  TRY(require_open_receipt(context, certificate));
  clear_receipt(certificate);
  certificate.set_state(certificate.arrived_ms() == 0 ? v1::CERTIFICATE_STATE_SHIPPED : v1::CERTIFICATE_STATE_ARRIVED);
  return {};
}

/// Updates the certificate's state after the trader's acknowledgement, according to the importing participant's receipt
/// policy:
/// - authority_only: the state does not change.
/// - importer_then_authority: the goods go on hold if they differ from the declaration by more than the tolerance.
/// - importer_suffices: the receipt is confirmed, even if goods are missing. Excess weight, a ban or a duplicate number
///   puts the goods on hold instead.
/// Held goods stay held under every policy, because only the importing office can end a hold.
void apply_policy(const Context& context, v1::CertificateRecord& certificate, const ReceivedFigures& figures) {
  const v1::ReceiptPolicy policy = receipt_policy(context.transaction, certificate.importer(), context.now);
  if (policy == v1::RECEIPT_POLICY_AUTHORITY_ONLY || certificate.state() == v1::CERTIFICATE_STATE_HELD) return;
  const bool excess = exceeds_declared(context, certificate, figures.weight_centicarats);
  const bool missing = is_incomplete(context, certificate, figures);
  const bool confirms = policy == v1::RECEIPT_POLICY_IMPORTER_SUFFICES && !excess;
  const bool needs_office = confirms && context.has(RulesFeature::kOriginSets) &&
                            (certificate.presented_twice() || !require_no_ban(context, certificate) ||
                             !require_no_receipt_of_twin(context, certificate));
  if (confirms && !needs_office) {
    confirm_with(context, certificate, figures, "");
    certificate.set_unchecked(true);
  } else if (excess || missing || needs_office) {
    certificate.set_state(v1::CERTIFICATE_STATE_HELD);
  }
}

}  // namespace

Result<void> apply(Context& context, const v1::ReceiptAcknowledge& event) {
  TRY_ASSIGN(v1::CertificateRecord certificate, load_certificate(context, event.number()));
  const ReceivedFigures figures{event.weight_centicarats(), event.value_cents(), event.parcels()};
  TRY(require_importing_trader(context, certificate));
  if (certificate.has_acknowledgement()) TRY(retract_acknowledgement(context, certificate));
  TRY(require_receivable(context, certificate));
  TRY(require_valid_figures(context, figures));
  if (event.seals_intact() && event.seals_unreported())
    return fail(Reason::FIELD_OUT_OF_RANGE, "seals_unreported", "the seals cannot be both intact and unreported",
                "Choose one.");

  v1::Acknowledgement& acknowledgement = *certificate.mutable_acknowledgement();
  acknowledgement.set_trader(context.signer.holder());
  acknowledgement.set_weight_centicarats(event.weight_centicarats());
  acknowledgement.set_value_cents(event.value_cents());
  acknowledgement.set_parcels(event.parcels());
  acknowledgement.set_seals_intact(event.seals_intact());
  acknowledgement.set_seals_unreported(event.seals_unreported());
  acknowledgement.set_at_ms(context.now.value);
  apply_policy(context, certificate, figures);
  store_certificate(context, certificate);
  return {};
}

}  // namespace kimberlite::ledger
