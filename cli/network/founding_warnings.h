// Finds what founders should fix before they accept a genesis document. Each warning names the fix, and is worded to
// follow "warning: ". Thread-safe: no state.
#pragma once

#include <ostream>
#include <string>
#include <vector>

#include "cli/network/network_template.h"
#include "proto/genesis/genesis.h"

namespace kimberlite::cli {

/// Returns the warnings for `network gather` and `network check`. `network_template` is the template that the document
/// was built from, or null if that is unknown. Only the template shows which choices were left to a default.
std::vector<std::string> founding_warnings(const GenesisDocument& document, const NetworkTemplate* network_template);

/// Prints one line for each warning.
void print_founding_warnings(std::ostream& err, const std::vector<std::string>& warnings);

/// Returns a warning for each kind of genuine certificate that the network would refuse, and for an outdated `list`,
/// which may be null. Returns none for a replay network, which carries no real trade.
std::vector<std::string> real_trade_warnings(const v1::Genesis& genesis, const ParticipantList* list);

}  // namespace kimberlite::cli
