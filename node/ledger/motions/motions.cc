#include "node/ledger/motions/motions.h"

#include <algorithm>
#include <array>
#include <optional>
#include <string>
#include <string_view>

#include "kimberlite/v1/state.pb.h"
#include "node/ledger/clock/ledger_clock.h"
#include "node/ledger/concat.h"
#include "node/ledger/lookups/chair_and_council.h"
#include "node/ledger/lookups/leavers.h"
#include "node/ledger/lookups/participants.h"
#include "node/ledger/meetings/session.h"
#include "node/ledger/motions/proposals.h"
#include "node/ledger/motions/reserved_matters.h"
#include "node/ledger/subjects.h"
#include "proto/base/civil_time.h"
#include "proto/genesis/parameter_defaults.h"
#include "proto/messages/event.h"
#include "proto/messages/schema.h"

namespace kimberlite::ledger {
namespace {

/// A motion's subject usually names a participant, as in "admit:VE". Subjects with these prefixes name an existing
/// measure instead.
constexpr std::array<std::string_view, 3> kMeasureSubjectPrefixes{"lift:", "amend:", "renew:"};

/// The longest time for which a motion stays open, unless `objection_days` requires more.
constexpr std::int64_t kMotionOpenDaysMax = 90;

using Codes = google::protobuf::RepeatedPtrField<std::string>;

/// Loads a motion that is still open, and checks that the signer may support it or object to it.
Result<v1::MotionRecord> load_open_motion(const Context& context, const std::string& id) {
  TRY(require_representative(context));
  std::optional<v1::MotionRecord> motion = context.transaction.find<v1::MotionRecord>(id);
  if (!motion) return fail(Reason::UNKNOWN_MOTION, "id", concat({"the motion ", id, " is not on the ledger"}));
  if (motion->state() != v1::MOTION_STATE_OPEN || context.now.value >= motion->closes_ms())
    return fail(Reason::MOTION_CLOSED, "id",
                concat({"the motion ", id, " is no longer open (its closing time was set to ",
                        format_time(TimeMs{motion->closes_ms()}), ")"}));
  if (!motion->meeting().empty() && !motion->reserved_matter()) TRY(require_presence(context, motion->meeting()));
  return *std::move(motion);
}

/// Allows any participant to close a motion. That is safe because every node verifies the announced result.
Result<void> require_any_participant(const Context& context, bool withdraws) {
  return withdraws ? Result<void>() : require_representative(context);
}

void store_motion(Context& context, const v1::MotionRecord& motion) {
  context.transaction.store(key_of<v1::MotionRecord>(motion.id()), motion);
}

void add_code(Codes& codes, const std::string& code) {
  if (std::ranges::contains(codes, code)) return;
  *codes.Add() = code;
  std::ranges::sort(codes);
}

/// `takes_one_off_ledger` is true if the motion returns a participant to paper. That one may have gone silent.
int supports_needed(const Context& context, bool takes_one_off_ledger = false) {
  const v1::Parameters& parameters = context.network.parameters();
  if (!context.has(RulesFeature::kReturnToPaper))
    return parameters.has_written_quorum() ? parameters.written_quorum() : member_count(context) / 2 + 1;
  const int members = member_count(context);
  const int within_reach = std::max(takes_one_off_ledger ? members - 1 : members, 1);
  return std::min(parameters.has_written_quorum() ? parameters.written_quorum() : members / 2 + 1, within_reach);
}

/// Returns the number of supporters that the motion needs. Motions that were opened under old rules versions do not
/// store it.
int supports_for(const Context& context, const v1::MotionRecord& motion) {
  return motion.has_supports_needed() ? motion.supports_needed() : supports_needed(context);
}

/// Returns how many of the supporters or objectors in `codes` count for the motion's result.
std::ptrdiff_t counted(const Context& context, const v1::MotionRecord& motion, const Codes& codes) {
  if (!context.has(RulesFeature::kVotesOfMembersOnly)) return codes.size();
  return std::ranges::count_if(codes, [&](const std::string& code) {
    return is_member_at(context.transaction, code, TimeMs{motion.closes_ms()});
  });
}

v1::MotionState result_of(const Context& context, const v1::MotionRecord& motion) {
  if (counted(context, motion, motion.objectors()) > 0) return v1::MOTION_STATE_BLOCKED;
  return counted(context, motion, motion.supporters()) >= supports_for(context, motion) ? v1::MOTION_STATE_ADOPTED
                                                                                        : v1::MOTION_STATE_LAPSED;
}

/// Returns true if the signer may withdraw the motion. After the deadline its result is fixed, and a withdrawal would
/// let its author undo a decision of all participants.
bool may_withdraw(const Context& context, const v1::MotionRecord& motion) {
  if (!signed_by_representative_of(context, motion.opened_by())) return false;
  return !context.has(RulesFeature::kMotionDurationLimit) ||
         (context.now.value < motion.closes_ms() && is_member(context, motion.opened_by()));
}

/// Returns true if the motion replaces the signer's key or chooses its successor as Chair. The signer may not object to
/// either; otherwise the thief of a key could block its replacement.
bool has_conflict_of_interest(const Context& context, const v1::MotionRecord& motion) {
  const std::string& party = context.signer.party();
  return motion.subject() == concat({"key:", party}) ||
         (motion.subject().starts_with("chair:") && party == acting_chair(context));
}

/// Checks that a motion which all participants decide stays open neither too briefly nor too long.
Result<void> check_duration(const Context& context, const v1::MotionOpen& event) {
  const std::int64_t days = shortest_motion_days(context, proposed_event(event));
  const std::int64_t open_ms = event.closes_ms() - context.now.value;
  if (open_ms < days * kDayMs)
    return fail(Reason::PERIOD_TOO_SHORT, "closes_ms",
                concat({"a motion must stay open for at least ", std::to_string(days), " days from the ledger's time, ",
                        format_time(context.now)}),
                event.meeting().empty()
                    ? ""
                    : "A meeting cannot shorten that time for this decision, because absent participants "
                      "must be able to object. Open the motion without a meeting, or long enough before one.");
  const std::int64_t days_max = std::max(kMotionOpenDaysMax, days + 1);
  if (!context.has(RulesFeature::kMotionDurationLimit) || open_ms <= days_max * kDayMs) return {};
  return fail(
      Reason::BAD_DATES, "closes_ms",
      concat({"a motion can stay open for at most ", std::to_string(days_max), " days"}),
      concat({"Set its deadline to ", format_time(TimeMs{context.now.value + days_max * kDayMs}), " or earlier."}));
}

bool takes_member_off_ledger(const Context& context, const v1::MotionOpen& event) {
  const std::optional<std::string> leaver = leaver_named_in(context, proposed_event(event));
  return leaver && is_member(context, *leaver);
}

/// Checks the motion's deadline, and stores the deciding meeting (if any) and the number of supporters needed.
Result<void> set_terms(const Context& context, const v1::MotionOpen& event, v1::MotionRecord& motion) {
  const TimeMs closes{event.closes_ms()};
  motion.set_meeting(event.meeting());
  motion.set_reserved_matter(context.has(RulesFeature::kReservedMatters) && !event.event().empty() &&
                             is_reserved_matter(context.transaction, proposed_event(event)));
  if (!event.meeting().empty() && !motion.reserved_matter()) {
    TRY_ASSIGN(const int supports, supports_in_meeting(context, event.meeting(), closes));
    motion.set_supports_needed(supports);
    return {};
  }
  TRY(check_duration(context, event));
  if (!event.meeting().empty()) TRY(require_deadline_in_meeting(context, event.meeting(), closes));
  if (context.has(RulesFeature::kSupportsFixedAtOpening))
    motion.set_supports_needed(supports_needed(context, takes_member_off_ledger(context, event)));
  return {};
}

/// Sets the motion's subject, either from the event that it contains or from its free text.
Result<void> set_subject(Context& context, const v1::MotionOpen& event, v1::MotionRecord& motion) {
  motion.set_subject(event.subject());
  if (event.event().empty()) {
    if (event.subject().empty())
      return fail(Reason::MISSING_FIELD, "subject", "a motion needs a subject or an event to authorize",
                  "Give a subject, or run the command for the action that you want to propose and add `--propose`.");
    if (!context.has(RulesFeature::kMotionCarriesEvent)) return {};
    motion.set_in_words(true);
    // Reject free text such as "expel:VE", which looks like a binding decision but would authorize nothing.
    if (event.subject().find(':') == std::string::npos || event.subject().find(' ') != std::string::npos) return {};
    return fail(Reason::FIELD_OUT_OF_RANGE, "subject",
                concat({"a motion with only the subject ", event.subject(),
                        " would authorize nothing, because the motion does not contain the action to carry out"}),
                "Run the command for the action that you want to propose, and add `--propose`.");
  }
  TRY_ASSIGN(const std::string subject, put_proposal(context, event));
  if (!event.subject().empty() && event.subject() != subject)
    return fail(Reason::FIELD_OUT_OF_RANGE, "subject", "the subject does not match the event in the motion",
                concat({"Leave the subject empty, or set it to ", subject, "."}));
  motion.set_subject(subject);
  return {};
}

}  // namespace

std::string party_concerned(const Context& context, const std::string& subject) {
  const std::size_t colon = subject.find(':');
  if (colon == std::string::npos) return "";
  std::string about = subject.substr(colon + 1);
  if (!std::ranges::contains(kMeasureSubjectPrefixes, subject.substr(0, colon + 1))) return about;
  const auto measure = context.transaction.find<v1::MeasureRecord>(about);
  return measure ? measure->target() : "";
}

std::int64_t shortest_motion_days(const Context& context, const v1::Event& proposal) {
  const v1::Parameters& parameters = context.network.parameters();
  const std::int64_t days = parameters.has_objection_days() ? parameters.objection_days() : kObjectionDaysDefault;
  const std::optional<std::string> leaver = leaver_named_in(context, proposal);
  if (!leaver || *leaver == context.signer.party()) return days;
  return days + (parameters.has_key_delay_days() ? parameters.key_delay_days() : kKeyDelayDaysDefault);
}

TimeMs motion_valid_until(const v1::MotionRecord& motion) {
  // A motion that was closed under an older rules version does not store the time.
  return TimeMs{motion.valid_until_ms() != 0
                    ? motion.valid_until_ms()
                    : std::min(motion.closes_ms(), kLedgerTimeMaxMs) + kMotionValidDaysDefault * kDayMs};
}

std::optional<TimeMs> valid_until_if_adopted(const Context& context, const v1::MotionRecord& motion) {
  if (!context.has(RulesFeature::kMotionsLapse) ||
      !context.transaction.contains(key_of<v1::ProposalRecord>(motion.id())))
    return std::nullopt;
  const v1::Parameters& parameters = context.network.parameters();
  const std::int32_t days =
      parameters.has_motion_valid_days() ? parameters.motion_valid_days() : kMotionValidDaysDefault;
  return TimeMs{motion.closes_ms() + days * kDayMs};
}

Result<void> mark_motion_used(Context& context, v1::MotionRecord& motion) {
  const auto refuse = [&](std::string_view why, const Remedy& remedy = {}) {
    return fail(Reason::NO_ADOPTED_MOTION, "motion", concat({"the motion ", motion.id(), why}), remedy);
  };
  if (motion.state() != v1::MOTION_STATE_ADOPTED)
    return refuse(" has not been adopted",
                  "If it is still open, close it after its deadline with `kimberlite motion close`, and try again. "
                  "Otherwise, open a new motion.");
  if (!motion.used_for().empty())
    return refuse(concat({" has already been used for ", motion.used_for()}), "Open a new motion.");
  if (const TimeMs end = motion_valid_until(motion); context.has(RulesFeature::kMotionsLapse) && context.now >= end)
    return fail(Reason::TOO_LATE, "motion",
                concat({"the motion ", motion.id(), " could be carried out only until ", format_time(end)}),
                "Open a new motion.");
  motion.set_used_for(std::string(context.event_name));
  store_motion(context, motion);
  return {};
}

Result<void> use_adopted_motion(Context& context, const google::protobuf::Message& event) {
  if (context.decision != nullptr) return {};
  const EventContent content{.kind = event_kind_of(*event.GetDescriptor()), .message = &event, .unpacked = nullptr};
  const std::string id = authorizing_motion(content);
  const std::string subject = motion_subject(content);
  const auto refuse = [&](std::string_view why, const Remedy& remedy = {}) {
    return fail(Reason::NO_ADOPTED_MOTION, "motion",
                concat({"this event requires an adopted motion with the subject ", subject, why}), remedy);
  };
  if (id.empty())
    return refuse(", but names no motion",
                  context.has(RulesFeature::kMotionsLapse) ? "To open one, run the command with `--propose`." : "");
  auto motion = context.transaction.find<v1::MotionRecord>(id);
  if (!motion || motion->subject() != subject || motion->in_words())
    return refuse(concat({", but ", id, " is not such a motion"}));
  if (context.has(RulesFeature::kMotionsLapse))
    return fail(
        Reason::NO_ADOPTED_MOTION, "motion",
        concat(
            {"the motion ", id,
             " does not contain the event that it would authorize, so it lapsed when the network upgraded its rules"}),
        "Open a new motion: run this command with `--propose`.");
  return mark_motion_used(context, *motion);
}

Result<void> apply(Context& context, const v1::MotionOpen& event) {
  TRY(require_representative(context));
  if (context.transaction.find<v1::MotionRecord>(event.id()))
    return fail(Reason::DUPLICATE_MOTION, "id", concat({"the motion ", event.id(), " is already on the ledger"}));
  v1::MotionRecord motion;
  TRY(set_terms(context, event, motion));
  if (!event.follows().empty() && !context.transaction.find<v1::MotionRecord>(event.follows()))
    return fail(Reason::UNKNOWN_MOTION, "follows", concat({"the motion ", event.follows(), " is not on the ledger"}));
  TRY(set_subject(context, event, motion));

  motion.set_id(event.id());
  motion.set_text_digest(event.text_digest());
  motion.set_follows(event.follows());
  motion.set_state(v1::MOTION_STATE_OPEN);
  motion.set_opened_by(context.signer.party());
  motion.set_opened_ms(context.now.value);
  motion.set_closes_ms(event.closes_ms());
  store_motion(context, motion);
  return {};
}

Result<void> apply(Context& context, const v1::MotionObject& event) {
  TRY_ASSIGN(v1::MotionRecord motion, load_open_motion(context, event.id()));
  const std::string& party = context.signer.party();
  const v1::Parameters& parameters = context.network.parameters();
  const bool concerned = party_concerned(context, motion.subject()) == party;
  const bool self_objection = parameters.has_self_objection() ? parameters.self_objection() : kSelfObjectionDefault;
  // An objection shows that a participant has not gone silent.
  if (concerned && !self_objection && !motion.subject().starts_with(kReturnToPaperSubject))
    return fail(Reason::SIGNER_NOT_AUTHORISED, "id",
                "this network does not let a participant object to a motion about itself (parameter self_objection)",
                "Only other participants can object.");
  if (context.has(RulesFeature::kNoObjectionInOwnCase) && has_conflict_of_interest(context, motion))
    return fail(Reason::SIGNER_NOT_AUTHORISED, "id",
                concat({party, " cannot object to a motion that replaces its key or chooses its successor as Chair"}),
                "Only other participants can object.");

  auto& objections = *motion.mutable_objections();
  auto own = std::ranges::find(objections, party, &v1::MotionObjection::participant);
  v1::MotionObjection& objection = own == objections.end() ? *objections.Add() : *own;
  objection.set_participant(party);
  objection.set_cause(event.cause());
  objection.set_at_ms(context.now.value);
  objection.set_withdrawn_ms(0);
  objection.set_concerned(concerned);
  add_code(*motion.mutable_objectors(), party);
  store_motion(context, motion);
  return {};
}

Result<void> apply(Context& context, const v1::MotionWithdrawObjection& event) {
  TRY_ASSIGN(v1::MotionRecord motion, load_open_motion(context, event.id()));
  const std::string& party = context.signer.party();
  auto& objectors = *motion.mutable_objectors();
  const auto objector = std::ranges::find(objectors, party);
  if (objector == objectors.end())
    return fail(Reason::NO_OBJECTION, "id", concat({party, " has no current objection to the motion ", event.id()}));
  objectors.erase(objector);
  const auto objection = std::ranges::find(*motion.mutable_objections(), party, &v1::MotionObjection::participant);
  objection->set_withdrawn_ms(context.now.value);
  store_motion(context, motion);
  return {};
}

Result<void> apply(Context& context, const v1::MotionSupport& event) {
  TRY_ASSIGN(v1::MotionRecord motion, load_open_motion(context, event.id()));
  add_code(*motion.mutable_supporters(), context.signer.party());
  store_motion(context, motion);
  return {};
}

Result<void> close_motion(Context& context, const v1::MotionClose& event, CloserCheck check_closer) {
  std::optional<v1::MotionRecord> motion = context.transaction.find<v1::MotionRecord>(event.id());
  const bool withdraws = event.result() == v1::MOTION_STATE_WITHDRAWN && motion && may_withdraw(context, *motion);
  TRY(check_closer(context, withdraws));
  if (!motion) return fail(Reason::UNKNOWN_MOTION, "id", concat({"the motion ", event.id(), " is not on the ledger"}));
  if (motion->state() != v1::MOTION_STATE_OPEN)
    return fail(Reason::MOTION_CLOSED, "id", concat({"the motion ", event.id(), " is already closed"}),
                "You do not need to close it again.");
  if (!withdraws) {
    if (context.now.value < motion->closes_ms())
      return fail(Reason::MOTION_STILL_OPEN, "id",
                  concat({"the motion is open for objections until ", format_time(TimeMs{motion->closes_ms()})}));
    const v1::MotionState result = result_of(context, *motion);
    if (event.result() != result)
      return fail(
          Reason::WRONG_RESULT, "result",
          concat({"the motion has ", std::to_string(counted(context, *motion, motion->supporters())), " supporters (",
                  std::to_string(supports_for(context, *motion)), " needed) and ",
                  std::to_string(counted(context, *motion, motion->objectors())), " objections, so its result must be ",
                  value_name(*v1::MotionState_descriptor()->FindValueByNumber(result))}));
  }
  motion->set_state(event.result());
  motion->set_closed_ms(context.now.value);
  if (motion->state() == v1::MOTION_STATE_ADOPTED)
    if (const auto end = valid_until_if_adopted(context, *motion)) motion->set_valid_until_ms(end->value);
  store_motion(context, *motion);
  return {};
}

Result<void> apply(Context& context, const v1::MotionClose& event) {
  return close_motion(context, event, require_any_participant);
}

const Subject kMotions =
    handlers_of<v1::MotionOpen, v1::MotionObject, v1::MotionWithdrawObjection, v1::MotionSupport, v1::MotionClose>;

}  // namespace kimberlite::ledger
