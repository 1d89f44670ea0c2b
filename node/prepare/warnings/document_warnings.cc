#include "node/prepare/warnings/document_warnings.h"

#include <cstdint>
#include <string>

#include "kimberlite/v1/documents.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "node/facts/rules_view.h"
#include "node/ledger/concat.h"
#include "node/ledger/documents/document_quota.h"
#include "node/ledger/transaction.h"
#include "proto/base/decimal.h"
#include "proto/base/encoding.h"

namespace kimberlite::prepare {
namespace {

/// Warnings begin below this share of the quota. With the default quota, a report of the largest size then still fits.
constexpr std::int64_t kDocumentReservePercent = 25;

std::string quota_megabytes(std::int64_t bytes) {
  constexpr std::int64_t kBytesPerHundredth = 10'000;
  return format_hundredths(bytes / kBytesPerHundredth);
}

}  // namespace

std::optional<EventWarning> document_quota_warning(const StateReader& state, std::span<const v1::Event> events,
                                                   const SigningParty& signer) {
  std::optional<facts::RulesView> rules;
  for (const v1::Event& event : events) {
    v1::DocumentAdd addition;
    if (!event.other().UnpackTo(&addition)) continue;
    const auto earlier = ledger::Transaction(state).find<v1::DocumentRecord>(
        ledger::concat({signer.party, "-", to_hex(addition.digest())}));
    if (earlier && earlier->withdrawn_ms() == 0) continue;
    v1::KeyRecord key;
    key.set_party(signer.party);
    if (!rules) rules.emplace(state, signer.ledger_time, key);
    if (!ledger::charge_document_quota(rules->context(), addition.bytes())) return std::nullopt;
  }
  if (!rules) return std::nullopt;
  const auto balance = rules->context().transaction.find<v1::DocumentBalanceRecord>(signer.party);
  const std::int64_t full = ledger::yearly_document_bytes(rules->context().network.parameters());
  if (!balance || balance->bytes() * 100 >= full * kDocumentReservePercent) return std::nullopt;
  return make_warning("document_quota",
                      "This leaves only {left} MB of the document quota of " + signer.party +
                          ", which refills by {yearly} MB a year. Keep the rest for reports, such as the annual "
                          "report, and cite only the digests of scans.",
                      {{"left", quota_megabytes(balance->bytes())}, {"yearly", quota_megabytes(full)}});
}

}  // namespace kimberlite::prepare
