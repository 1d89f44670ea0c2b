#include "node/ledger/rules_version/rules_version.h"

#include <algorithm>
#include <string>

#include "kimberlite/v1/envelope.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "node/ledger/clock/ledger_clock.h"
#include "node/ledger/concat.h"
#include "node/ledger/lookups/chair_and_council.h"
#include "node/ledger/lookups/key_roles.h"
#include "node/ledger/state_key.h"
#include "node/ledger/subjects.h"

namespace kimberlite::ledger {
namespace {

/// Returns `number`, or 1 if it is 0. A network on rules version 1 leaves the stored version unset.
std::uint32_t version_or_first(std::uint32_t number) {
  return std::max(number, kFirstRulesVersion);
}

}  // namespace

std::uint32_t rules_version_started_by(const v1::Envelope& envelope) {
  std::uint32_t begun = 0;
  for (const v1::Event& event : envelope.events()) {
    v1::RulesBegin begin;
    if (event.has_other() && event.other().UnpackTo(&begin)) begun = std::max(begun, begin.number());
  }
  return begun;
}

std::uint32_t rules_version_in_force(const v1::NetworkRecord& network, TimeMs block_time) {
  const v1::RulesRecord& rules = network.rules();
  return version_or_first(block_time.value > rules.block_ms() ? rules.number() : rules.before());
}

v1::RulesRecord newest_rules(const StateReader& state) {
  v1::RulesRecord rules = load_network(Transaction(state)).rules();
  rules.set_number(version_or_first(rules.number()));
  return rules;
}

Error rules_too_new_error(const v1::RulesRecord& rules) {
  return {
      Reason::RULES_TOO_NEW, "rules",
      concat({"the network uses rules version ", std::to_string(rules.number()),
              ", but this release supports only versions up to ", std::to_string(newest_supported_rules_version())}),
      concat({"Install ", rules.release().empty() ? "" : "release ", rules.release(),
              rules.release().empty() ? "" : " or ", "a newer release. No data is lost."})};
}

Result<void> apply(Context& context, const v1::RulesBegin& event) {
  TRY(require_chair(context));
  // Reload the record, because an earlier event of this envelope may have changed it.
  v1::NetworkRecord network = load_network(context.transaction);
  const std::uint32_t newest = version_or_first(network.rules().number());
  if (event.number() <= newest)
    return fail(Reason::EXISTS_ALREADY, "number",
                concat({"the network already has rules version ", std::to_string(newest)}),
                "To upgrade the rules, give a higher version number.");
  v1::RulesRecord& rules = *network.mutable_rules();
  rules.set_number(event.number());
  rules.set_before(context.rules_version);
  rules.set_block_ms(context.block_time.value);
  rules.set_release(event.release());
  context.transaction.store(key_of<v1::NetworkRecord>(), network);
  return {};
}

const Subject kRulesVersion = handlers_of<v1::RulesBegin>;

}  // namespace kimberlite::ledger
