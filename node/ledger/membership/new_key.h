// Registers new keys and counts the keys of each trader, so that the trader names on a certificate can be checked.
// Thread-safe: no state.
#pragma once

#include <string>

#include "kimberlite/v1/state.pb.h"
#include "node/ledger/context.h"

namespace kimberlite::ledger {

/// Registers a key that is valid from now on. An office key gets both the exporting and the importing role. REQUIRES:
/// the key is not registered yet.
void register_key(Context& context, const std::string& public_key, v1::KeyKind kind, const std::string& party,
                  const std::string& holder);

/// Adds `change` (+1 or -1) to the trader's number of keys. Does nothing on a network that started without a trader
/// registry.
void count_trader_key(Context& context, const std::string& participant, const std::string& trader, int change);

}  // namespace kimberlite::ledger
