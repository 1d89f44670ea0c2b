#include "node/ledger/membership/write_quota.h"

#include <algorithm>
#include <string>

#include "kimberlite/v1/state.pb.h"
#include "node/ledger/concat.h"
#include "node/ledger/state_key.h"
#include "proto/base/civil_time.h"
#include "proto/parameter_defaults.h"

namespace kimberlite::ledger {

std::int64_t daily_quota_bytes(const v1::NetworkRecord& network) {
  constexpr std::int64_t kKilobyte = 1000;
  const v1::Parameters& parameters = network.parameters();
  if (parameters.has_daily_kilobytes()) return parameters.daily_kilobytes() * kKilobyte;
  const bool is_test_network = network.development() || network.clock() == v1::CLOCK_REPLAY;
  return is_test_network ? 0 : kDailyKilobytesDefault * kKilobyte;
}

std::int64_t remaining_quota(const Transaction& transaction, const v1::NetworkRecord& network, std::string_view party,
                             TimeMs now) {
  const std::int64_t daily = daily_quota_bytes(network);
  const std::int64_t quota_max = daily * kQuotaDaysMax;
  const auto record = transaction.find<v1::BalanceRecord>(party);
  if (!record) return quota_max;
  const std::int64_t elapsed_ms = std::clamp<std::int64_t>(now.value - record->at_ms(), 0, kQuotaDaysMax * kDayMs);
  return std::min(quota_max, record->bytes() + elapsed_ms * daily / kDayMs);
}

Result<void> charge_quota(Transaction& transaction, const v1::NetworkRecord& network, std::string_view party,
                          std::size_t bytes, TimeMs now) {
  if (daily_quota_bytes(network) == 0) return {};
  const std::int64_t left = remaining_quota(transaction, network, party, now) - static_cast<std::int64_t>(bytes);
  if (left < 0)
    return fail(Reason::BALANCE_SPENT, "participant",
                concat({"this submission has ", std::to_string(bytes), " bytes, but the write quota of ", party,
                        " (the amount of data that it may add to the ledger) has only ",
                        std::to_string(left + static_cast<std::int64_t>(bytes)), " bytes left and grows by ",
                        std::to_string(daily_quota_bytes(network)),
                        " bytes a day. Send fewer events at a time, wait until the quota has grown, or open a motion ",
                        "to raise the network parameter daily_kilobytes."}));
  v1::BalanceRecord record;
  record.set_bytes(left);
  record.set_at_ms(now.value);
  transaction.store(key_of<v1::BalanceRecord>(party), record);
  return {};
}

}  // namespace kimberlite::ledger
