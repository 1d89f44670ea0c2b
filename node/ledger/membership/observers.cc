#include <algorithm>
#include <string>

#include "kimberlite/v1/state.pb.h"
#include "node/ledger/concat.h"
#include "node/ledger/lookups/chair_and_council.h"
#include "node/ledger/lookups/key_roles.h"
#include "node/ledger/membership/new_key.h"
#include "node/ledger/membership/participant_events.h"
#include "node/ledger/motions/motions.h"
#include "node/ledger/state_key.h"

namespace kimberlite::ledger {

Result<void> apply(Context& context, const v1::ObserverAdmit& event) {
  TRY(require_chair(context));
  const auto before = context.transaction.find<v1::ObserverRecord>(event.code());
  if ((before && before->left_ms() == 0) || context.transaction.contains(key_of<v1::ParticipantRecord>(event.code())))
    return fail(Reason::PARTICIPANT_EXISTS, "code",
                concat({event.code(), " is already the code of a participant or an observer"}),
                "For a new observer, choose another code.");
  if (context.transaction.contains(signing_key_key(event.public_key())))
    return fail(Reason::KEY_EXISTS, "public_key", "this key is already registered");
  if (context.has(RulesFeature::kFixedObserverKinds) && !std::ranges::contains(kKindsOfObservers, event.kind()))
    return fail(Reason::FIELD_OUT_OF_RANGE, "kind",
                concat({"the kind of observer must be ", kIndustry, ", ", kCivilSociety, " or other"}),
                "Choose one of these three kinds.");
  TRY(use_adopted_motion(context, event));

  v1::ObserverRecord record;
  record.set_code(event.code());
  record.set_name(event.name());
  record.set_kind(event.kind());
  record.set_admitted_ms(context.now.value);
  record.set_decision(event.motion());
  context.transaction.store(key_of<v1::ObserverRecord>(event.code()), record);
  // The Chair may have recorded an application, with a key of its own, under the new observer's code.
  if (context.has(RulesFeature::kMotionsCannotBePreempted)) end_application_key(context, event.code(), "");
  register_key(context, event.public_key(), v1::KEY_KIND_OBSERVER, event.code(), "");
  return {};
}

Result<void> apply(Context& context, const v1::ObserverLeave& event) {
  if (context.signer.kind() != v1::KEY_KIND_OBSERVER)
    return fail(Reason::SIGNER_NOT_AUTHORISED, "",
                concat({"this event must be signed by the observer's key, not by ", describe_signer(context.signer)}));
  auto record = context.transaction.find<v1::ObserverRecord>(context.signer.party());
  record->set_left_ms(context.now.value);
  record->set_decision(event.cause());
  context.transaction.store(key_of<v1::ObserverRecord>(record->code()), *record);
  v1::KeyRecord key = context.signer;
  key.set_revoked_ms(context.now.value);
  context.transaction.store(signing_key_key(key.public_key()), key);
  return {};
}

}  // namespace kimberlite::ledger
