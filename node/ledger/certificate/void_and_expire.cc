// The carats of a re-export return to their sources, and the number stays used.
#include "node/ledger/certificate/void_and_expire.h"

#include "kimberlite/v1/event.pb.h"
#include "node/ledger/certificate/dates.h"
#include "node/ledger/certificate/duplicates.h"
#include "node/ledger/certificate/events.h"
#include "node/ledger/certificate/record.h"
#include "node/ledger/certificate/sources.h"
#include "node/ledger/concat.h"
#include "node/ledger/lookups/leavers.h"
#include "node/ledger/stored_sentences.h"
#include "proto/base/civil_time.h"

namespace kimberlite::ledger {
namespace {

Result<v1::CertificateRecord> load_unshipped(const Context& context, std::string_view number) {
  Result<v1::CertificateRecord> certificate = load_as_exporter(context, number);
  if (!certificate) return certificate;
  TRY(require_state(context, *certificate));
  return certificate;
}

void end_unshipped(Context& context, v1::CertificateRecord& certificate, v1::CertificateState state,
                   std::string_view cause) {
  return_draws(context, certificate);
  certificate.set_state(state);
  certificate.set_presented_twice(false);
  store_certificate(context, certificate, cause);
  update_duplicate_flags(context, certificate.number());
}

}  // namespace

void void_unshipped_twin(Context& context, const v1::CertificateRecord& record) {
  if (record.printed_number().empty() || !is_leaver(context, record.exporter())) return;
  Context voiding = context;
  voiding.event_name = "cert.void";
  for (v1::CertificateRecord& twin : twins_of(context, record))
    if (twin.importer() == record.importer() && require_state(voiding, twin))
      end_unshipped(voiding, twin, v1::CERTIFICATE_STATE_VOIDED, stored_sentences::received_as(record.number()));
}

Result<void> apply(Context& context, const v1::CertificateVoid& event) {
  TRY_ASSIGN(v1::CertificateRecord certificate, load_unshipped(context, event.number()));
  end_unshipped(context, certificate, v1::CERTIFICATE_STATE_VOIDED, event.cause());
  return {};
}

Result<void> apply(Context& context, const v1::CertificateExpire& event) {
  TRY_ASSIGN(v1::CertificateRecord certificate, load_unshipped(context, event.number()));
  if (today(context) <= certificate.expiry_day())
    return fail(Reason::NOT_EXPIRED, "number",
                concat({"the certificate is valid until the end of ", format_date(certificate.expiry_day())}));
  end_unshipped(context, certificate, v1::CERTIFICATE_STATE_EXPIRED, event.cause());
  return {};
}

}  // namespace kimberlite::ledger
