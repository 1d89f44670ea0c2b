#include "node/ledger/lookups/traders.h"

#include "kimberlite/v1/state.pb.h"
#include "node/ledger/concat.h"

namespace kimberlite::ledger {

std::string trader_key(std::string_view participant, std::string_view trader) {
  return concat({participant, "-", trader});
}

bool is_registered_trader(const Context& context, std::string_view participant, std::string_view trader) {
  if (!context.network.lists_traders()) return true;
  const auto record = context.transaction.find<v1::TraderRecord>(trader_key(participant, trader));
  return record && record->keys() > 0;
}

Result<void> require_registered_trader(const Context& context, std::string_view participant, std::string_view trader,
                                       std::string_view field) {
  if (trader.empty() || is_registered_trader(context, participant, trader)) return {};
  return fail(Reason::UNKNOWN_TRADER, std::string(field),
              concat({participant, " has not registered the trader ", trader}));
}

bool signed_by_office_for_traders(const Context& context) {
  return context.has(RulesFeature::kOfficesManageTraders) && context.signer.kind() == v1::KEY_KIND_BODY;
}

}  // namespace kimberlite::ledger
