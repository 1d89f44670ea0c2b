// The write quota, which limits how many envelope bytes a party may add to the log. Every node keeps the log forever,
// so one key must not be able to fill all disks. Thread-safe: no state.
#pragma once

#include <cstddef>
#include <cstdint>

#include "node/ledger/context.h"
#include "proto/base/error.h"

namespace kimberlite::ledger {

/// The number of days for which unused quota accumulates. This allows a large import at once, but not a sustained
/// flood.
inline constexpr std::int64_t kQuotaDaysMax = 365;

/// Returns the number of bytes that a party may write per day, or 0 if the network has no quota.
std::int64_t daily_quota_bytes(const v1::NetworkRecord& network);
/// Returns the number of bytes that the party may write now. REQUIRES: the network has a quota.
std::int64_t remaining_quota(const Transaction& transaction, const v1::NetworkRecord& network, std::string_view party,
                             TimeMs now);
/// Deducts `bytes` from the party's quota. Fails with BALANCE_SPENT if too little is left.
Result<void> charge_quota(Transaction& transaction, const v1::NetworkRecord& network, std::string_view party,
                          std::size_t bytes, TimeMs now);

}  // namespace kimberlite::ledger
