// The write quota, which limits how many envelope bytes a party may add to the log. Every node keeps the log forever,
// so one key must not be able to fill all disks. Thread-safe: no state.
#pragma once

#include <cstddef>
#include <cstdint>

#include "node/ledger/context.h"
#include "proto/base/error.h"
#include "proto/messages/event.h"

namespace kimberlite::ledger {

/// The number of days for which unused quota accumulates. This allows a large import at once, but not a sustained
/// flood.
inline constexpr std::int64_t kQuotaDaysMax = 365;
/// The size of a party's reserve, as a percentage of its quota. Offices and traders cannot use the reserve. The party's
/// other keys use it when the quota is spent.
inline constexpr std::int64_t kReservePercent = 10;

/// Returns the number of bytes that a party may write per day, or 0 if the network has no quota.
std::int64_t daily_quota_bytes(const v1::NetworkRecord& network);
/// Returns the number of bytes that the party may write now, without its reserve. REQUIRES: the network has a quota.
std::int64_t remaining_quota(const Transaction& transaction, const v1::NetworkRecord& network, std::string_view party,
                             TimeMs now);
/// Returns true for the events with which a party defends itself: a revocation, one key replacement a day, and its
/// first objection to a motion. Their number is bounded by time, or by events that were charged.
bool is_exempt_from_quota(const Context& context, const EventContent& event);
/// Deducts an envelope's size from the quota or the reserve of the signer's party. Fails with BALANCE_SPENT if too
/// little is left.
Result<void> charge_quota(Context& context, std::size_t envelope_bytes);

}  // namespace kimberlite::ledger
