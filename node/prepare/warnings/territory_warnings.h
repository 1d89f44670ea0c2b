// Warns about territory codes that are probably mistyped. The rules accept any two capital letters, and a wrong code
// evades every ban on the intended country. Thread-safe if the state reader is.
//
// - "unknown_country": the code is neither in ISO 3166-1 nor a participant's.
// - "origin_not_participant": diamonds are said to be mined in a country that no participant represents.
// - "origin_community": another party gives the origin EC, which is Ecuador everywhere else.
#pragma once

#include <string>
#include <vector>

#include "node/prepare/warnings/warnings.h"
#include "proto/genesis/genesis.h"

namespace kimberlite::prepare {

/// Returns the warnings about the opening stock, territories and measures of a valid genesis document.
std::vector<EventWarning> territory_warnings(const GenesisDocument& document);

}  // namespace kimberlite::prepare
