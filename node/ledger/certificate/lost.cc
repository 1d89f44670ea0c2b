#include "kimberlite/v1/event.pb.h"
#include "node/ledger/certificate/events.h"
#include "node/ledger/certificate/record.h"

namespace kimberlite::ledger {

Result<void> apply(Context& context, const v1::CertificateLost& event) {
  TRY_ASSIGN(v1::CertificateRecord certificate, load_certificate(context, event.number()));
  TRY(require_either_side(context, certificate));
  TRY(require_state(context, certificate));
  certificate.set_state(v1::CERTIFICATE_STATE_LOST);
  store_certificate(context, certificate, event.cause());
  return {};
}

}  // namespace kimberlite::ledger
