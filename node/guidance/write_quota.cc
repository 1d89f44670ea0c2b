#include "node/guidance/write_quota.h"

#include "kimberlite/v1/state.pb.h"
#include "node/ledger/clock/ledger_clock.h"
#include "node/ledger/membership/write_quota.h"
#include "node/ledger/parameters/parameters.h"
#include "node/ledger/transaction.h"
#include "proto/rules_features.h"

namespace kimberlite::guidance {

std::optional<WriteQuota> write_quota_of(const StateReader& state, std::string_view party, TimeMs ledger_time) {
  const ledger::Transaction records(state);
  v1::NetworkRecord network = ledger::load_network(records);
  ledger::apply_due_parameter_changes(network, ledger_time, network.rules().number());
  const std::int64_t daily = ledger::daily_quota_bytes(network);
  if (!has_feature(network.rules().number(), RulesFeature::kWriteQuota) || daily == 0) return std::nullopt;
  return WriteQuota{ledger::remaining_quota(records, network, party, ledger_time), daily};
}

}  // namespace kimberlite::guidance
