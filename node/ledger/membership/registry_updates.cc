#include "node/ledger/membership/registry_updates.h"

#include <optional>
#include <utility>

#include "kimberlite/v1/state.pb.h"
#include "node/ledger/concat.h"
#include "node/ledger/lookups/participants.h"
#include "node/ledger/lookups/registries.h"
#include "node/ledger/state_key.h"

namespace kimberlite::ledger {
namespace {

void assign_holder(Context& context, std::string key, const std::string& participant,
                   std::optional<std::uint32_t> digits = {}) {
  v1::DatedRegister dated = context.transaction.load<v1::DatedRegister>(key).value_or(v1::DatedRegister());
  for (v1::DatedHolder& holder : *dated.mutable_holders()) {
    const bool open = holder.to_ms() == 0 || holder.to_ms() > context.now.value;
    const bool same = holder.participant() == participant && holder.digits() == digits.value_or(holder.digits());
    if (open && same && holder.from_ms() <= context.now.value) return;
    if (open) holder.set_to_ms(context.now.value);
  }
  v1::DatedHolder& next = *dated.add_holders();
  next.set_participant(participant);
  next.set_from_ms(context.now.value);
  next.set_digits(digits.value_or(0));
  context.transaction.store(std::move(key), dated);
}

}  // namespace

void assign_prefix(Context& context, std::string_view prefix, const std::string& participant,
                   std::optional<std::uint32_t> digits) {
  assign_holder(context, prefix_key(prefix), participant, digits);
}

void assign_territory(Context& context, std::string_view territory, const std::string& participant) {
  assign_holder(context, territory_key(territory), participant);
}

Result<void> claim_territory(Context& context, const std::string& territory, const std::string& participant,
                             std::string_view parent) {
  const std::string holder = territory_holder(context, territory);
  if (holder == participant) return {};
  if (holder != parent && is_member(context, holder))
    return fail(Reason::EXISTS_ALREADY, "territories", concat({territory, " is a territory of ", holder}),
                "If the new participant is separating from that participant, name that participant in splits_from. "
                "Otherwise, do not use this territory's code for the new participant or its territories.");
  assign_territory(context, territory, participant);
  return {};
}

}  // namespace kimberlite::ledger
