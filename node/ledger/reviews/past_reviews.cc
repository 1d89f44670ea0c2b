// Event handlers for reviews that took place before a participant joined the ledger. The participant records such a
// review, and another participant confirms it.
#include <string>
#include <string_view>

#include "kimberlite/v1/state.pb.h"
#include "node/ledger/concat.h"
#include "node/ledger/lookups/chair_and_council.h"
#include "node/ledger/lookups/participants.h"
#include "node/ledger/reviews/review_record.h"
#include "node/ledger/reviews/reviews.h"
#include "node/ledger/state_key.h"
#include "proto/base/civil_time.h"

namespace kimberlite::ledger {
namespace {

/// Checks that the team consisted of other parties that the ledger knows. They may have left the scheme since.
Result<void> check_past_team(const Context& context, const v1::ReviewHistory& event) {
  const auto check_government = [&](const std::string& code, std::string_view field) -> Result<void> {
    if (code == context.signer.party())
      return fail(Reason::NOT_ELIGIBLE, std::string(field), concat({code, " is the participant under review"}),
                  "Name another team member.");
    if (context.transaction.contains(key_of<v1::ParticipantRecord>(code))) return {};
    return fail(Reason::NOT_FOUND, std::string(field), concat({code, " has never been a participant on this ledger"}),
                "Check the code, or leave it out.");
  };
  if (!event.leader().empty()) TRY(check_government(event.leader(), "leader"));
  for (const std::string& code : event.governments()) TRY(check_government(code, "governments"));
  for (const std::string& code : event.observers())
    if (!context.transaction.contains(key_of<v1::ObserverRecord>(code)))
      return fail(Reason::NOT_FOUND, "observers", concat({code, " has never been an observer on this ledger"}),
                  "Check the code, or leave it out.");
  return {};
}

}  // namespace

Result<void> apply(Context& context, const v1::ReviewHistory& event) {
  TRY(require_participant(context));
  const std::string& participant = context.signer.party();
  if (context.transaction.contains(key_of<v1::ReviewRecord>(event.id())))
    return fail(Reason::EXISTS_ALREADY, "id", concat({"the review ", event.id(), " is already on the ledger"}),
                "For a new review, use another id.");
  if (event.to_day() < event.from_day())
    return fail(Reason::BAD_DATES, "to_day", "the last day of the review must not be before its first day");
  const std::int32_t first = day_of(joined_ledger_at(context, participant));
  if (event.to_day() >= first)
    return fail(Reason::BAD_DATES, "to_day",
                concat({"this event is only for reviews that ended before ", format_date(first),
                        ", when the participant joined the ledger"}),
                "Check the dates. To arrange a new review, use the event review.invite or review.call.");
  const bool is_visit = event.kind() == v1::REVIEW_KIND_UNSPECIFIED || event.kind() == v1::REVIEW_KIND_VISIT;
  if (is_visit != (event.round() > 0))
    return fail(Reason::MISSING_FIELD, "round", "the round does not fit this kind of review",
                "A review visit needs the number of the round of visits that it belonged to, such as 1. Other kinds of "
                "review must not have a round. Add or remove the round, or change the kind.");
  const bool needs_confirmation = context.has(RulesFeature::kReviewRounds);
  if (needs_confirmation) TRY(check_past_team(context, event));
  TRY(require_open_round(context, event.round()));
  v1::ReviewRecord record;
  record.set_id(event.id());
  record.set_participant(participant);
  record.set_kind(is_visit ? v1::REVIEW_KIND_VISIT : event.kind());
  record.set_round(event.round());
  record.set_state(needs_confirmation ? v1::REVIEW_STATE_UNCONFIRMED : v1::REVIEW_STATE_PUBLISHED);
  record.set_from_day(event.from_day());
  record.set_to_day(event.to_day());
  record.set_leader(event.leader());
  *record.mutable_governments() = event.governments();
  *record.mutable_observers() = event.observers();
  record.set_digest(event.digest());
  record.set_history(true);
  store(context, record);
  return {};
}

Result<void> apply(Context& context, const v1::ReviewConfirm& event) {
  TRY(require_participant(context));
  TRY_ASSIGN(auto record, find_review(context, event.id()));
  TRY(check_state(record, v1::REVIEW_STATE_UNCONFIRMED));
  if (!signed_by_root_of(context, record.leader())) TRY(require_impartial_chair(context, record.participant()));
  record.set_state(v1::REVIEW_STATE_PUBLISHED);
  record.set_confirmed_by(context.signer.party());
  store(context, record);
  return {};
}

}  // namespace kimberlite::ledger
