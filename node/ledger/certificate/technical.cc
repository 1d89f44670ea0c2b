// Event handlers for returning a refused shipment. The goods travel back under a technical certificate, which has its
// own number series. When they reach the exporter, the carats of a re-export return to their sources.
#include "node/ledger/certificate/technical.h"

#include <algorithm>
#include <optional>
#include <string>

#include "kimberlite/v1/event.pb.h"
#include "node/ledger/certificate/events.h"
#include "node/ledger/certificate/record.h"
#include "node/ledger/certificate/sources.h"
#include "node/ledger/concat.h"
#include "node/ledger/lookups/participants.h"
#include "node/ledger/lookups/registries.h"
#include "node/ledger/state_key.h"
#include "proto/base/formats.h"

namespace kimberlite::ledger {
namespace {

/// Returns the state key of a technical certificate. One that the exporter recorded on the importer's behalf is also
/// keyed by the exporter, so that a typing error cannot occupy another shipment's number.
std::string technical_key(const v1::CertificateRecord& certificate, const std::string& technical, bool is_recorded) {
  return key_of<v1::TechnicalRecord>(is_recorded ? concat({technical, "-", certificate.exporter()}) : technical);
}

bool has_recorded_return(const v1::CertificateRecord& certificate) {
  return std::ranges::any_of(certificate.history(), [](const v1::HistoryLine& line) {
    return line.event() == "tech.issue" && !line.on_behalf_of().empty();
  });
}

/// Loads the certificate for the exporter or, if the exporter is not connected, for the importer on its behalf.
Result<v1::CertificateRecord> load_returning(const Context& context, const std::string& number) {
  if (!is_recorded_id(number) && !context.has(RulesFeature::kReturnToPaper)) return load_as_exporter(context, number);
  TRY_ASSIGN(const v1::CertificateRecord certificate, load_certificate(context, number));
  return is_unconnected(context, certificate.exporter()) ? load_as_importer(context, number)
                                                         : load_as_exporter(context, number);
}

}  // namespace

std::string technical_key_of(const v1::CertificateRecord& certificate, const std::string& technical) {
  return technical_key(certificate, technical, has_recorded_return(certificate));
}

Result<void> apply(Context& context, const v1::TechnicalIssue& event) {
  TRY_ASSIGN(v1::CertificateRecord certificate, load_as_importer(context, event.number()));
  TRY(require_state(context, certificate));
  const bool is_recorded = is_unconnected(context, certificate.importer());
  const std::string& issuer = is_recorded ? certificate.importer() : context.signer.party();
  const std::string key = technical_key(certificate, event.technical(), is_recorded);
  if (context.transaction.contains(key) && !(context.has(RulesFeature::kCorrections) &&
                                             context.transaction.load<v1::TechnicalRecord>(key).value().cancelled()))
    return fail(Reason::DUPLICATE_NUMBER, "technical",
                concat({"the technical certificate ", event.technical(), " is already on the ledger"}),
                "To return these refused goods, use a technical certificate number that has never been used.");

  if (context.has(RulesFeature::kTechnicalNumberNeedsOwnPrefix) && prefix_holder(context, event.technical()) != issuer)
    return fail(
        Reason::PREFIX_MISMATCH, "technical", concat({"the prefix of this number is not assigned to ", issuer}),
        concat({"Use ", is_recorded ? "the importer's" : "your own participant's",
                " prefix in the number of the technical certificate (the document for returning refused goods)."}));

  v1::TechnicalRecord technical;
  technical.set_technical(event.technical());
  technical.set_number(event.number());
  technical.set_issued_by(issuer);
  technical.set_cause(event.cause());
  context.transaction.store(key, technical);

  certificate.set_state(v1::CERTIFICATE_STATE_RETURNING);
  certificate.set_technical(event.technical());
  store_certificate(context, certificate, event.cause());
  return {};
}

Result<void> apply(Context& context, const v1::TechnicalClose& event) {
  TRY_ASSIGN(v1::CertificateRecord certificate, load_returning(context, event.number()));
  const std::string key = technical_key_of(certificate, event.technical());
  std::optional<v1::TechnicalRecord> technical = context.transaction.load<v1::TechnicalRecord>(key);
  if (!technical || technical->cancelled() || technical->number() != event.number())
    return fail(Reason::WRONG_STATE, "technical",
                concat({"no technical certificate ", event.technical(), " was issued for ", event.number()}),
                "Check both numbers. The technical certificate is the document that the importer issued to return the "
                "refused goods.");
  TRY(require_state(context, certificate));

  technical->set_closed(true);
  context.transaction.store(key, *technical);
  return_draws(context, certificate);
  certificate.set_state(v1::CERTIFICATE_STATE_RETURNED);
  store_certificate(context, certificate);
  return {};
}

}  // namespace kimberlite::ledger
