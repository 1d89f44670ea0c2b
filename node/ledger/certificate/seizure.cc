// Event handlers by which the importing participant seizes goods, and then releases or forfeits them.
#include <algorithm>
#include <string>

#include "kimberlite/v1/event.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "node/ledger/certificate/events.h"
#include "node/ledger/certificate/record.h"
#include "node/ledger/concat.h"

namespace kimberlite::ledger {
namespace {

/// The most seizures of one shipment. Without a limit, repeated seizing and releasing would grow its record forever.
constexpr int kSeizuresMax = 16;

Result<void> require_seizable(const Context& context, const v1::CertificateRecord& certificate) {
  const auto seizures = std::ranges::count(certificate.history(), context.event_name, &v1::HistoryLine::event);
  if (seizures < kSeizuresMax) return {};
  return fail(Reason::RECORD_FULL, "number",
              concat({"the certificate already has the maximum of ", std::to_string(kSeizuresMax), " seizures"}));
}

Result<void> move_seized(Context& context, std::string_view number, v1::CertificateState to, std::string_view cause) {
  TRY_ASSIGN(v1::CertificateRecord certificate, load_as_importer(context, number));
  TRY(require_state(context, certificate));
  certificate.set_state(to);
  store_certificate(context, certificate, cause);
  return {};
}

}  // namespace

Result<void> apply(Context& context, const v1::CertificateSeize& event) {
  TRY_ASSIGN(v1::CertificateRecord certificate, load_as_importer(context, event.number()));
  TRY(require_state(context, certificate));
  TRY(require_seizable(context, certificate));
  certificate.set_state(v1::CERTIFICATE_STATE_SEIZED);
  store_certificate(context, certificate, event.cause());
  return {};
}

Result<void> apply(Context& context, const v1::SeizureRelease& event) {
  return move_seized(context, event.number(), v1::CERTIFICATE_STATE_ARRIVED, event.cause());
}

Result<void> apply(Context& context, const v1::SeizureForfeit& event) {
  return move_seized(context, event.number(), v1::CERTIFICATE_STATE_FORFEITED, event.cause());
}

}  // namespace kimberlite::ledger
