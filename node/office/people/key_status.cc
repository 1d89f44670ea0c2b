#include "node/office/people/key_status.h"

#include "kimberlite/v1/state.pb.h"
#include "node/facts/rules_view.h"
#include "node/ledger/membership/signing_key.h"
#include "node/ledger/rules.h"
#include "node/ledger/transaction.h"

namespace kimberlite::office {

KeyStatus key_status(const StateReader& state, std::string_view participant, TimeMs now, std::string_view public_key) {
  const auto key = ledger::Transaction(state).find<v1::KeyRecord>(public_key);
  if (!key || key->party() != participant) return KeyStatus::kUnregistered;
  facts::RulesView rules(state, ledger::ledger_time(state, now));
  const ledger::Context& context = rules.context();
  const auto in_force = ledger::key_in_force(context.transaction, PublicKey::from_bytes(key->public_key()).value(),
                                             participant, context.now, context.rules_version);
  if (in_force) return KeyStatus::kActive;
  const Reason reason = in_force.error().reason;
  if (reason == Reason::KEY_REVOKED) return key->awaits_approval() ? KeyStatus::kDeclined : KeyStatus::kRemoved;
  if (reason == Reason::KEY_EXPIRED) return KeyStatus::kExpired;
  return key->awaits_approval() ? KeyStatus::kNeedsSecondApproval : KeyStatus::kNotYetValid;
}

}  // namespace kimberlite::office
