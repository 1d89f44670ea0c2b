#include "node/ledger/certificate/dates.h"

#include <algorithm>
#include <string>

#include "kimberlite/v1/state.pb.h"
#include "node/ledger/clock/ledger_clock.h"
#include "node/ledger/concat.h"
#include "node/ledger/lookups/leavers.h"
#include "node/ledger/lookups/participants.h"
#include "proto/base/civil_time.h"
#include "proto/genesis/parameter_defaults.h"

namespace kimberlite::ledger {

std::int32_t today(const Context& context) {
  return day_of(context.now);
}

bool may_be_of_any_age(const Context& context, v1::Basis basis) {
  if (basis == v1::BASIS_PRODUCTION) return context.has(RulesFeature::kProductionAtAnyAge);
  return basis == v1::BASIS_REEXPORT && context.has(RulesFeature::kTrueDatesAtAnyTime);
}

bool is_before_joining(const Context& context, const std::string& participant, std::int32_t day) {
  return context.has(RulesFeature::kCertificatesFromBeforeJoining) &&
         day < day_of(joined_ledger_at(context, participant)) &&
         !was_connected_before_leaving(context, participant, day);
}

std::int32_t late_entry_days(const Context& context, std::int32_t issue_day, v1::Basis basis) {
  if (is_before_joining(context, context.signer.party(), issue_day) || may_be_of_any_age(context, basis))
    return std::max(today(context) - std::max(issue_day, 0), 0);
  return late_entry_period(context);
}

std::int32_t late_entry_period(const Context& context) {
  const v1::Parameters& parameters = context.network.parameters();
  return parameters.has_late_entry_days() ? parameters.late_entry_days() : kLateEntryDaysDefault;
}

Result<void> require_dates(const Context& context, std::int32_t issue_day, std::int32_t expiry_day,
                           std::int32_t late_days, std::optional<std::int32_t> validity_days) {
  const v1::Parameters& parameters = context.network.parameters();
  const std::int64_t ledger_day = today(context);
  const std::int64_t issue = issue_day;
  const std::int64_t expiry = expiry_day;
  const std::int64_t slack = parameters.issue_date_slack_days();
  // The goods of a certificate that is entered late may have left in time, although it has expired since.
  const bool may_have_expired = late_days > 0 && context.has(RulesFeature::kLateEntriesCheckedOnTheirDay);
  if (may_have_expired && year_of(TimeMs{std::max<std::int64_t>(issue, 0) * kDayMs}) < kFirstYear)
    return fail(Reason::BAD_DATES, "issue_day",
                concat({"the issue date is before the Kimberley Process started in ", std::to_string(kFirstYear)}),
                "Check the year.");
  if (expiry <= issue || (expiry <= ledger_day && !may_have_expired))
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
  if (const std::int32_t days = validity_days.value_or(parameters.validity_days()); expiry - issue > days)
    return fail(Reason::VALIDITY_TOO_LONG, "expiry_day",
                concat({"the expiry date must be at most ", std::to_string(days), " days after the issue date, but is ",
                        std::to_string(expiry - issue), " days after it"}),
                validity_days ? "Check the years of both dates." : "");
  return {};
}

Result<void> require_past_day(const Context& context, std::int32_t day, std::string_view field) {
  if (day > today(context) + context.network.parameters().issue_date_slack_days())
    return fail(Reason::BAD_DATES, std::string(field),
                concat({"the date ", format_date(day), " is after the ledger's date, ", format_date(today(context))}),
                "Check the date, or make the entry on that day.");
  if (year_of(TimeMs{std::max(day, 0) * kDayMs}) >= kFirstYear) return {};
  return fail(Reason::BAD_DATES, std::string(field),
              concat({"the date is before the Kimberley Process started in ", std::to_string(kFirstYear)}),
              "Check the year.");
}

Result<std::int32_t> local_day(const Context& context, const StatedDay& stated, std::int32_t earliest_day) {
  const std::int32_t ledger_day = today(context);
  if (stated.day == 0) return std::max(ledger_day, earliest_day);
  const auto refuse = [&](std::string_view why, const Remedy& remedy) {
    return fail(Reason::BAD_DATES, std::string(stated.field), concat({"the date ", format_date(stated.day), why}),
                remedy);
  };
  if (stated.day < earliest_day) return refuse(" is before the certificate was issued", "Check the date.");
  const std::int32_t slack = context.network.parameters().issue_date_slack_days();
  if (stated.day > ledger_day + slack)
    return refuse(concat({" is after the ledger's date, ", format_date(ledger_day)}),
                  "Check the date, or record the event when it has happened.");
  if (stated.day >= ledger_day - slack) return stated.day;
  if (!stated.has_late_cause)
    return refuse(concat({" is before the ledger's date, ", format_date(ledger_day)}),
                  "Correct the date, or give the reason for the delay" + in_field("late_cause") + ".");
  if (stated.may_be_any_age && context.has(RulesFeature::kTrueDatesAtAnyTime)) return stated.day;
  const std::int32_t late_days = late_entry_days(context, stated.day);
  if (stated.day >= ledger_day - late_days) return stated.day;
  return refuse(concat({" is more than ", std::to_string(late_days), " days before the ledger's date, ",
                        format_date(ledger_day)}),
                context.has(RulesFeature::kCorrections)
                    ? "If the date is right, enter it as a correction" + by_correction("correct.certificate") + "."
                    : "Check the date, or omit it to use today's.");
}

Result<void> require_allowed_on_day(const Context& context, std::int32_t day, std::string_view field,
                                    const std::function<Result<void>(const Context&)>& check) {
  if (!context.has(RulesFeature::kLateEntriesCheckedOnTheirDay) ||
      day >= today(context) - context.network.parameters().issue_date_slack_days())
    return {};
  return require_allowed_during(context, day, field, check);
}

Result<void> require_allowed_during(const Context& context, std::int32_t day, std::string_view field,
                                    const std::function<Result<void>(const Context&)>& check) {
  Context then = context;
  then.now = TimeMs{day * kDayMs};
  if (check(then)) return {};
  then.now.value += kDayMs - 1;
  const Result<void> allowed = check(then);
  if (allowed) return {};
  return fail(allowed.error().reason, std::string(field), concat({"the date ", format_date(day), " is not allowed"}),
              concat({"On that day, the ledger would have answered: \"", allowed.error().message.text(),
                      "\". Check the date."}));
}

}  // namespace kimberlite::ledger
