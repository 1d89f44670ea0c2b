// Event handlers for returning a refused shipment. The goods travel back under a technical certificate, which has its
// own number series. When they reach the exporter, the carats of a re-export return to their sources.
#include <optional>

#include "kimberlite/v1/event.pb.h"
#include "node/ledger/certificate/events.h"
#include "node/ledger/certificate/record.h"
#include "node/ledger/certificate/sources.h"
#include "node/ledger/concat.h"
#include "node/ledger/lookups/registries.h"
#include "node/ledger/state_key.h"

namespace kimberlite::ledger {

Result<void> apply(Context& context, const v1::TechnicalIssue& event) {
  TRY_ASSIGN(v1::CertificateRecord certificate, load_as_importer(context, event.number()));
  TRY(require_state(context, certificate));
  if (context.transaction.contains(key_of<v1::TechnicalRecord>(event.technical())))
    return fail(Reason::DUPLICATE_NUMBER, "technical",
                concat({"the technical certificate ", event.technical(),
                        " is already on the ledger. To return these refused goods, use a technical certificate number "
                        "that has never been used."}));

  if (context.has(RulesFeature::kTechnicalNumberNeedsOwnPrefix) &&
      prefix_holder(context, event.technical()) != context.signer.party())
    return fail(Reason::PREFIX_MISMATCH, "technical",
                concat({"the prefix of this number is not assigned to ", context.signer.party(),
                        ". Use your own participant's prefix in the number of the technical certificate (the document "
                        "for returning refused goods)."}));

  v1::TechnicalRecord technical;
  technical.set_technical(event.technical());
  technical.set_number(event.number());
  technical.set_issued_by(context.signer.party());
  technical.set_cause(event.cause());
  context.transaction.store(key_of<v1::TechnicalRecord>(event.technical()), technical);

  certificate.set_state(v1::CERTIFICATE_STATE_RETURNING);
  certificate.set_technical(event.technical());
  store_certificate(context, certificate, event.cause());
  return {};
}

Result<void> apply(Context& context, const v1::TechnicalClose& event) {
  TRY_ASSIGN(v1::CertificateRecord certificate, load_as_exporter(context, event.number()));
  std::optional<v1::TechnicalRecord> technical = context.transaction.find<v1::TechnicalRecord>(event.technical());
  if (!technical || technical->number() != event.number())
    return fail(Reason::WRONG_STATE, "technical",
                concat({"no technical certificate ", event.technical(), " was issued for ", event.number(),
                        ". Check both numbers. The technical certificate is the document that the importer issued to ",
                        "return the refused goods."}));
  TRY(require_state(context, certificate));

  technical->set_closed(true);
  context.transaction.store(key_of<v1::TechnicalRecord>(event.technical()), *technical);
  return_draws(context, certificate);
  certificate.set_state(v1::CERTIFICATE_STATE_RETURNED);
  store_certificate(context, certificate);
  return {};
}

}  // namespace kimberlite::ledger
