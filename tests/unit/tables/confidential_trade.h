// Helpers for tests of the views on a network with confidential values.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "node/guidance/totals/trade_draft.h"
#include "proto/rules_features.h"
#include "tests/unit/rules_4/partial_world.h"
#include "tests/world/confidential.h"
#include "tests/world/ledger.h"

namespace kimberlite::test {

/// Returns small_genesis() with confidential values. AO, NA and RU are not connected, and the future member LR has no
/// viewing key.
inline v1::Genesis confidential_genesis() {
  v1::Genesis genesis = small_genesis(kNewestRulesVersion);
  ledger::add_unconnected_participants(genesis);
  make_confidential(genesis);
  for (v1::GenesisParticipant& participant : *genesis.mutable_participants())
    if (participant.code() == "LR") participant.clear_viewing_key();
  return genesis;
}

/// Returns the draft for a request that lacks only its callbacks.
inline guidance::TradeDraft trade_draft_for(const World& world, guidance::TradeDraftRequest request) {
  const Keyring keyring = keyring_of({request.participant}, world_chain_id());
  request.open = [&](const v1::CertificateRecord&, const v1::ConfidentialValue& value) { return keyring.open(value); };
  request.for_each_certificate = [&](const std::function<void(const v1::CertificateRecord&)>& visit) {
    for (const v1::CertificateRecord& certificate : world.state().certificates()) visit(certificate);
    return Result<void>();
  };
  return guidance::draft_trade_report(request).value();
}

/// Returns the events that the participant's node drafts for a quarter: the proofs, and then the report. The report
/// states `exported` certificates of the default weight, and no imports.
inline std::vector<v1::Event> trade_draft_of(const World& world, const std::string& participant,
                                             const std::string& quarter, std::uint32_t exported = 0) {
  guidance::TradeDraftRequest request{world.state(), world.now(), participant, quarter};
  request.exports.set_certificates(exported);
  request.exports.set_weight_centicarats(exported * kWeight);
  return trade_draft_for(world, request).events;
}

}  // namespace kimberlite::test
