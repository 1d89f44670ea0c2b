#include "node/ledger/meetings/recommendations.h"

#include <algorithm>
#include <array>
#include <string>
#include <string_view>

#include "kimberlite/v1/state.pb.h"
#include "node/ledger/concat.h"
#include "node/ledger/entry_limit.h"
#include "node/ledger/lookups/chair_and_council.h"
#include "node/ledger/lookups/key_roles.h"
#include "node/ledger/lookups/participants.h"
#include "node/ledger/lookups/working_groups.h"
#include "node/ledger/meetings/meetings.h"
#include "node/ledger/state_key.h"
#include "proto/messages/schema.h"

namespace kimberlite::ledger {
namespace {

/// The owner of a recommendation that is addressed to all participants.
constexpr std::string_view kAll = "ALL";

struct Step {
  v1::RecommendationState from;
  v1::RecommendationState to;
  ProgressRole role;
};

constexpr std::array kSteps{
    Step{v1::RECOMMENDATION_STATE_OPEN, v1::RECOMMENDATION_STATE_ACCEPTED, ProgressRole::kOwner},
    Step{v1::RECOMMENDATION_STATE_OPEN, v1::RECOMMENDATION_STATE_REJECTED, ProgressRole::kOwner},
    Step{v1::RECOMMENDATION_STATE_OPEN, v1::RECOMMENDATION_STATE_IN_PROGRESS, ProgressRole::kOwner},
    Step{v1::RECOMMENDATION_STATE_ACCEPTED, v1::RECOMMENDATION_STATE_IN_PROGRESS, ProgressRole::kOwner},
    Step{v1::RECOMMENDATION_STATE_ACCEPTED, v1::RECOMMENDATION_STATE_DONE, ProgressRole::kOwner},
    Step{v1::RECOMMENDATION_STATE_IN_PROGRESS, v1::RECOMMENDATION_STATE_IN_PROGRESS, ProgressRole::kOwner},
    Step{v1::RECOMMENDATION_STATE_IN_PROGRESS, v1::RECOMMENDATION_STATE_DONE, ProgressRole::kOwner},
    Step{v1::RECOMMENDATION_STATE_DONE, v1::RECOMMENDATION_STATE_VERIFIED, ProgressRole::kVerifier},
    Step{v1::RECOMMENDATION_STATE_DONE, v1::RECOMMENDATION_STATE_OPEN, ProgressRole::kVerifier},
};

std::string name_of(v1::RecommendationState state) {
  return value_name(*v1::RecommendationState_descriptor()->FindValueByNumber(state));
}

/// Checks that the signer may act in this role on the recommendation. If the recommendation is addressed to all
/// participants, the Chair acts as its owner. The verifier is the monitoring group's chair, the Chair or the
/// Vice-Chair.
Result<void> check_progress_signer(const Context& context, const v1::RecommendationRecord& record, ProgressRole role) {
  const std::string& party = context.signer.party();
  const bool to_all = record.owner() == kAll;
  const auto chair = context.transaction.find<v1::ChairRecord>();
  const bool presides = signed_by_chair(context) || signed_by_group_chair(context, kMonitoringGroup) ||
                        (chair && signed_by_root_of(context, chair->vice_chair()));
  const bool leads = signed_by_root_of(context, record.owner()) || signed_by_group_chair(context, record.owner());
  if (role == ProgressRole::kOwner && (to_all ? signed_by_chair(context) : leads)) return {};
  // The verifier must be neither the owner nor the party that reported the recommendation as done.
  const bool own = leads || (record.progress_size() > 0 && record.progress().rbegin()->by() == party);
  if (role == ProgressRole::kVerifier && presides && !own) return {};
  return refuse_signer(context.signer,
                       role == ProgressRole::kOwner
                           ? (to_all ? "the Chair" : concat({"the recommendation's owner (", record.owner(), ")"}))
                           : "the monitoring group's chair, the Chair or the Vice-Chair (excluding any that is "
                             "responsible for the recommendation or reported it as done)");
}

}  // namespace

Result<void> apply(Context& context, const v1::RecommendationMake& event) {
  TRY(require_participant(context));
  if (context.transaction.contains(key_of<v1::RecommendationRecord>(event.id())))
    return fail(Reason::EXISTS_ALREADY, "id", concat({"the recommendation ", event.id(), " is already on the ledger"}),
                "For a new recommendation, use another id.");
  const bool to_all = context.has(RulesFeature::kRecommendationsToAll) && event.owner() == kAll;
  if (!to_all && !is_member(context, event.owner()) &&
      !context.transaction.contains(key_of<v1::GroupRecord>(event.owner())))
    return fail(Reason::NOT_FOUND, "owner",
                concat({event.owner(), " is neither a current participant nor a working group"}), "Check the code.");
  TRY(require_connected(context, event.owner(), "owner"));
  v1::RecommendationRecord record;
  record.set_id(event.id());
  record.set_review(event.review());
  record.set_text(event.text());
  record.set_owner(event.owner());
  record.set_state(v1::RECOMMENDATION_STATE_OPEN);
  record.set_due_day(event.due_day());
  record.set_made_by(context.signer.party());
  context.transaction.store(key_of<v1::RecommendationRecord>(event.id()), record);
  return {};
}

Result<void> record_progress(Context& context, const v1::RecommendationProgress& event,
                             ProgressSignerCheck check_role) {
  auto record = context.transaction.find<v1::RecommendationRecord>(event.id());
  if (!record)
    return fail(Reason::NOT_FOUND, "id", concat({"the recommendation ", event.id(), " is not on the ledger"}),
                "Check the recommendation's id.");
  const auto step = std::ranges::find_if(
      kSteps, [&](const Step& one) { return one.from == record->state() && one.to == event.state(); });
  if (step == kSteps.end())
    return fail(Reason::WRONG_STATE, "state",
                concat({"the recommendation's state cannot change from ", name_of(record->state()), " to ",
                        name_of(event.state())}));
  TRY(check_role(context, *record, step->role));

  record->set_state(event.state());
  if (context.has(RulesFeature::kPerPartyEntryLimit))
    drop_oldest_entries(*record->mutable_progress(), &v1::ProgressLine::by, context.signer.party());
  v1::ProgressLine& line = *record->add_progress();
  line.set_state(event.state());
  line.set_by(context.signer.party());
  line.set_text(event.text());
  line.set_evidence_digest(event.evidence_digest());
  line.set_at_ms(context.now.value);
  context.transaction.store(key_of<v1::RecommendationRecord>(event.id()), *record);
  return {};
}

Result<void> apply(Context& context, const v1::RecommendationProgress& event) {
  return record_progress(context, event, check_progress_signer);
}

}  // namespace kimberlite::ledger
