#include "node/ledger/membership/departure.h"

#include <algorithm>
#include <string>
#include <utility>

#include "kimberlite/v1/event.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "node/ledger/clock/ledger_clock.h"
#include "node/ledger/concat.h"
#include "node/ledger/lookups/key_roles.h"
#include "node/ledger/lookups/participants.h"
#include "node/ledger/membership/candidates.h"
#include "node/ledger/membership/events.h"
#include "node/ledger/membership/key_recovery.h"
#include "node/ledger/membership/validators.h"
#include "node/ledger/state_key.h"
#include "proto/base/assert.h"
#include "proto/base/civil_time.h"

namespace kimberlite::ledger {
namespace {

/// Sets the end of the signer's membership to `at`, and lists it for complete_departures().
Result<void> schedule_withdrawal(Context& context, const std::string& cause, TimeMs at) {
  const std::string& code = context.signer.party();
  v1::ParticipantRecord record = context.transaction.find<v1::ParticipantRecord>(code).value();
  if (record.withdrawn_ms() != 0)
    return fail(Reason::EXISTS_ALREADY, "",
                concat({code, " already withdraws at ", format_time(TimeMs{record.withdrawn_ms()})}),
                "No action is needed. To cancel the withdrawal, replace the root key with the recovery key.");
  record.set_previous_decision(record.decision());
  record.set_decision(cause);
  record.set_withdrawn_ms(at.value);
  record.set_left_by(v1::ROLL_EXIT_WITHDRAWAL);
  context.transaction.store(key_of<v1::ParticipantRecord>(code), record);
  list_departure(context, code, at);
  return {};
}

}  // namespace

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

void complete_departures(Context& context) {
  const auto is_due = [&](const v1::Departure& departure) { return departure.at_ms() <= context.now.value; };
  if (context.is_recovery || std::ranges::none_of(context.network.departures(), is_due)) return;
  v1::NetworkRecord network = load_network(context.transaction);
  auto& departures = *network.mutable_departures();
  for (const v1::Departure& departure : departures)
    if (is_due(departure) && !is_member(context, departure.participant()))
      drop_candidate(context, departure.participant());
  if (!remove_departed(context)) return;
  departures.erase(std::remove_if(departures.begin(), departures.end(), is_due), departures.end());
  context.transaction.store(key_of<v1::NetworkRecord>(), network);
}

Result<void> apply(Context& context, const v1::ParticipantWithdraw& event) {
  TRY(require_root(context.signer));
  TRY(require_member(context));
  TRY(require_key_not_being_replaced(context));
  if (const std::int64_t delay_ms = key_delay_ms(context);
      context.has(RulesFeature::kDelayedWithdrawal) && delay_ms > 0)
    return schedule_withdrawal(context, event.cause(), TimeMs{context.now.value + delay_ms});
  return end_membership(context, context.signer.party(), v1::ROLL_EXIT_WITHDRAWAL, event.cause());
}

}  // namespace kimberlite::ledger
