// How much a party may write: each node keeps the log for ever, so one key must not fill every disk. From number 3 of
// the rules on. Thread-safe: no state.
#pragma once

#include <cstddef>
#include <cstdint>

#include "node/ledger/context.h"
#include "proto/base/error.h"

namespace kimberlite::ledger {

/// What grows in so many days can be kept: twenty years of history come in one day, a flood never ends.
inline constexpr std::int64_t kBalanceDaysMax = 365;

/// Bytes that a party may write a day on this network; 0: as many as it likes.
std::int64_t daily_bytes(const v1::NetworkRecord& network);
/// Bytes that the party may write now. REQUIRES: daily_bytes(network) is not 0.
std::int64_t balance(const Transaction& transaction, const v1::NetworkRecord& network, std::string_view party,
                     TimeMs now);
/// Takes the bytes of an envelope off its party's balance. BALANCE_SPENT if there are fewer.
Result<void> spend(Transaction& transaction, const v1::NetworkRecord& network, std::string_view party,
                   std::size_t bytes, TimeMs now);

}  // namespace kimberlite::ledger
