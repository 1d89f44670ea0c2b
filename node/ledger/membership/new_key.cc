#include "node/ledger/membership/new_key.h"

#include <utility>

#include "node/ledger/lookups/traders.h"
#include "node/ledger/state_key.h"

namespace kimberlite::ledger {

void register_key(Context& context, const std::string& public_key, v1::KeyKind kind, const std::string& party,
                  const std::string& holder) {
  v1::KeyRecord record;
  record.set_public_key(public_key);
  record.set_kind(kind);
  record.set_party(party);
  record.set_holder(holder);
  record.set_exporting(kind == v1::KEY_KIND_BODY);
  record.set_importing(kind == v1::KEY_KIND_BODY);
  context.transaction.store(signing_key_key(public_key), record);
  if (kind == v1::KEY_KIND_TRADER) count_trader_key(context, party, holder, 1);
}

void count_trader_key(Context& context, const std::string& participant, const std::string& trader, int change) {
  if (!context.network.lists_traders()) return;
  std::string key = key_of<v1::TraderRecord>(trader_key(participant, trader));
  v1::TraderRecord record = context.transaction.load<v1::TraderRecord>(key).value_or(v1::TraderRecord());
  record.set_participant(participant);
  record.set_trader(trader);
  record.set_keys(record.keys() + static_cast<std::uint32_t>(change));
  context.transaction.store(std::move(key), record);
}

}  // namespace kimberlite::ledger
