// The ledger's clock, which is the only time that the rules use. Normally it is the block time. A replay network runs
// on simulated time instead, which the event `clock.advance` sets. Thread-safe: no state.
#pragma once

#include <cstdint>

#include "node/ledger/transaction.h"
#include "proto/base/types.h"

namespace kimberlite::v1 {
class NetworkRecord;
}

namespace kimberlite::ledger {

/// The latest ledger time, 9999-12-31T23:59:59.999Z. Later dates do not fit a four-digit year.
inline constexpr std::int64_t kLedgerTimeMaxMs = 253'402'300'799'999;

/// The year in which the Kimberley Process Certification Scheme started.
inline constexpr std::int32_t kFirstYear = 2003;

/// Loads the network record, which holds the parameters and the rules version. REQUIRES: the genesis state is applied.
v1::NetworkRecord load_network(const Transaction& transaction);

/// Returns the ledger's time in a block with time `block_time`. REQUIRES: the genesis state is applied.
TimeMs current_time(const Transaction& transaction, const v1::NetworkRecord& network, TimeMs block_time);

}  // namespace kimberlite::ledger
