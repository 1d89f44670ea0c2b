#include "node/facts/parameters.h"

#include <utility>

#include "kimberlite/v1/state.pb.h"
#include "node/ledger/clock/ledger_clock.h"
#include "node/ledger/lookups/participants.h"
#include "node/ledger/parameters/parameters.h"
#include "node/ledger/transaction.h"

namespace kimberlite::facts {

v1::Parameters parameters_in_force(const StateReader& state, TimeMs ledger_time) {
  v1::NetworkRecord network = ledger::load_network(ledger::Transaction(state));
  ledger::apply_due_parameter_changes(network, ledger_time, network.rules().number());
  return std::move(*network.mutable_parameters());
}

ledger::WeightTolerance tolerance_in_force(const StateReader& state, TimeMs ledger_time) {
  return {parameters_in_force(state, ledger_time), ledger::load_network(ledger::Transaction(state)).rules().number()};
}

v1::ReceiptPolicy receipt_policy_in_force(const StateReader& state, std::string_view importer, TimeMs ledger_time) {
  return ledger::receipt_policy(ledger::Transaction(state), importer, ledger_time);
}

}  // namespace kimberlite::facts
