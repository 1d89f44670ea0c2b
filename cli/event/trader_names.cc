#include "cli/event/trader_names.h"

#include "cli/nodes/record_pages.h"
#include "node/prepare/warnings/trader_warnings.h"

namespace kimberlite::cli {

std::string describe_unknown_trader(const ClientConfig& config, std::int64_t timeout_ms, const std::string& participant,
                                    const std::string& trader) {
  prepare::TraderDirectory traders(record_lister(config, timeout_ms));
  if (trader.empty() || traders.is_registered(participant, trader).value_or(true)) return {};
  return prepare::describe_unregistered(participant, trader, traders.all());
}

}  // namespace kimberlite::cli
