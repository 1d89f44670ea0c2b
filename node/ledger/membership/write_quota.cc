#include "node/ledger/membership/write_quota.h"

#include <algorithm>
#include <optional>
#include <string>

#include "kimberlite/v1/event.pb.h"
#include "kimberlite/v1/keys.pb.h"
#include "kimberlite/v1/motions.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "node/ledger/concat.h"
#include "node/ledger/state_key.h"
#include "proto/base/civil_time.h"
#include "proto/genesis/parameter_defaults.h"

namespace kimberlite::ledger {
namespace {

/// Returns the bytes in a quota that held `bytes` at `at_ms` and grows by `daily` bytes a day.
std::int64_t refilled(std::int64_t bytes, std::int64_t at_ms, std::int64_t daily, TimeMs now,
                      std::uint32_t rules_version) {
  const std::int64_t elapsed_ms = std::clamp<std::int64_t>(now.value - at_ms, 0, kQuotaDaysMax * kDayMs);
  // The product of a very large quota and many days in milliseconds exceeds 63 bits. Old logs replay with the wrapped
  // result, and newer rules versions count whole days separately.
  const auto product = static_cast<std::uint64_t>(elapsed_ms) * static_cast<std::uint64_t>(daily);
  const std::int64_t growth = has_feature(rules_version, RulesFeature::kQuotaSparesRemedies)
                                  ? elapsed_ms / kDayMs * daily + elapsed_ms % kDayMs * daily / kDayMs
                                  : static_cast<std::int64_t>(product) / kDayMs;
  return std::min(daily * kQuotaDaysMax, bytes + growth);
}

std::int64_t remaining_in(const std::optional<v1::BalanceRecord>& record, std::int64_t daily, TimeMs now,
                          std::uint32_t rules_version) {
  return record ? refilled(record->bytes(), record->at_ms(), daily, now, rules_version) : daily * kQuotaDaysMax;
}

/// Deducts `bytes` from the reserve in `record`. Returns false if the signer may not use it, or too little is left.
bool charge_reserve(const Context& context, v1::BalanceRecord& record, std::int64_t bytes) {
  const v1::KeyKind kind = context.signer.kind();
  if (!context.has(RulesFeature::kQuotaSparesRemedies) || kind == v1::KEY_KIND_BODY || kind == v1::KEY_KIND_TRADER ||
      kind == v1::KEY_KIND_ADMINISTRATOR)
    return false;
  const std::int64_t daily = daily_quota_bytes(context.network) * kReservePercent / 100;
  const std::int64_t left = record.reserve_at_ms() == 0 ? daily * kQuotaDaysMax
                                                        : refilled(record.reserve_bytes(), record.reserve_at_ms(),
                                                                   daily, context.now, context.rules_version);
  if (left < bytes) return false;
  record.set_reserve_bytes(left - bytes);
  record.set_reserve_at_ms(context.now.value);
  return true;
}

}  // namespace

std::int64_t daily_quota_bytes(const v1::NetworkRecord& network) {
  constexpr std::int64_t kKilobyte = 1000;
  const v1::Parameters& parameters = network.parameters();
  if (parameters.has_daily_kilobytes()) return parameters.daily_kilobytes() * kKilobyte;
  const bool is_test_network = network.development() || network.clock() == v1::CLOCK_REPLAY;
  return is_test_network ? 0 : kDailyKilobytesDefault * kKilobyte;
}

std::int64_t remaining_quota(const Transaction& transaction, const v1::NetworkRecord& network, std::string_view party,
                             TimeMs now) {
  return remaining_in(transaction.find<v1::BalanceRecord>(party), daily_quota_bytes(network), now,
                      network.rules().number());
}

bool is_exempt_from_quota(const Context& context, const EventContent& event) {
  if (event.kind->type == v1::KeyRevoke::descriptor()) return true;
  if (event.kind->type == v1::KeyReplace::descriptor()) {
    const auto old = context.transaction.load<v1::KeyRecord>(signing_key_key(context.signer.replaces()));
    return old && (old->replaces().empty() || old->from_ms() + kDayMs <= context.now.value);
  }
  if (event.kind->type != v1::MotionObject::descriptor()) return false;
  const auto motion =
      context.transaction.find<v1::MotionRecord>(static_cast<const v1::MotionObject&>(*event.message).id());
  return motion &&
         std::ranges::count(motion->objections(), context.signer.party(), &v1::MotionObjection::participant) == 0;
}

Result<void> charge_quota(Context& context, std::size_t envelope_bytes) {
  const std::int64_t daily = daily_quota_bytes(context.network);
  if (daily == 0) return {};
  const std::string& party = context.signer.party();
  const auto bytes = static_cast<std::int64_t>(envelope_bytes);
  const auto stored = context.transaction.find<v1::BalanceRecord>(party);
  const std::int64_t left = remaining_in(stored, daily, context.now, context.rules_version);
  v1::BalanceRecord record = stored.value_or(v1::BalanceRecord());
  if (left >= bytes) {
    record.set_bytes(left - bytes);
    record.set_at_ms(context.now.value);
  } else if (!stored || !charge_reserve(context, record, bytes)) {
    return fail(Reason::BALANCE_SPENT, "participant",
                concat({"this submission has ", std::to_string(bytes), " bytes, but the write quota of ", party,
                        " (the amount of data that it may add to the ledger) has only ", std::to_string(left),
                        " bytes left and grows by ", std::to_string(daily), " bytes a day"}),
                "Send fewer events at a time, wait until the quota has grown, or open a motion to raise the network "
                "parameter daily_kilobytes.");
  }
  context.transaction.store(key_of<v1::BalanceRecord>(party), record);
  return {};
}

}  // namespace kimberlite::ledger
