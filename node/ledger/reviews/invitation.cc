#include <optional>
#include <string>
#include <string_view>

#include "kimberlite/v1/roll.pb.h"
#include "node/ledger/concat.h"
#include "node/ledger/lookups/chair_and_council.h"
#include "node/ledger/lookups/key_roles.h"
#include "node/ledger/lookups/participants.h"
#include "node/ledger/motions/motions.h"
#include "node/ledger/motions/record_ids.h"
#include "node/ledger/reviews/review_record.h"
#include "node/ledger/reviews/reviews.h"
#include "node/ledger/state_key.h"
#include "node/ledger/stored_sentences.h"
#include "proto/base/civil_time.h"

namespace kimberlite::ledger {
namespace {

Result<void> check_dates(const Context& context, std::int32_t from_day, std::int32_t to_day) {
  const std::int32_t today = day_of(context.now);
  if (from_day < today)
    return fail(Reason::BAD_DATES, "from_day",
                concat({"the first day of the review must not be before today, ", format_date(today)}));
  if (to_day < from_day)
    return fail(Reason::BAD_DATES, "to_day", "the last day of the review must not be before its first day");
  return {};
}

Result<void> check_destination(const Context& context, const v1::ReviewCall& event, bool applies, bool id_is_taken) {
  if (event.kind() == v1::REVIEW_KIND_VISIT)
    return fail(
        Reason::FIELD_OUT_OF_RANGE, "kind",
        "the Chair cannot call a review visit, because a visit needs an invitation from the participant to be reviewed",
        "Choose another kind of review, or ask the participant for an invitation (event review.invite).");
  if (id_is_taken)
    return fail(Reason::EXISTS_ALREADY, "id", concat({"the review ", event.id(), " is already on the ledger"}),
                "For a new review, use another id.");
  TRY(require_connected(context, event.participant(), "participant"));
  if (is_member(context, event.participant()) || (applies && event.kind() == v1::REVIEW_KIND_EXPERTS)) return {};
  return fail(Reason::NOT_A_PARTICIPANT, "participant",
              concat({event.participant(), " is not currently a participant"}),
              "Name a current participant. An applicant for membership can be reviewed only if you set the kind to "
              "\"experts\".");
}

/// Raises an indication of non-compliance about a participant that declines a review mission.
void indicate_refusal(Context& context, const v1::ReviewRecord& review) {
  const std::string key = key_of<v1::IndicationRecord>(review.id());
  if (review.kind() != v1::REVIEW_KIND_MISSION || context.transaction.contains(key)) return;
  v1::IndicationRecord record;
  record.set_id(review.id());
  record.set_about(review.participant());
  record.set_state(v1::INDICATION_STATE_RAISED);
  record.set_source("authority");
  record.set_text(stored_sentences::mission_declined(review.cause()));
  record.set_raised_by(review.participant());
  record.set_raised_ms(context.now.value);
  context.transaction.store(key, record);
}

/// Removes the review team at the request of the reviewed participant, so that the Chair names another. Fails with
/// TOO_LATE once the review has begun.
Result<void> decline_team(Context& context, v1::ReviewRecord& record, const std::string& cause) {
  if (day_of(context.now) >= record.from_day())
    return fail(
        Reason::TOO_LATE, "consents",
        concat({"the team can no longer be declined, because the review began on ", format_date(record.from_day())}));
  record.set_state(v1::REVIEW_STATE_INVITED);
  record.set_cause(cause);
  record.clear_leader();
  record.clear_governments();
  record.clear_observers();
  store(context, record);
  return {};
}

}  // namespace

Result<void> apply(Context& context, const v1::ReviewInvite& event) {
  TRY(require_participant(context));
  TRY(check_dates(context, event.from_day(), event.to_day()));
  v1::ReviewRecord record;
  if (const auto before = context.transaction.find<v1::ReviewRecord>(event.id())) {
    if (before->participant() != context.signer.party() || before->kind() != v1::REVIEW_KIND_VISIT)
      return fail(Reason::EXISTS_ALREADY, "id", concat({"the review ", event.id(), " is already on the ledger"}),
                  "For a new review, use another id.");
    const bool postpones = context.has(RulesFeature::kVisitPostponement) &&
                           before->state() == v1::REVIEW_STATE_TEAM_NAMED && day_of(context.now) < before->from_day();
    if (!postpones) TRY(check_state(*before, v1::REVIEW_STATE_INVITED));
    record = *before;
  }
  if (event.round() != record.round()) TRY(require_open_round(context, event.round()));
  record.set_id(event.id());
  record.set_participant(context.signer.party());
  record.set_kind(v1::REVIEW_KIND_VISIT);
  record.set_round(event.round());
  if (record.state() != v1::REVIEW_STATE_TEAM_NAMED) record.set_state(v1::REVIEW_STATE_INVITED);
  record.set_from_day(event.from_day());
  record.set_to_day(event.to_day());
  store(context, record);
  return {};
}

Result<void> apply(Context& context, const v1::ReviewCall& event) {
  TRY(require_impartial_chair(context, event.participant()));
  const bool applies = context.transaction.contains(key_of<v1::ApplicationRecord>(event.participant()));
  const std::optional<std::string> id = unused_id(context, key_of<v1::ReviewRecord>(), event.id());
  TRY(check_destination(context, event, applies, !id));
  TRY(check_dates(context, event.from_day(), event.to_day()));
  if (!event.indication().empty() && !context.transaction.contains(key_of<v1::IndicationRecord>(event.indication())))
    return fail(Reason::NOT_FOUND, "indication",
                concat({"the indication ", event.indication(), " is not on the ledger"}),
                "Give the id of the indication (the recorded concern) that led to this review, or leave it out.");
  if (event.kind() == v1::REVIEW_KIND_MISSION) TRY(use_adopted_motion(context, event));
  v1::ReviewRecord record;
  record.set_id(id.value());
  record.set_participant(event.participant());
  record.set_kind(event.kind());
  // An applicant is not a member yet. Its application counts as its consent to the review.
  record.set_state(is_member(context, event.participant()) ? v1::REVIEW_STATE_CALLED : v1::REVIEW_STATE_INVITED);
  record.set_from_day(event.from_day());
  record.set_to_day(event.to_day());
  record.set_indication(event.indication());
  record.set_terms(event.terms());
  store(context, record);
  return {};
}

Result<void> apply(Context& context, const v1::ReviewAnswer& event) {
  TRY_ASSIGN(auto record, find_review(context, event.id()));
  TRY(require_root_of(context, record.participant()));
  const bool has_team = record.state() == v1::REVIEW_STATE_TEAM_NAMED && !event.consents();
  if (!has_team) TRY(check_state(record, v1::REVIEW_STATE_CALLED));
  if (!event.consents() && event.cause().empty())
    return fail(Reason::MISSING_FIELD, "cause", "a reason is required to decline a review or its team",
                "Give the reason in the field \"cause\".");
  if (has_team) return decline_team(context, record, event.cause());
  record.set_state(event.consents() ? v1::REVIEW_STATE_INVITED : v1::REVIEW_STATE_DECLINED);
  record.set_cause(event.cause());
  if (!event.consents()) indicate_refusal(context, record);
  store(context, record);
  return {};
}

}  // namespace kimberlite::ledger
