// Reporting periods: quarters for trade and half-years for production. Thread-safe: pure.
#pragma once

#include <optional>
#include <string_view>

#include "proto/base/types.h"

namespace kimberlite::ledger {

enum class PeriodKind : char { kQuarter = 'Q', kHalfYear = 'H' };

/// Returns the kind of a period such as "2007Q1" or "2007H1", or nullopt if the text is not a period.
std::optional<PeriodKind> kind_of_period(std::string_view period);
/// Returns the first instant after the period, in UTC. REQUIRES: kind_of_period() accepts the period.
TimeMs end_of_period(std::string_view period);

}  // namespace kimberlite::ledger
