#include "node/prepare/motion_deadline.h"

#include <algorithm>
#include <cstdint>

#include "kimberlite/v1/meetings.pb.h"
#include "node/facts/rules_view.h"
#include "node/ledger/motions/motions.h"
#include "node/ledger/motions/reserved_matters.h"
#include "node/ledger/transaction.h"
#include "proto/base/civil_time.h"
#include "proto/rules_features.h"

namespace kimberlite::prepare {
namespace {

/// Margin added to a motion's default deadline. It covers the delay between signing the motion and its becoming final.
constexpr std::int64_t kSubmissionMarginMs = 3'600'000;
/// Default time for objections to a motion that a meeting decides on its own: the minimum of ten minutes, plus a
/// margin.
constexpr std::int64_t kMeetingObjectionMs = 11 * 60'000;

}  // namespace

TimeMs default_motion_deadline(const StateReader& state, const v1::Event& event, const std::string& meeting,
                               const std::string& opener, TimeMs ledger_time) {
  v1::KeyRecord signer;
  signer.set_party(opener);
  facts::RulesView view(state, ledger_time, signer);
  const ledger::Context& rules = view.context();
  const ledger::Transaction& records = rules.transaction;
  if (!meeting.empty() && !(rules.has(RulesFeature::kReservedMatters) && ledger::is_reserved_matter(records, event)))
    return TimeMs{ledger_time.value + kMeetingObjectionMs};
  const std::int64_t earliest_ms = ledger_time.value + ledger::shortest_motion_days(rules, event) * kDayMs;
  const auto convened = meeting.empty() ? std::nullopt : records.find<v1::MeetingRecord>(meeting);
  if (!convened) return TimeMs{earliest_ms + kSubmissionMarginMs};
  const std::int64_t wanted_ms = std::max(earliest_ms, convened->begins_ms()) + kSubmissionMarginMs;
  // The margin must not push the deadline past the meeting's end. If the meeting ends too early, the ledger says so.
  return TimeMs{earliest_ms <= convened->ends_ms() ? std::min(wanted_ms, convened->ends_ms()) : wanted_ms};
}

}  // namespace kimberlite::prepare
