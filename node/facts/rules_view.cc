#include "node/facts/rules_view.h"

#include <utility>

#include "node/ledger/clock/ledger_clock.h"
#include "node/ledger/parameters/parameters.h"
#include "node/ledger/rules_version/rules_version.h"

namespace kimberlite::facts {

RulesView::RulesView(const StateReader& state, TimeMs ledger_time, v1::KeyRecord signer)
    : transaction_(state),
      network_(ledger::load_network(transaction_)),
      signer_(std::move(signer)),
      context_{.transaction = transaction_,
               .network = network_,
               .signer = signer_,
               .envelope_id = envelope_id_,
               .chain_id = {},
               .now = ledger_time,
               .block_time = ledger_time,
               .rules_version = ledger::newest_rules(state).number(),
               .epoch = {},
               .is_recovery = false,
               .event_name = {}} {
  ledger::apply_due_parameter_changes(network_, ledger_time, context_.rules_version);
}

bool is_in_force(const StateReader& state, RulesFeature feature) {
  return has_feature(ledger::newest_rules(state).number(), feature);
}

}  // namespace kimberlite::facts
