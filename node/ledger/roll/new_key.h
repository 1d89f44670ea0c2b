// Puts keys on the ledger, and remembers the traders among them by name, so that a certificate can be checked for names
// that nobody registered. Thread-safe: no state.
#pragma once

#include <string>

#include "kimberlite/v1/state.pb.h"
#include "node/ledger/context.h"

namespace kimberlite::ledger {

/// Registers a key that is in force from now on. A body exports and imports. REQUIRES: the key is new.
void register_key(Context& context, const std::string& public_key, v1::KeyKind kind, const std::string& party,
                  const std::string& holder);

/// Counts a key of the trader more (+1) or fewer (-1). Does nothing on networks that keep no list of traders: those
/// that began with number 1 of the rules.
void count_trader_key(Context& context, const std::string& participant, const std::string& trader, int change);

}  // namespace kimberlite::ledger
