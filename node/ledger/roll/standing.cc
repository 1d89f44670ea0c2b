#include "node/ledger/roll/standing.h"

#include <algorithm>
#include <array>
#include <optional>
#include <utility>

#include "proto/base/assert.h"

namespace kimberlite::ledger {
namespace {

constexpr std::array<std::pair<Standing, std::string_view>, 10> kNames{{
    {Standing::kNotAdmitted, "not_admitted"},
    {Standing::kActive, "active"},
    {Standing::kMonitored, "monitored"},
    {Standing::kPartial, "partial"},
    {Standing::kSelfSuspended, "self_suspended"},
    {Standing::kSuspended, "suspended"},
    {Standing::kEmbargoed, "embargoed"},
    {Standing::kWithdrawn, "withdrawn"},
    {Standing::kRemoved, "removed"},
    {Standing::kMerged, "merged"},
}};

Standing after(v1::RollExit exit) {
  if (exit == v1::ROLL_EXIT_REMOVAL) return Standing::kRemoved;
  return exit == v1::ROLL_EXIT_MERGER ? Standing::kMerged : Standing::kWithdrawn;
}

/// Returns the participant's status at `time` without regard to measures.
Standing on_roll_at(const v1::ParticipantRecord& participant, TimeMs time) {
  const auto covers = [time](std::int64_t from_ms, std::int64_t to_ms) {
    return from_ms <= time.value && (to_ms == 0 || time.value < to_ms);
  };
  if (covers(participant.admitted_ms(), participant.withdrawn_ms())) return Standing::kActive;
  if (participant.admitted_ms() <= time.value) return after(participant.left_by());
  Standing standing = Standing::kNotAdmitted;
  for (const v1::RollPeriod& period : participant.past()) {
    if (covers(period.from_ms(), period.to_ms())) return Standing::kActive;
    if (period.to_ms() != 0 && period.to_ms() <= time.value) standing = after(period.left_by());
  }
  return standing;
}

Standing under(v1::MeasureKind kind) {
  switch (kind) {
    case v1::MEASURE_KIND_EMBARGO_ORIGIN:
      return Standing::kEmbargoed;
    case v1::MEASURE_KIND_SUSPENSION:
    case v1::MEASURE_KIND_REMOVAL:  // Under rules version 1, a removed participant remains a member.
      return Standing::kSuspended;
    case v1::MEASURE_KIND_SELF_SUSPENSION:
      return Standing::kSelfSuspended;
    case v1::MEASURE_KIND_PARTIAL_EXPORT:
      return Standing::kPartial;
    case v1::MEASURE_KIND_MONITORED_EXPORT:
      return Standing::kMonitored;
    default:
      return Standing::kActive;
  }
}

}  // namespace

std::string_view standing_name(Standing standing) {
  const auto found = std::ranges::find(kNames, standing, &std::pair<Standing, std::string_view>::first);
  KIMBERLITE_ASSERT(found != kNames.end(), "each standing has a name");
  return found->second;
}

bool may_trade(Standing standing) {
  return standing == Standing::kActive || standing == Standing::kMonitored || standing == Standing::kPartial;
}

Standing standing_at(const v1::ParticipantRecord& participant, const std::vector<v1::MeasureRecord>& measures,
                     TimeMs time) {
  Standing standing = on_roll_at(participant, time);
  if (standing != Standing::kActive) return standing;
  for (const v1::MeasureRecord& measure : measures) {
    const bool in_force = measure.from_ms() <= time.value && (measure.to_ms() == 0 || time.value < measure.to_ms());
    // The statuses are declared in order of increasing severity.
    if (in_force) standing = std::max(standing, under(measure.kind()));
  }
  return standing;
}

std::string_view chair_at(const v1::ChairRecord& chair, TimeMs time) {
  for (const v1::PastChair& past : chair.past())
    if (time.value < past.until_ms()) return past.participant();
  return chair.chair();
}

}  // namespace kimberlite::ledger
