// Builds the genesis document of the scenario's network. Participants, offices and observers come from the CSV files;
// measures, lots, prefixes and the Chair come from the scenario's opening lines.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "kimberlite/v1/genesis.pb.h"
#include "tests/unit/ledger/scenario_file.h"

namespace kimberlite::test {

/// The number of traders that each participant registers, such as "EC-TRADER-01" to "EC-TRADER-12".
inline constexpr int kTradersEach = 12;

/// Returns the office that signs for a participant when the scenario names none, such as "GJEPC" for IN.
std::string authority_of(const std::string& participant);

/// Returns the pseudonyms of the participant's traders.
std::vector<std::string> trader_names(const std::string& participant);

/// Returns the genesis document of a replay network with the participants of 2007. India's receipt policy is
/// importer_then_authority, and all others use authority_only. Under rules version 1, the document includes Liberia
/// with an admission date of 2007-05-04; under later versions an event admits it.
v1::Genesis scenario_genesis(const Scenario& scenario, std::uint32_t rules);

}  // namespace kimberlite::test
