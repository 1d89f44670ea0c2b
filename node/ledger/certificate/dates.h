// Validates the issue and expiry dates of a certificate. Dates are UTC days since 1970-01-01. Thread-safe: no state.
#pragma once

#include <cstdint>

#include "node/ledger/context.h"
#include "proto/base/error.h"

namespace kimberlite::ledger {

/// Returns the current date by the ledger's clock.
std::int32_t today(const Context& context);

/// Checks the dates of a new certificate.
/// - The issue date must be within `issue_date_slack_days` of today, or at most `late_days` days in the past. Otherwise
///   fails with BAD_DATES.
/// - The expiry date must be after both the issue date and today. Otherwise fails with BAD_DATES.
/// - The certificate may be valid for at most `validity_days`. Otherwise fails with VALIDITY_TOO_LONG.
Result<void> require_dates(const Context& context, std::int32_t issue_day, std::int32_t expiry_day,
                           std::int32_t late_days = 0);

/// Returns how many days after its issue a certificate may still be entered, for example after an outage. There is no
/// limit for a certificate that was issued before the signer's participant joined the ledger.
std::int32_t late_entry_days(const Context& context, std::int32_t issue_day);

}  // namespace kimberlite::ledger
