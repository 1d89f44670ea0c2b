#include "cli/event/acting_chair.h"

#include "cli/signing/certificate_records.h"
#include "kimberlite/v1/state.pb.h"
#include "node/facts/rules_view.h"
#include "node/ledger/lookups/chair_and_council.h"
#include "node/ledger/membership/status.h"
#include "node/ledger/transaction.h"

namespace kimberlite::cli {

Result<std::string> fetch_acting_chair(const ClientConfig& config, std::int64_t timeout_ms, TimeMs time) {
  return state_of_any_node(config, timeout_ms).read([&](const StateReader& state) -> std::string {
    const auto record = ledger::Transaction(state).find<v1::ChairRecord>();
    if (!record) return "";
    if (std::string elected(ledger::chair_at(*record, time)); elected != record->chair()) return elected;
    return ledger::acting_chair(facts::RulesView(state, time).context());
  });
}

}  // namespace kimberlite::cli
