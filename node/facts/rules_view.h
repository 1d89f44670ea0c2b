// Lets guidance call the lookups and handlers of the ledger's rules, which need a context, without an envelope. Writes
// stay in this object. Not thread-safe.
#pragma once

#include "kimberlite/v1/state.pb.h"
#include "node/ledger/context.h"
#include "node/ledger/transaction.h"
#include "proto/base/types.h"
#include "proto/crypto/digest.h"
#include "proto/state/state_reader.h"

namespace kimberlite::facts {

class RulesView {
 public:
  /// Uses the rules version of the next block, and the parameters at `ledger_time`. REQUIRES: the genesis state is
  /// applied, and `state` outlives this object.
  RulesView(const StateReader& state, TimeMs ledger_time, v1::KeyRecord signer = {});
  RulesView(const RulesView&) = delete;
  RulesView& operator=(const RulesView&) = delete;

  [[nodiscard]] ledger::Context& context() { return context_; }
  /// Makes the handlers expect plaintext prices, even on a network with confidential values.
  void assume_plaintext_values() { network_.mutable_parameters()->set_confidential_values(false); }

 private:
  ledger::Transaction transaction_;
  v1::NetworkRecord network_;
  const v1::KeyRecord signer_;
  const Digest envelope_id_{};
  ledger::Context context_;
};

/// Returns true if the rules version of the next block has `feature`. REQUIRES: the genesis state is applied.
bool is_in_force(const StateReader& state, RulesFeature feature);

}  // namespace kimberlite::facts
