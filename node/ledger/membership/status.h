// Derives a participant's membership status at any time from its record and the measures on it. The status itself is
// not stored. Thread-safe: pure.
#pragma once

#include <string_view>
#include <vector>

#include "kimberlite/v1/state.pb.h"
#include "proto/base/types.h"

namespace kimberlite::ledger {

enum class MembershipStatus {
  kNotAdmitted,
  kActive,
  kMonitored,  ///< Production may be exported only with an expert's co-approval.
  kPartial,    ///< Production may be exported only from certain zones.
  kSelfSuspended,
  kSuspended,
  kEmbargoed,
  kWithdrawn,
  kRemoved,
  kMerged,
};

/// Returns the name of a status, such as "self_suspended".
std::string_view membership_status_name(MembershipStatus status);
/// Returns true if a participant with this status may export and import.
bool may_trade(MembershipStatus status);

/// Returns the participant's status at `time`. `measures` holds all measures on the participant, in any order. If
/// several are in force, the most severe one determines the status.
MembershipStatus membership_status_at(const v1::ParticipantRecord& participant,
                                      const std::vector<v1::MeasureRecord>& measures, TimeMs time);

/// Returns the participant that was Chair at `time`. For times before the record starts, returns the first recorded
/// Chair.
std::string_view chair_at(const v1::ChairRecord& chair, TimeMs time);

}  // namespace kimberlite::ledger
