#include "node/ledger/membership/status.h"

#include <algorithm>
#include <array>
#include <optional>
#include <utility>

#include "proto/base/assert.h"

namespace kimberlite::ledger {
namespace {

constexpr std::array<std::pair<MembershipStatus, std::string_view>, 10> kStatusNames{{
    {MembershipStatus::kNotAdmitted, "not_admitted"},
    {MembershipStatus::kActive, "active"},
    {MembershipStatus::kMonitored, "monitored"},
    {MembershipStatus::kPartial, "partial"},
    {MembershipStatus::kSelfSuspended, "self_suspended"},
    {MembershipStatus::kSuspended, "suspended"},
    {MembershipStatus::kEmbargoed, "embargoed"},
    {MembershipStatus::kWithdrawn, "withdrawn"},
    {MembershipStatus::kRemoved, "removed"},
    {MembershipStatus::kMerged, "merged"},
}};

MembershipStatus status_after_exit(v1::RollExit exit) {
  if (exit == v1::ROLL_EXIT_REMOVAL) return MembershipStatus::kRemoved;
  return exit == v1::ROLL_EXIT_MERGER ? MembershipStatus::kMerged : MembershipStatus::kWithdrawn;
}

/// Returns the participant's status at `time` without regard to measures.
MembershipStatus membership_at(const v1::ParticipantRecord& participant, TimeMs time) {
  const auto covers = [time](std::int64_t from_ms, std::int64_t to_ms) {
    return from_ms <= time.value && (to_ms == 0 || time.value < to_ms);
  };
  if (covers(participant.admitted_ms(), participant.withdrawn_ms())) return MembershipStatus::kActive;
  if (participant.admitted_ms() <= time.value) return status_after_exit(participant.left_by());
  MembershipStatus status = MembershipStatus::kNotAdmitted;
  for (const v1::RollPeriod& period : participant.past()) {
    if (covers(period.from_ms(), period.to_ms())) return MembershipStatus::kActive;
    if (period.to_ms() != 0 && period.to_ms() <= time.value) status = status_after_exit(period.left_by());
  }
  return status;
}

MembershipStatus status_under_measure(v1::MeasureKind kind) {
  switch (kind) {
    case v1::MEASURE_KIND_EMBARGO_ORIGIN:
      return MembershipStatus::kEmbargoed;
    case v1::MEASURE_KIND_SUSPENSION:
    case v1::MEASURE_KIND_REMOVAL:  // Under rules version 1, a removed participant remains a member.
      return MembershipStatus::kSuspended;
    case v1::MEASURE_KIND_SELF_SUSPENSION:
      return MembershipStatus::kSelfSuspended;
    case v1::MEASURE_KIND_PARTIAL_EXPORT:
      return MembershipStatus::kPartial;
    case v1::MEASURE_KIND_MONITORED_EXPORT:
      return MembershipStatus::kMonitored;
    default:
      return MembershipStatus::kActive;
  }
}

}  // namespace

std::string_view membership_status_name(MembershipStatus status) {
  const auto found = std::ranges::find(kStatusNames, status, &std::pair<MembershipStatus, std::string_view>::first);
  KIMBERLITE_ASSERT(found != kStatusNames.end(), "every membership status has a name");
  return found->second;
}

bool may_trade(MembershipStatus status) {
  return status == MembershipStatus::kActive || status == MembershipStatus::kMonitored ||
         status == MembershipStatus::kPartial;
}

MembershipStatus membership_status_at(const v1::ParticipantRecord& participant,
                                      const std::vector<v1::MeasureRecord>& measures, TimeMs time) {
  MembershipStatus status = membership_at(participant, time);
  if (status != MembershipStatus::kActive) return status;
  for (const v1::MeasureRecord& measure : measures) {
    const bool in_force = measure.from_ms() <= time.value && (measure.to_ms() == 0 || time.value < measure.to_ms());
    // The statuses are declared in order of increasing severity.
    if (in_force) status = std::max(status, status_under_measure(measure.kind()));
  }
  return status;
}

std::string_view chair_at(const v1::ChairRecord& chair, TimeMs time) {
  for (const v1::PastChair& past : chair.past())
    if (time.value < past.until_ms()) return past.participant();
  return chair.chair();
}

}  // namespace kimberlite::ledger
