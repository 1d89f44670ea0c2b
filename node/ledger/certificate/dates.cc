#include "node/ledger/certificate/dates.h"

#include <algorithm>
#include <string>

#include "kimberlite/v1/state.pb.h"
#include "node/ledger/concat.h"
#include "node/ledger/lookups/participants.h"
#include "proto/base/civil_time.h"
#include "proto/parameter_defaults.h"

namespace kimberlite::ledger {

std::int32_t today(const Context& context) {
  return day_of(context.now);
}

std::int32_t late_entry_days(const Context& context, std::int32_t issue_day) {
  const bool is_history = context.has(RulesFeature::kCertificatesFromBeforeJoining) &&
                          issue_day < day_of(joined_ledger_at(context, context.signer.party()));
  if (is_history) return std::max(today(context) - issue_day, 0);
  const v1::Parameters& parameters = context.network.parameters();
  return parameters.has_late_entry_days() ? parameters.late_entry_days() : kLateEntryDaysDefault;
}

Result<void> require_dates(const Context& context, std::int32_t issue_day, std::int32_t expiry_day,
                           std::int32_t late_days) {
  const v1::Parameters& parameters = context.network.parameters();
  const std::int64_t ledger_day = today(context);
  const std::int64_t issue = issue_day;
  const std::int64_t expiry = expiry_day;
  const std::int64_t slack = parameters.issue_date_slack_days();
  if (expiry <= std::max(ledger_day, issue))
    return fail(Reason::BAD_DATES, "expiry_day",
                concat({"the expiry date ", format_date(expiry_day), " must be after both the issue date (",
                        format_date(issue_day), ") and the ledger's date (", format_date(today(context)), ")"}));
  const std::int64_t ago = std::max<std::int64_t>(slack, late_days);
  const std::int64_t allowed = issue < ledger_day ? ago : slack;
  if (issue < ledger_day - ago || issue > ledger_day + slack)
    return fail(Reason::BAD_DATES, "issue_day",
                concat({"the issue date ", format_date(issue_day), " differs from the ledger's date (",
                        format_date(today(context)), ") by more than ", std::to_string(allowed),
                        allowed == 1 ? " day" : " days"}));
  if (expiry - issue > parameters.validity_days())
    return fail(Reason::VALIDITY_TOO_LONG, "expiry_day",
                concat({"the expiry date must be at most ", std::to_string(parameters.validity_days()),
                        " days after the issue date, but is ", std::to_string(expiry - issue), " days after it"}));
  return {};
}

}  // namespace kimberlite::ledger
