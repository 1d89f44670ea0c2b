#include <algorithm>
#include <string>

#include "kimberlite/v1/event.pb.h"
#include "node/ledger/certificate/events.h"
#include "node/ledger/certificate/exceptional_events.h"
#include "node/ledger/certificate/record.h"
#include "node/ledger/concat.h"
#include "node/ledger/lookups/key_roles.h"

namespace kimberlite::ledger {
namespace {

/// Returns true for the kinds of key with which an expert can approve an export: an observer's key, or a participant's
/// root key or office key.
bool is_expert_key(const v1::KeyRecord& key) {
  return key.kind() == v1::KEY_KIND_OBSERVER || key.kind() == v1::KEY_KIND_ROOT || key.kind() == v1::KEY_KIND_BODY;
}

/// Loads a certificate that awaits co-approval, and checks that the signer is one of its named experts. Fails with
/// UNKNOWN_CERTIFICATE, WRONG_STATE or SIGNER_NOT_AUTHORISED.
Result<v1::CertificateRecord> load_as_expert(const Context& context, const std::string& number) {
  Result<v1::CertificateRecord> certificate = load_certificate(context, number);
  if (!certificate) return certificate;
  TRY(require_state(context, *certificate));
  const auto& approvers = certificate->approvers();
  const bool named = std::ranges::contains(approvers, context.signer.party());
  if (named && is_expert_key(context.signer)) return certificate;
  if (approvers.empty())
    return fail(Reason::SIGNER_NOT_AUTHORISED, "",
                "no expert can co-approve this certificate any more, because an expert has denied approval or no "
                "experts were appointed",
                "The exporter must void the certificate and issue a new certificate.");
  return fail(Reason::SIGNER_NOT_AUTHORISED, "",
              concat({"this event must be signed by one of the experts who were appointed to monitor the exporter when "
                      "the certificate was issued, not by ",
                      describe_signer(context.signer)}));
}

}  // namespace

Result<void> apply(Context& context, const v1::CertificateCoapprove& event) {
  TRY_ASSIGN(v1::CertificateRecord certificate, load_as_expert(context, event.number()));
  certificate.set_state(v1::CERTIFICATE_STATE_ISSUED);
  certificate.set_coapproved_by(context.signer.party());
  store_certificate(context, certificate, event.finding());
  return {};
}

Result<void> apply(Context& context, const v1::CertificateDeny& event) {
  TRY_ASSIGN(v1::CertificateRecord certificate, load_as_expert(context, event.number()));
  certificate.clear_approvers();
  store_certificate(context, certificate, event.finding());
  return {};
}

}  // namespace kimberlite::ledger
