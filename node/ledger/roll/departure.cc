#include "node/ledger/roll/departure.h"

#include <optional>
#include <string>
#include <utility>

#include "kimberlite/v1/event.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "node/ledger/lookups/chair_and_council.h"
#include "node/ledger/lookups/key_roles.h"
#include "node/ledger/lookups/participants.h"
#include "node/ledger/roll/admission.h"
#include "node/ledger/roll/candidates.h"
#include "node/ledger/roll/events.h"
#include "node/ledger/roll/new_key.h"
#include "node/ledger/roll/validators.h"
#include "node/ledger/state_key.h"
#include "node/ledger/text.h"
#include "proto/base/assert.h"

namespace kimberlite::ledger {
namespace {

Result<void> check_new_keys(const Context& context, const v1::ParticipantAdmit& event) {
  if (context.transaction.contains(signing_key_key(event.root_key())))
    return fail(Reason::KEY_EXISTS, "root_key", "this key is registered already");
  if (event.node_key() == event.root_key())
    return fail(Reason::KEY_EXISTS, "node_key", "root and node have keys of their own");
  if (!event.node_key().empty() && context.transaction.contains(signing_key_key(event.node_key())))
    return fail(Reason::KEY_EXISTS, "node_key", "this key is registered already");
  return {};
}

/// Under number 1 the Chair admitted by a decision in words. The new participant had no number prefix.
Result<void> admit_by_word(Context& context, const v1::ParticipantAdmit& event) {
  TRY(require_chair(context));
  std::string key = key_of<v1::ParticipantRecord>(event.code());
  if (context.transaction.contains(key) || context.transaction.contains(key_of<v1::ObserverRecord>(event.code())))
    return fail(Reason::PARTICIPANT_EXISTS, "code", concat({event.code(), " is on the ledger already"}));
  TRY(check_new_keys(context, event));

  context.transaction.store(std::move(key), admitted_participant(context, event));
  register_key(context, event.root_key(), v1::KEY_KIND_ROOT, event.code(), "");
  if (event.node_key().empty()) return {};
  return put_validator(context, node_of(event));
}

}  // namespace

Result<void> leave_roll(Context& context, const std::string& code, v1::RollExit how, const std::string& decision) {
  std::string key = key_of<v1::ParticipantRecord>(code);
  auto record = context.transaction.load<v1::ParticipantRecord>(key);
  KIMBERLITE_ASSERT(record, "a participant on the roll");
  record->set_withdrawn_ms(context.now.value);
  record->set_decision(decision);
  if (context.has(RulesFeature::kExitReasonRecorded)) record->set_left_by(how);
  if (context.has(RulesFeature::kCandidateNodes)) drop_candidate(context, code);
  context.transaction.store(std::move(key), *record);
  if (!votes(context, code)) return {};
  // Until number 2 nobody could leave a set that was small, or had changed in this epoch.
  if (!context.has(RulesFeature::kDeferredValidatorRemoval)) return remove_validator(context, code);
  remove_departed(context);
  return {};
}

Result<void> apply(Context& context, const v1::ParticipantAdmit& event) {
  return context.has(RulesFeature::kAdmissionByMotion) ? admit_by_motion(context, event)
                                                       : admit_by_word(context, event);
}

Result<void> apply(Context& context, const v1::ParticipantWithdraw& event) {
  TRY(require_root(context.signer));
  const std::string& participant = context.signer.party();
  if (!on_roll(context, participant))
    return fail(Reason::NOT_A_PARTICIPANT, "", concat({participant, " is not on the roll now"}));
  return leave_roll(context, participant, v1::ROLL_EXIT_WITHDRAWAL, event.cause());
}

}  // namespace kimberlite::ledger
