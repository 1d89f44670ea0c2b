#include "node/ledger/membership/departure.h"

#include <string>
#include <utility>

#include "kimberlite/v1/event.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "node/ledger/concat.h"
#include "node/ledger/lookups/key_roles.h"
#include "node/ledger/lookups/participants.h"
#include "node/ledger/membership/candidates.h"
#include "node/ledger/membership/events.h"
#include "node/ledger/membership/validators.h"
#include "node/ledger/state_key.h"
#include "proto/base/assert.h"

namespace kimberlite::ledger {

Result<void> end_membership(Context& context, const std::string& code, v1::RollExit how, const std::string& decision) {
  std::string key = key_of<v1::ParticipantRecord>(code);
  auto record = context.transaction.load<v1::ParticipantRecord>(key);
  KIMBERLITE_ASSERT(record, "a departing participant has a record");
  record->set_withdrawn_ms(context.now.value);
  record->set_decision(decision);
  if (context.has(RulesFeature::kExitReasonRecorded)) record->set_left_by(how);
  if (context.has(RulesFeature::kCandidateNodes)) drop_candidate(context, code);
  context.transaction.store(std::move(key), *record);
  if (!has_validator(context, code)) return {};
  if (!context.has(RulesFeature::kDeferredValidatorRemoval)) return remove_validator(context, code);
  remove_departed(context);
  return {};
}

Result<void> apply(Context& context, const v1::ParticipantWithdraw& event) {
  TRY(require_root(context.signer));
  const std::string& participant = context.signer.party();
  if (!is_member(context, participant))
    return fail(Reason::NOT_A_PARTICIPANT, "", concat({participant, " is not currently a participant"}));
  return end_membership(context, participant, v1::ROLL_EXIT_WITHDRAWAL, event.cause());
}

}  // namespace kimberlite::ledger
