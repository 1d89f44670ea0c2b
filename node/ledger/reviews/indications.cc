#include <string>

#include "kimberlite/v1/state.pb.h"
#include "node/ledger/concat.h"
#include "node/ledger/entry_limit.h"
#include "node/ledger/lookups/chair_and_council.h"
#include "node/ledger/lookups/key_roles.h"
#include "node/ledger/lookups/participants.h"
#include "node/ledger/lookups/working_groups.h"
#include "node/ledger/reviews/review_record.h"
#include "node/ledger/reviews/reviews.h"
#include "node/ledger/state_key.h"
#include "node/ledger/subjects.h"

namespace kimberlite::ledger {
namespace {

constexpr int kDialogueEntriesMax = 100;

Result<v1::IndicationRecord> find_indication(const Context& context, const std::string& id) {
  if (auto record = context.transaction.find<v1::IndicationRecord>(id)) return *std::move(record);
  return fail(Reason::NOT_FOUND, "id", concat({"the indication ", id, " is not on the ledger"}),
              "Give the id of a recorded indication (a concern that a participant's controls are failing).");
}

Result<void> refuse_already_assessed(const v1::IndicationRecord& record) {
  return fail(Reason::WRONG_STATE, "id",
              concat({"the indication ", record.id(), " has already been assessed (assessment: ", record.cause(), ")"}),
              "To report a new concern about the participant's controls, raise a new indication.");
}

/// Checks that an indication of non-compliance may move to the state `next`. Fails with WRONG_STATE if it has already
/// been assessed, except that an indication found credible can still be settled.
Result<void> check_open(const v1::IndicationRecord& record, v1::IndicationState next) {
  if (record.state() == v1::INDICATION_STATE_RAISED || record.state() == v1::INDICATION_STATE_ASKED) return {};
  if (record.state() == v1::INDICATION_STATE_CREDIBLE && next == v1::INDICATION_STATE_SETTLED) return {};
  return refuse_already_assessed(record);
}

}  // namespace

Result<void> apply(Context& context, const v1::IndicationRaise& event) {
  if (!signed_by_root_or_observer(context))
    return refuse_signer(context.signer, "a participant's root key or an observer");
  if (context.has(RulesFeature::kOnlyMembersAccuse) && is_root_key(context.signer)) TRY(require_member(context));
  if (context.transaction.contains(key_of<v1::IndicationRecord>(event.id())))
    return fail(Reason::EXISTS_ALREADY, "id", concat({"the indication ", event.id(), " is already on the ledger"}),
                "For a new indication (a concern that a participant's controls are failing), use another id.");
  if (!is_member(context, event.about()))
    return fail(Reason::NOT_A_PARTICIPANT, "about", concat({event.about(), " is not currently a participant"}),
                "Name a current participant.");
  TRY(require_connected(context, event.about(), "about"));
  if (event.about() == context.signer.party())
    return fail(Reason::NOT_ELIGIBLE, "about",
                "a participant cannot raise an indication (a concern that controls are failing) about itself",
                "Name another participant.");
  v1::IndicationRecord record;
  record.set_id(event.id());
  record.set_about(event.about());
  record.set_state(v1::INDICATION_STATE_RAISED);
  record.set_source(event.source());
  record.set_text(event.text());
  record.set_evidence_digest(event.evidence_digest());
  record.set_raised_by(context.signer.party());
  record.set_raised_ms(context.now.value);
  context.transaction.store(key_of<v1::IndicationRecord>(event.id()), record);
  return {};
}

Result<void> apply(Context& context, const v1::IndicationWeigh& event) {
  TRY_ASSIGN(auto record, find_indication(context, event.id()));
  if (record.about() == context.signer.party())
    return fail(Reason::NOT_ELIGIBLE, "id", concat({record.about(), " cannot assess an indication about itself"}),
                "Ask the Chair or the chair of the monitoring group to assess this concern. If the concern is about "
                "the Chair, the Vice-Chair takes the Chair's place.");
  if (!signed_by_group_chair(context, kMonitoringGroup)) TRY(require_chair_on(context, record.about()));
  if (event.state() == v1::INDICATION_STATE_RAISED)
    return fail(Reason::FIELD_OUT_OF_RANGE, "state", "the state must be dismissed, asked, credible or settled",
                "Choose one of these four as your assessment of the concern.");
  TRY(check_open(record, event.state()));
  record.set_state(event.state());
  record.set_cause(event.text());
  context.transaction.store(key_of<v1::IndicationRecord>(event.id()), record);
  return {};
}

Result<void> apply(Context& context, const v1::IndicationNote& event) {
  TRY_ASSIGN(auto record, find_indication(context, event.id()));
  const std::string& party = context.signer.party();
  const bool part = party == record.about() || party == record.raised_by() || signed_by_chair(context);
  if (!part || !signed_by_root_or_observer(context))
    return refuse_signer(context.signer, concat({"the root key or observer key of ", record.about(), ", ",
                                                 record.raised_by(), " or the Chair"}));
  if (record.state() == v1::INDICATION_STATE_DISMISSED || record.state() == v1::INDICATION_STATE_SETTLED)
    return refuse_already_assessed(record);
  if (context.has(RulesFeature::kPerPartyEntryLimit))
    drop_oldest_entries(*record.mutable_dialogue(), &v1::IndicationLine::by, party);
  if (record.dialogue_size() >= kDialogueEntriesMax)
    return fail(Reason::RECORD_FULL, "id",
                concat({"this indication (a concern about a participant's controls) already has the maximum of ",
                        std::to_string(kDialogueEntriesMax), " notes"}));
  v1::IndicationLine& line = *record.add_dialogue();
  line.set_by(party);
  line.set_text(event.text());
  line.set_evidence_digest(event.evidence_digest());
  line.set_at_ms(context.now.value);
  context.transaction.store(key_of<v1::IndicationRecord>(event.id()), record);
  return {};
}

const Subject kReviews =
    handlers_of<v1::ReviewInvite, v1::ReviewHistory, v1::ReviewCall, v1::ReviewAnswer, v1::ReviewTeam, v1::ReviewRecuse,
                v1::ReviewReport, v1::ReviewSign, v1::ReviewComment, v1::ReviewPublish, v1::IndicationRaise,
                v1::IndicationWeigh, v1::IndicationNote, v1::ReviewOpenRound, v1::ReviewConfirm>;

}  // namespace kimberlite::ledger
