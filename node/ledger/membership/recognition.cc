#include <string>

#include "kimberlite/v1/state.pb.h"
#include "node/ledger/concat.h"
#include "node/ledger/entry_limit.h"
#include "node/ledger/lookups/participants.h"
#include "node/ledger/membership/participant_events.h"
#include "node/ledger/state_key.h"

namespace kimberlite::ledger {

Result<void> apply(Context& context, const v1::ParticipantReceipts& event) {
  TRY(require_participant(context));
  std::string key = key_of<v1::ParticipantRecord>(context.signer.party());
  auto record = context.transaction.load<v1::ParticipantRecord>(key);
  // Drop the oldest policy when the list is full. A full record could not be updated any more, not even to remove the
  // participant.
  auto& policies = *record->mutable_receipt_policies();
  if (context.has(RulesFeature::kPerPartyEntryLimit) && policies.size() >= kEntriesPerPartyMax)
    policies.erase(policies.begin());
  v1::DatedReceiptPolicy& policy = *policies.Add();
  policy.set_policy(event.policy());
  policy.set_from_ms(context.now.value);
  context.transaction.store(std::move(key), *record);
  return {};
}

Result<void> apply(Context& context, const v1::RecognitionDeclare& event) {
  TRY(require_participant(context));
  if (!context.transaction.find<v1::ParticipantRecord>(event.participant()))
    return fail(Reason::NOT_FOUND, "participant", concat({event.participant(), " has never been a participant"}),
                "Check the participant's code.");
  const std::string& importer = context.signer.party();
  v1::RecognitionRecord record;
  record.set_importer(importer);
  record.set_participant(event.participant());
  record.set_from_ms(event.from_ms());
  record.set_cause(event.cause());
  context.transaction.store(key_of<v1::RecognitionRecord>(concat({importer, "-", event.participant()})), record);
  return {};
}

}  // namespace kimberlite::ledger
