#include "node/prepare/mixed_production.h"

#include <algorithm>
#include <iterator>
#include <vector>

#include "node/facts/rules_view.h"
#include "node/ledger/lookups/registries.h"
#include "proto/base/formats.h"

namespace kimberlite::prepare {

std::string default_mined_origin(const StateReader& state, std::string_view party, const ledger::OriginSet& stated) {
  facts::RulesView rules(state, TimeMs{});
  const auto is_own = [&](std::string_view code) {
    return is_participant_code(code) && ledger::territory_holder(rules.context(), code) == party;
  };
  std::vector<std::string> own;
  std::ranges::copy_if(stated.known, std::back_inserter(own), is_own);
  if (own.empty() && is_own(party)) return std::string(party);
  return own.size() == 1 ? own.front() : std::string();
}

}  // namespace kimberlite::prepare
