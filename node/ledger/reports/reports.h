// Event handlers for statistics and annual reports. A participant can replace its report by giving a cause. Reported
// figures are not compared with the ledger's certificates here; the anomaly queries do that. Thread-safe: no state.
#pragma once

#include "kimberlite/v1/reports.pb.h"
#include "node/ledger/context.h"
#include "proto/base/error.h"

namespace kimberlite::ledger {

/// Handles `stats.trade`, `stats.production` and `report.annual`. Fails with NOT_A_PARTICIPANT, SIGNER_NOT_AUTHORISED
/// (not a root key), BAD_DATES (invalid period), PERIOD_NOT_ENDED, ALREADY_REPORTED (a second report without a cause)
/// or BAD_AMOUNT (negative or too large).
Result<void> apply(Context& context, const v1::StatsTrade& event);
Result<void> apply(Context& context, const v1::StatsProduction& event);
Result<void> apply(Context& context, const v1::ReportAnnual& event);
/// Handles `stats.unable`, by which a participant explains why it cannot report a period. Fails with NOT_A_PARTICIPANT,
/// SIGNER_NOT_AUTHORISED, BAD_DATES or ALREADY_REPORTED.
Result<void> apply(Context& context, const v1::StatsUnable& event);
/// Handles `report.comment` from a participant or an observer. A party's new comment replaces its earlier one. Fails
/// with NOT_A_PARTICIPANT, SIGNER_NOT_AUTHORISED or NOT_FOUND.
Result<void> apply(Context& context, const v1::ReportComment& event);
/// Handles `notice.nonreporting`, by which the Chair names a participant's missing reports. Fails with NOT_CHAIR,
/// NOT_A_PARTICIPANT (the target) and, for each period, BAD_DATES, PERIOD_NOT_ENDED or ALREADY_REPORTED.
Result<void> apply(Context& context, const v1::NoticeNonreporting& event);

/// Handles `stats.query`, a participant's question to another participant or to a working group. Fails with
/// NOT_A_PARTICIPANT, SIGNER_NOT_AUTHORISED (not a root key), EXISTS_ALREADY, NOT_FOUND (unknown addressee),
/// NOT_ELIGIBLE (addressed to the signer) or BAD_DATES (invalid period).
Result<void> apply(Context& context, const v1::StatsQuery& event);
/// Handles `stats.answer` from the addressee of a question. A working group's chair signs for the group. Fails with
/// NOT_FOUND, SIGNER_NOT_AUTHORISED or EXISTS_ALREADY (already answered).
Result<void> apply(Context& context, const v1::StatsAnswer& event);

}  // namespace kimberlite::ledger
