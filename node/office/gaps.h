// The periods from which the office's records may lack entries, because they were restored or lost. Only the file
// itself can tell its users about them. Not thread-safe. The functions fail as those of Store do.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "node/office/store.h"
#include "proto/base/civil_time.h"

namespace kimberlite::office {

/// Users are told about a gap for this long after its end.
inline constexpr std::int64_t kGapNoticeMs = 30 * kDayMs;

struct Gap {
  std::optional<TimeMs> from;  ///< the time of the restored backup; absent after an accepted loss
  TimeMs to;                   ///< the time of the restore, or of the acceptance
};

/// Stores the gap in a transaction of its own.
Result<void> record_gap(Store& store, const Gap& gap);
/// Returns the newest few gaps that ended within kGapNoticeMs before `now`, newest first.
Result<std::vector<Gap>> recent_gaps(Store& store, TimeMs now);

}  // namespace kimberlite::office
