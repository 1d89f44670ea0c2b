// Prepares an event that is signed without a node, for --save. Thread-safe: pure.
#pragma once

#include <boost/json/object.hpp>

#include "cli/home/wallet.h"
#include "kimberlite/v1/event.pb.h"
#include "proto/base/error.h"
#include "proto/base/types.h"
#include "proto/genesis/genesis.h"

namespace kimberlite::cli {

/// Fills in the defaults that need no current record, such as the signing office. `typed` is the JSON from which the
/// event was parsed. Fails with UNAVAILABLE, and names the fields, if the user omitted any that only the ledger can
/// supply. Fails with BAD_REQUEST if a source is a printed number that needs an id.
Result<v1::Event> complete_offline(const GenesisDocument& genesis, const Signer& signer, TimeMs now,
                                   const v1::Event& event, const boost::json::object& typed);

}  // namespace kimberlite::cli
