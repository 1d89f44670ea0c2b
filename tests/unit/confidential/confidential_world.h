// A test world with confidential values, and helpers that read its totals.
#pragma once

#include <cstdint>
#include <string>

#include "node/guidance/totals/trade_draft.h"
#include "tests/unit/rules_4/partial_world.h"
#include "tests/world/confidential.h"

namespace kimberlite::ledger {

/// Returns partial_world() with confidential values. `change` is applied after the viewing keys are set.
test::World confidential_world(const GenesisChange& change = {});
void go_to(test::World& world, const std::string& date);

/// Issues and ships a certificate for the production of the number's prefix.
void export_for(test::World& world, const std::string& number, const std::string& importer, std::int64_t cents);
/// Returns a `receipt.confirm` that needs no acknowledgement.
v1::Event confirm_for(const std::string& number, const std::string& importer, std::int64_t cents,
                      std::int64_t weight = test::kWeight);
/// Returns the certificate with the prices that the participant's viewing keys reveal.
v1::CertificateRecord seen_by(const test::World& world, const std::string& participant, const std::string& number);

/// Returns the participant's draft for a quarter, with the figures 1 certificate and 1.00 ct for both flows.
Result<guidance::TradeDraft> draft_of(const test::World& world, const std::string& participant,
                                      const std::string& quarter, bool discloses = true);
/// Submits the participant's draft, and returns its totals as "EXPORT_CENTS IMPORT_CENTS", with "-" for one that is
/// not proven.
std::string publish_totals(test::World& world, const std::string& participant, const std::string& quarter,
                           bool discloses = true);

}  // namespace kimberlite::ledger
