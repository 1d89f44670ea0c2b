// The event handler that merges one participant into another, as when a country joins the European Community.
// Certificates that are already issued keep their numbers, and the surviving participant acts for the merged one.
#include <algorithm>
#include <string>
#include <string_view>

#include "kimberlite/v1/state.pb.h"
#include "node/ledger/concat.h"
#include "node/ledger/lookups/chair_and_council.h"
#include "node/ledger/lookups/participants.h"
#include "node/ledger/membership/departure.h"
#include "node/ledger/membership/participant_events.h"
#include "node/ledger/membership/registry_updates.h"
#include "node/ledger/state_key.h"
#include "node/ledger/stored_sentences.h"

namespace kimberlite::ledger {
namespace {

Result<void> check_merger(const Context& context, const v1::ParticipantMerge& event) {
  for (const auto& [field, code] : {std::pair("code", &event.code()), std::pair("into", &event.into())})
    if (!is_member(context, *code))
      return fail(Reason::NOT_A_PARTICIPANT, field, concat({*code, " is not currently a participant"}),
                  "Name a current participant.");
  TRY(require_connected(context, event.code(), "code"));
  TRY(require_connected(context, event.into(), "into"));
  if (event.code() == event.into())
    return fail(Reason::FIELD_OUT_OF_RANGE, "into", concat({event.code(), " cannot merge into itself"}),
                "Name another participant.");
  if (signed_by_root_of(context, event.code()) || signed_by_root_of(context, event.into()) || signed_by_chair(context))
    return {};
  return fail(
      Reason::SIGNER_NOT_AUTHORISED, "",
      concat({"this event must be signed by the root key of ", event.code(), ", ", event.into(), " or the Chair"}));
}

Result<void> merge(Context& context, const v1::ParticipantMerge& event) {
  const std::string decision = stored_sentences::merged_into(event.into());
  TRY(end_membership(context, event.code(), v1::ROLL_EXIT_MERGER, decision));
  auto ended = context.transaction.find<v1::ParticipantRecord>(event.code());
  auto surviving = context.transaction.find<v1::ParticipantRecord>(event.into());
  ended->set_successor(event.into());
  surviving->set_member_states(surviving->member_states() + ended->member_states());
  context.transaction.store(key_of<v1::ParticipantRecord>(event.code()), *ended);
  context.transaction.store(key_of<v1::ParticipantRecord>(event.into()), *surviving);
  assign_territory(context, event.code(), event.into());
  return {};
}

/// Returns the id of the merger record, which joins the codes of both participants. Under old rules versions it is only
/// the merging participant's code, so that participant can have only one proposed merger at a time.
std::string merger_id(const Context& context, const v1::ParticipantMerge& event) {
  return context.has(RulesFeature::kMergerRecordPerPair) ? concat({event.code(), "-", event.into()}) : event.code();
}

}  // namespace

Result<void> apply(Context& context, const v1::ParticipantMerge& event) {
  TRY(check_merger(context, event));
  const std::string own = merger_id(context, event);
  auto record = context.transaction.find<v1::MergerRecord>(own);
  // A completed record is from an earlier membership of this participant, so start a new one.
  if (!record || record->done_ms() != 0) record = v1::MergerRecord();
  if (!record->into().empty() && record->into() != event.into())
    return fail(Reason::WRONG_STATE, "into",
                concat({"a merger of ", event.code(), " into ", record->into(), " is already proposed"}),
                "The network's current rules do not allow a second merger proposal for the same participant. Agree to "
                "the proposed merger, or wait until the network has upgraded its rules.");
  const std::string& signer = context.signer.party();
  if (std::ranges::contains(record->agreed(), signer))
    return fail(Reason::EXISTS_ALREADY, "", concat({signer, " has already agreed to this merger"}),
                "No action is needed.");
  record->set_code(event.code());
  record->set_into(event.into());
  record->add_agreed(signer);
  const auto agrees = [&](const std::string& party) { return std::ranges::contains(record->agreed(), party); };
  if (agrees(event.code()) && agrees(event.into()) && agrees(acting_chair(context))) {
    TRY(merge(context, event));
    record->set_done_ms(context.now.value);
  }
  context.transaction.store(key_of<v1::MergerRecord>(own), *record);
  return {};
}

}  // namespace kimberlite::ledger
