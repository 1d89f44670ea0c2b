// Validates the dates of a certificate, its shipment and its receipt. Dates are days since 1970-01-01. Thread-safe: no
// state.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>

#include "kimberlite/v1/event.pb.h"
#include "node/ledger/context.h"
#include "proto/base/error.h"

namespace kimberlite::ledger {

/// Returns the current date by the ledger's clock.
std::int32_t today(const Context& context);

/// Checks the dates of a new certificate.
/// - The issue date must be within `issue_date_slack_days` of today, or at most `late_days` days in the past. Otherwise
///   fails with BAD_DATES.
/// - The expiry date must be after the issue date and, unless `late_days` is set, after today. Otherwise fails with
///   BAD_DATES.
/// - The certificate may be valid for at most `validity_days`, by default the network's. Otherwise fails with
///   VALIDITY_TOO_LONG.
Result<void> require_dates(const Context& context, std::int32_t issue_day, std::int32_t expiry_day,
                           std::int32_t late_days = 0, std::optional<std::int32_t> validity_days = std::nullopt);
/// Fails with BAD_DATES in `field` unless the local date lies between the start of the scheme and today.
Result<void> require_past_day(const Context& context, std::int32_t day, std::string_view field);

/// Returns the network's period for late entries, in days.
std::int32_t late_entry_period(const Context& context);
/// Returns how many days after its issue a certificate may still be entered, for example after an outage. There is no
/// limit for a certificate that was issued before the signer's participant joined the ledger.
/// Nor is there one for a basis that passes may_be_of_any_age().
std::int32_t late_entry_days(const Context& context, std::int32_t issue_day, v1::Basis basis = {});
/// Returns true if `day` is before the participant joined the ledger, so that it can enter that day's trade at any
/// time.
bool is_before_joining(const Context& context, const std::string& participant, std::int32_t day);
/// Returns true if a certificate with this basis and a reason for the delay can be issued with any past date. Only the
/// restrictions of its own dates can then refuse it, and under a later one its shipment needs an independent signature.
/// A re-export adds no carats, and old production needs a second key (mark_if_overdue()).
bool may_be_of_any_age(const Context& context, v1::Basis basis);

/// The local date that an event states for a shipment or a receipt.
struct StatedDay {
  std::int32_t day{};  ///< 0 if the event states none.
  bool has_late_cause{};
  std::string_view field;
  bool may_be_any_age{};  ///< True if a date with a cause may lie before the period for late entries.
};

/// Returns the stated date or, if there is none, the later of today and `earliest_day`. Fails with BAD_DATES if the
/// date is before `earliest_day`, or differs from today by more than an issue date may.
Result<std::int32_t> local_day(const Context& context, const StatedDay& stated, std::int32_t earliest_day);

/// Runs `check` with the clock set to the start and to the end of `day`. Succeeds if either passes, because an event
/// states no time of day. Otherwise fails with the reason of `check`, in `field`.
Result<void> require_allowed_during(const Context& context, std::int32_t day, std::string_view field,
                                    const std::function<Result<void>(const Context&)>& check);
/// Runs require_allowed_during() if the event is entered late, and succeeds otherwise.
Result<void> require_allowed_on_day(const Context& context, std::int32_t day, std::string_view field,
                                    const std::function<Result<void>(const Context&)>& check);

}  // namespace kimberlite::ledger
