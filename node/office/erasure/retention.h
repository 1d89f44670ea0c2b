// Removes the office's records that have been closed for longer than Session::retention_years. Not thread-safe, like
// the session.
#pragma once

#include <cstdint>

#include "node/office/session.h"

namespace kimberlite::office {

/// The scheme requires a participant to keep the records of its certificates for three years.
inline constexpr std::int64_t kRetentionYearsMin = 3;
inline constexpr std::int64_t kRetentionYearsMax = 100;
/// With leap years throughout, no record is removed early.
inline constexpr std::int64_t kRetentionYearMs = 366 * kDayMs;

/// Removes unused uploads and, if a period is set, the expired records, companies and people. It logs only what it
/// removes. Call it outside a transaction, after follow_ledger(), and then call finish_erasures(). Fails as the stores
/// do, and with UNAVAILABLE if the ledger may be behind.
Result<void> apply_retention(Session& session);

}  // namespace kimberlite::office
