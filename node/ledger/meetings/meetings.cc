#include "node/ledger/meetings/meetings.h"

#include <string>

#include "kimberlite/v1/state.pb.h"
#include "node/ledger/concat.h"
#include "node/ledger/lookups/chair_and_council.h"
#include "node/ledger/meetings/session.h"
#include "node/ledger/state_key.h"
#include "node/ledger/subjects.h"
#include "proto/base/civil_time.h"

namespace kimberlite::ledger {
namespace {

Result<void> check_attendance(const Context& context, const v1::MeetingReport& event) {
  for (const std::string& party : event.attendance())
    if (!context.transaction.contains(key_of<v1::ParticipantRecord>(party)) &&
        !context.transaction.contains(key_of<v1::ObserverRecord>(party)))
      return fail(Reason::NOT_FOUND, "attendance", concat({party, " is neither a participant nor an observer"}),
                  "Check the codes in the attendance list.");
  return {};
}

/// Copies the meeting's start, end and sign-ins from the previous record to the new minutes. Also increments the
/// version and stores the reason for the change.
void carry_over_session(const v1::MeetingRecord& before, const v1::MeetingReport& event, v1::MeetingRecord& record) {
  record.set_begins_ms(before.begins_ms());
  record.set_ends_ms(before.ends_ms());
  *record.mutable_signed_in() = before.signed_in();
  record.set_version(before.version() + 1);
  record.set_cause(event.cause());
}

}  // namespace

Result<void> apply(Context& context, const v1::MeetingReport& event) {
  TRY(require_chair(context));
  const auto before = context.transaction.find<v1::MeetingRecord>(event.id());
  if (before && !context.has(RulesFeature::kReplaceableMinutes))
    return fail(Reason::EXISTS_ALREADY, "id", concat({"the meeting ", event.id(), " is already on the ledger"}),
                "For a new meeting, use another id.");
  if (before && before->recorded_ms() != 0 && event.cause().empty())
    return fail(Reason::ALREADY_REPORTED, "cause",
                concat({"the minutes of the meeting ", event.id(), " are already recorded"}),
                "To replace them, give the reason in the field \"cause\".");
  if (event.to_day() < event.from_day())
    return fail(Reason::BAD_DATES, "to_day", "the last day of the meeting must not be before its first day");
  if (event.to_day() > day_of(context.now))
    return fail(Reason::BAD_DATES, "to_day",
                concat({"the last day of the meeting is after today, ", format_date(day_of(context.now))}),
                "Record the meeting when it is over.");
  if (context.has(RulesFeature::kAttendanceChecked)) TRY(check_attendance(context, event));
  v1::MeetingRecord record;
  if (context.has(RulesFeature::kReplaceableMinutes))
    carry_over_session(before.value_or(v1::MeetingRecord()), event, record);
  for (const std::string& id : event.recommendations()) {
    const auto recommendation = context.transaction.find<v1::RecommendationRecord>(id);
    if (!recommendation)
      return fail(Reason::NOT_FOUND, "recommendations", concat({"the recommendation ", id, " is not on the ledger"}),
                  "Check the ids in the meeting's list of recommendations.");
    v1::StockLine& line = *record.add_stock();
    line.set_recommendation(id);
    line.set_state(recommendation->state());
    line.set_due_day(recommendation->due_day());
  }
  record.set_id(event.id());
  record.set_kind(event.kind());
  record.set_place(event.place());
  record.set_from_day(event.from_day());
  record.set_to_day(event.to_day());
  *record.mutable_attendance() = event.attendance();
  record.set_agenda_digest(event.agenda_digest());
  record.set_communique_digest(event.communique_digest());
  *record.mutable_decisions() = event.decisions();
  record.set_recorded_by(context.signer.party());
  record.set_recorded_ms(context.now.value);
  context.transaction.store(key_of<v1::MeetingRecord>(event.id()), record);
  return {};
}

const Subject kMeetings = handlers_of<v1::MeetingConvene, v1::MeetingSignIn, v1::MeetingReport, v1::GroupAppoint,
                                      v1::RecommendationMake, v1::RecommendationProgress>;

}  // namespace kimberlite::ledger
