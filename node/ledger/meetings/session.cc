#include "node/ledger/meetings/session.h"

#include <algorithm>
#include <cstdint>
#include <optional>
#include <utility>

#include "kimberlite/v1/state.pb.h"
#include "node/ledger/concat.h"
#include "node/ledger/lookups/chair_and_council.h"
#include "node/ledger/lookups/participants.h"
#include "node/ledger/state_key.h"
#include "proto/base/civil_time.h"
#include "proto/genesis/parameter_defaults.h"

namespace kimberlite::ledger {
namespace {

/// The shortest duration of a motion in a meeting, which gives those present time to read it and object.
constexpr std::int64_t kMotionMinutesMin = 10;
constexpr std::int64_t kMinuteMs = 60'000;
constexpr std::int64_t kMeetingDaysMax = 7;

bool signed_in(const v1::MeetingRecord& meeting, const std::string& party) {
  return std::ranges::contains(meeting.signed_in(), party);
}

/// Returns the end of the meeting's session. The limit also cuts short a meeting that an older rules version allowed.
std::int64_t session_end_ms(const Context& context, const v1::MeetingRecord& meeting) {
  const bool too_long =
      context.has(RulesFeature::kMeetingNotice) && meeting.ends_ms() - meeting.begins_ms() > kMeetingDaysMax * kDayMs;
  return too_long ? meeting.begins_ms() + kMeetingDaysMax * kDayMs : meeting.ends_ms();
}

Result<v1::MeetingRecord> load_convened_meeting(const Context& context, const std::string& id) {
  auto meeting = context.transaction.find<v1::MeetingRecord>(id);
  if (!meeting || meeting->begins_ms() == 0)
    return fail(Reason::NOT_FOUND, "meeting", concat({"the meeting ", id, " has not been convened"}),
                "Check the meeting's id, or ask the Chair to convene the meeting (event meeting.convene).");
  return *std::move(meeting);
}

Result<v1::MeetingRecord> load_meeting_in_session(const Context& context, const std::string& id) {
  Result<v1::MeetingRecord> meeting = load_convened_meeting(context, id);
  if (!meeting) return meeting;
  const TimeMs end{session_end_ms(context, *meeting)};
  if (context.now.value < meeting->begins_ms() || context.now >= end)
    return fail(Reason::WRONG_STATE, "meeting", concat({"the meeting ", id, " is not in session"}),
                concat({"Check the meeting's id and the time. This event is accepted only between ",
                        format_time(TimeMs{meeting->begins_ms()}), " and ", format_time(end), "."}));
  return meeting;
}

Result<void> check_notice_and_length(const Context& context, const v1::MeetingConvene& event) {
  const v1::Parameters& parameters = context.network.parameters();
  const std::int32_t days =
      parameters.has_meeting_notice_days() ? parameters.meeting_notice_days() : kMeetingNoticeDaysDefault;
  if (const TimeMs earliest{context.now.value + days * kDayMs}; event.begins_ms() < earliest.value)
    return fail(Reason::PERIOD_TOO_SHORT, "begins_ms",
                concat({"a meeting must be convened at least ", std::to_string(days), " days in advance"}),
                concat({"Set its start to ", format_time(earliest), " or later."}));
  if (event.ends_ms() - event.begins_ms() <= kMeetingDaysMax * kDayMs) return {};
  return fail(Reason::BAD_DATES, "ends_ms",
              concat({"a meeting can last at most ", std::to_string(kMeetingDaysMax), " days"}),
              "Set an earlier end, or convene a second meeting.");
}

}  // namespace

Result<int> supports_in_meeting(const Context& context, const std::string& id, TimeMs closes) {
  TRY_ASSIGN(const v1::MeetingRecord meeting, load_meeting_in_session(context, id));
  TRY(require_presence(context, id));
  if (closes.value < context.now.value + kMotionMinutesMin * kMinuteMs)
    return fail(
        Reason::PERIOD_TOO_SHORT, "closes_ms",
        concat({"a motion in a meeting must stay open for at least ", std::to_string(kMotionMinutesMin), " minutes"}));
  if (const TimeMs end{session_end_ms(context, meeting)}; closes > end)
    return fail(Reason::BAD_DATES, "closes_ms",
                concat({"the motion must close by the end of the meeting ", id, ", at ", format_time(end)}));
  const auto present = std::ranges::count_if(
      meeting.signed_in(), [&](const std::string& party) { return is_connected_member(context, party); });
  const int members = member_count(context);
  if (present * 2 <= members)
    return fail(Reason::WRONG_STATE, "meeting",
                concat({std::to_string(present), " of ", std::to_string(members),
                        " participants have signed in, but a meeting needs more than half of all participants before a "
                        "motion can be opened"}),
                "Wait until more have signed in (event meeting.sign_in).");
  return static_cast<int>(present / 2) + 1;
}

Result<void> require_deadline_in_meeting(const Context& context, const std::string& id, TimeMs closes) {
  TRY_ASSIGN(const v1::MeetingRecord meeting, load_convened_meeting(context, id));
  const TimeMs end{session_end_ms(context, meeting)};
  if (closes.value >= meeting.begins_ms() && closes <= end) return {};
  return fail(Reason::BAD_DATES, "closes_ms",
              concat({"the motion must close during the meeting ", id, ", between ",
                      format_time(TimeMs{meeting.begins_ms()}), " and ", format_time(end)}),
              "Choose a deadline in that time, or open the motion without a meeting.");
}

Result<void> require_presence(const Context& context, const std::string& id) {
  const auto meeting = context.transaction.find<v1::MeetingRecord>(id);
  if (meeting && signed_in(*meeting, context.signer.party())) return {};
  // Only a motion from an older rules version can outlast the session. Nobody can sign in any more, so all may vote.
  if (meeting && context.has(RulesFeature::kMeetingNotice) && context.now.value >= session_end_ms(context, *meeting))
    return {};
  return fail(Reason::SIGNER_NOT_AUTHORISED, "",
              concat({context.signer.party(), " has not signed in to the meeting ", id, ", which decides this motion"}),
              "Sign in first (event meeting.sign_in).");
}

Result<void> apply(Context& context, const v1::MeetingConvene& event) {
  TRY(require_chair(context));
  if (context.transaction.contains(key_of<v1::MeetingRecord>(event.id())))
    return fail(Reason::EXISTS_ALREADY, "id", concat({"the meeting ", event.id(), " is already on the ledger"}),
                "For a new meeting, use another id.");
  if (event.ends_ms() <= std::max(event.begins_ms(), context.now.value))
    return fail(Reason::BAD_DATES, "ends_ms",
                concat({"the end of the meeting must be after its start and after the ledger's time, ",
                        format_time(context.now)}));
  if (context.has(RulesFeature::kMeetingNotice)) TRY(check_notice_and_length(context, event));
  v1::MeetingRecord record;
  record.set_id(event.id());
  record.set_kind(event.kind());
  record.set_place(event.place());
  record.set_from_day(day_of(TimeMs{event.begins_ms()}));
  record.set_to_day(day_of(TimeMs{event.ends_ms()}));
  record.set_agenda_digest(event.agenda_digest());
  record.set_begins_ms(event.begins_ms());
  record.set_ends_ms(event.ends_ms());
  context.transaction.store(key_of<v1::MeetingRecord>(event.id()), record);
  return {};
}

Result<void> apply(Context& context, const v1::MeetingSignIn& event) {
  if (context.signer.kind() != v1::KEY_KIND_OBSERVER) TRY(require_representative(context));
  Result<v1::MeetingRecord> meeting = load_meeting_in_session(context, event.id());
  if (!meeting) return fail(meeting.error().reason, "id", meeting.error().message);
  const std::string& party = context.signer.party();
  if (signed_in(*meeting, party))
    return fail(Reason::EXISTS_ALREADY, "id", concat({party, " has already signed in to this meeting"}),
                "No action is needed.");
  meeting->add_signed_in(party);
  std::ranges::sort(*meeting->mutable_signed_in());
  context.transaction.store(key_of<v1::MeetingRecord>(event.id()), *meeting);
  return {};
}

}  // namespace kimberlite::ledger
