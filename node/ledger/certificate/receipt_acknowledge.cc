// The importing trader's acknowledgement of receipt, and its effect under each of the three receipt policies.
#include "kimberlite/v1/event.pb.h"
#include "node/ledger/certificate/events.h"
#include "node/ledger/certificate/receipt.h"
#include "node/ledger/certificate/record.h"
#include "node/ledger/concat.h"
#include "node/ledger/lookups/key_roles.h"
#include "node/ledger/lookups/participants.h"

namespace kimberlite::ledger {
namespace {

Result<void> require_importing_trader(const Context& context, const v1::CertificateRecord& certificate) {
  const v1::KeyRecord& signer = context.signer;
  const bool named = signer.kind() == v1::KEY_KIND_TRADER && signer.party() == certificate.importer() &&
                     signer.holder() == certificate.importer_trader();
  if (named) return {};
  return fail(Reason::NOT_THE_IMPORTER, "number",
              concat({"this event must be signed by the importing trader on the certificate (", certificate.importer(),
                      " ", certificate.importer_trader(), "), not by ", describe_signer(signer)}));
}

Result<void> check_acknowledgement(const Context& context, const v1::CertificateRecord& certificate,
                                   const ReceivedFigures& figures) {
  TRY(require_importing_trader(context, certificate));
  if (certificate.has_acknowledgement())
    return fail(Reason::ALREADY_ACKNOWLEDGED, "number", "the importing trader has already acknowledged receipt");
  TRY(require_receivable(context, certificate));
  return require_valid_figures(context, figures);
}

/// Updates the certificate's state after the trader's acknowledgement, according to the importing participant's receipt
/// policy:
/// - authority_only: the state does not change.
/// - importer_then_authority: the goods go on hold if they differ from the declaration by more than the tolerance.
/// - importer_suffices: the receipt is confirmed, even if goods are missing. Excess weight puts the goods on hold
///   instead.
/// Held goods stay held under every policy, because only the importing office can end a hold.
void apply_policy(const Context& context, v1::CertificateRecord& certificate, const ReceivedFigures& figures) {
  const v1::ReceiptPolicy policy = receipt_policy(context.transaction, certificate.importer(), context.now);
  if (policy == v1::RECEIPT_POLICY_AUTHORITY_ONLY || certificate.state() == v1::CERTIFICATE_STATE_HELD) return;
  const bool excess = exceeds_declared(context, certificate, figures.weight_centicarats);
  const bool missing = is_incomplete(context, certificate, figures);
  if (policy == v1::RECEIPT_POLICY_IMPORTER_SUFFICES && !excess) {
    confirm_with(context, certificate, figures, "");
    certificate.set_unchecked(true);
  } else if (excess || missing) {
    certificate.set_state(v1::CERTIFICATE_STATE_HELD);
  }
}

}  // namespace

Result<void> apply(Context& context, const v1::ReceiptAcknowledge& event) {
  TRY_ASSIGN(v1::CertificateRecord certificate, load_certificate(context, event.number()));
  const ReceivedFigures figures{event.weight_centicarats(), event.value_cents(), event.parcels()};
  TRY(check_acknowledgement(context, certificate, figures));

  v1::Acknowledgement& acknowledgement = *certificate.mutable_acknowledgement();
  acknowledgement.set_trader(context.signer.holder());
  acknowledgement.set_weight_centicarats(event.weight_centicarats());
  acknowledgement.set_value_cents(event.value_cents());
  acknowledgement.set_parcels(event.parcels());
  acknowledgement.set_seals_intact(event.seals_intact());
  acknowledgement.set_at_ms(context.now.value);
  apply_policy(context, certificate, figures);
  store_certificate(context, certificate);
  return {};
}

}  // namespace kimberlite::ledger
