#include "node/guidance/motion_deadline.h"

#include <algorithm>

#include "kimberlite/v1/meetings.pb.h"
#include "node/facts/parameters.h"
#include "node/ledger/motions/reserved_matters.h"
#include "node/ledger/transaction.h"
#include "proto/base/civil_time.h"
#include "proto/genesis/parameter_defaults.h"
#include "proto/rules_features.h"

namespace kimberlite::guidance {
namespace {

/// Margin added to a motion's default deadline. It covers the delay between signing the motion and its becoming final.
constexpr std::int64_t kSubmissionMarginMs = 3'600'000;
/// Default time for objections to a motion that a meeting decides on its own: the minimum of ten minutes, plus a
/// margin.
constexpr std::int64_t kMeetingObjectionMs = 11 * 60'000;

}  // namespace

TimeMs default_motion_deadline(const StateReader& state, const v1::Event& event, const std::string& meeting,
                               std::uint32_t rules_version, TimeMs ledger_time) {
  const ledger::Transaction records(state);
  if (!meeting.empty() &&
      !(has_feature(rules_version, RulesFeature::kReservedMatters) && ledger::is_reserved_matter(records, event)))
    return TimeMs{ledger_time.value + kMeetingObjectionMs};
  const v1::Parameters parameters = facts::parameters_in_force(state, ledger_time);
  const std::int32_t days = parameters.has_objection_days() ? parameters.objection_days() : kObjectionDaysDefault;
  const std::int64_t earliest_ms = ledger_time.value + days * kDayMs;
  const auto convened = meeting.empty() ? std::nullopt : records.find<v1::MeetingRecord>(meeting);
  if (!convened) return TimeMs{earliest_ms + kSubmissionMarginMs};
  const std::int64_t wanted_ms = std::max(earliest_ms, convened->begins_ms()) + kSubmissionMarginMs;
  // The margin must not push the deadline past the meeting's end. If the meeting ends too early, the ledger says so.
  return TimeMs{earliest_ms <= convened->ends_ms() ? std::min(wanted_ms, convened->ends_ms()) : wanted_ms};
}

}  // namespace kimberlite::guidance
