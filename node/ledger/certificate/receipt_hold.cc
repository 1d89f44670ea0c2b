// Event handlers by which the importing office holds goods temporarily or refuses them.
#include "kimberlite/v1/event.pb.h"
#include "node/ledger/certificate/events.h"
#include "node/ledger/certificate/receipt.h"
#include "node/ledger/certificate/record.h"
#include "node/ledger/concat.h"

namespace kimberlite::ledger {

Result<void> apply(Context& context, const v1::ReceiptHold& event) {
  TRY_ASSIGN(v1::CertificateRecord certificate, load_as_importer(context, event.number()));
  if (can_hold_unchecked(certificate)) {
    hold_unchecked(certificate);
  } else {
    if (is_confirmed(certificate))
      return fail(
          Reason::WRONG_STATE, "number",
          concat({"the receipt was already confirmed by ",
                  certificate.unchecked() ? "the importing trader" : certificate.receiving_body(),
                  ". If a re-export already uses these goods, they cannot be held. Otherwise, the confirming office "
                  "must first ",
                  context.has(RulesFeature::kCorrections)
                      ? "undo its receipt (event correct.undo)."
                      : "withdraw its receipt (event receipt.withdraw), before the deadline for withdrawals."}));
    TRY(require_state(context, certificate));
    certificate.set_state(v1::CERTIFICATE_STATE_HELD);
  }
  store_certificate(context, certificate, event.cause());
  return {};
}

Result<void> apply(Context& context, const v1::ReceiptRefuse& event) {
  TRY_ASSIGN(v1::CertificateRecord certificate, load_as_importer(context, event.number()));
  TRY(require_state(context, certificate));
  certificate.set_state(v1::CERTIFICATE_STATE_REFUSED);
  store_certificate(context, certificate, event.cause());
  return {};
}

}  // namespace kimberlite::ledger
