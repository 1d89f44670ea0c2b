#include "kimberlite/v1/event.pb.h"
#include "node/ledger/certificate/events.h"
#include "node/ledger/certificate/record.h"
#include "node/ledger/certificate/trade_restrictions.h"

namespace kimberlite::ledger {

Result<void> apply(Context& context, const v1::CertificateArrive& event) {
  TRY_ASSIGN(v1::CertificateRecord certificate, load_as_importer(context, event.number()));
  TRY(require_state(context, certificate));
  certificate.set_state(v1::CERTIFICATE_STATE_ARRIVED);
  certificate.set_arrived_ms(context.now.value);
  note_measures(context, certificate);
  store_certificate(context, certificate);
  return {};
}

}  // namespace kimberlite::ledger
