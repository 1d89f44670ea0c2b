// Validates the issue and expiry dates of a certificate. Dates are UTC days since 1970-01-01. Thread-safe: no state.
#pragma once

#include <cstdint>

#include "node/ledger/context.h"
#include "proto/base/error.h"

namespace kimberlite::ledger {

/// Returns the current date by the ledger's clock.
std::int32_t today(const Context& context);

/// Fails with BAD_DATES unless the issue date is today (within `issue_date_slack_days`) and the expiry date is after
/// both the issue date and today. Fails with VALIDITY_TOO_LONG if the certificate is valid for longer than
/// `validity_days`. `late_days` allows an issue date that many days in the past.
Result<void> require_dates(const Context& context, std::int32_t issue_day, std::int32_t expiry_day,
                           std::int32_t late_days = 0);

/// Returns how many days after its issue a certificate may still be entered, for example after an outage. There is no
/// limit for a certificate that was issued before the signer's participant joined the ledger.
std::int32_t late_entry_days(const Context& context, std::int32_t issue_day);

}  // namespace kimberlite::ledger
