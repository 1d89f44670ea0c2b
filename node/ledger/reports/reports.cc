#include "node/ledger/reports/reports.h"

#include <algorithm>
#include <optional>
#include <string>
#include <string_view>

#include "kimberlite/v1/state.pb.h"
#include "node/ledger/clock/ledger_clock.h"
#include "node/ledger/concat.h"
#include "node/ledger/lookups/chair_and_council.h"
#include "node/ledger/lookups/key_roles.h"
#include "node/ledger/lookups/participants.h"
#include "node/ledger/reports/period.h"
#include "node/ledger/subjects.h"
#include "proto/base/civil_time.h"
#include "proto/base/decimal.h"
#include "proto/base/digits.h"
#include "proto/crypto/digest.h"

namespace kimberlite::ledger {
namespace {

/// The largest reported amount, in hundredths: a hundred billion carats or dollars, which is far above the world's
/// annual production.
constexpr std::int64_t kReportedMax = 10'000'000'000'000;
constexpr std::size_t kYearDigits = 4;

std::string report_id(std::string_view participant, std::string_view period) {
  return concat({participant, "-", period});
}

v1::StatisticsRecord load_statistics(const Context& context, const std::string& participant,
                                     const std::string& period) {
  if (auto known = context.transaction.find<v1::StatisticsRecord>(report_id(participant, period)))
    return *std::move(known);
  v1::StatisticsRecord record;
  record.set_participant(participant);
  record.set_period(period);
  return record;
}

void store_statistics(Context& context, const v1::StatisticsRecord& record) {
  context.transaction.store(key_of<v1::StatisticsRecord>(report_id(record.participant(), record.period())), record);
}

/// Fails with BAD_DATES unless `year` is between the start of the scheme and the current year.
Result<void> check_year(const Context& context, std::string_view field, std::int32_t year) {
  if (!context.has(RulesFeature::kReportYearRange) || (year >= kFirstYear && year <= year_of(context.now))) return {};
  return fail(
      Reason::BAD_DATES, std::string(field),
      concat({"the year must be from ", std::to_string(kFirstYear), " to ", std::to_string(year_of(context.now))}));
}

Result<void> check_ended(const Context& context, std::string_view field, std::string_view period, TimeMs end) {
  TRY(check_year(context, field, std::stoi(std::string(period.substr(0, 4)))));
  if (context.now.value >= end.value) return {};
  return fail(Reason::PERIOD_NOT_ENDED, std::string(field),
              concat({"the period ", period, " ends at ", format_time(end), ", but the ledger's time is ",
                      format_time(context.now)}));
}

Result<void> check_period(const std::string& period, std::optional<PeriodKind> wanted) {
  const auto kind = kind_of_period(period);
  if (kind && (!wanted || kind == wanted)) return {};
  const std::string_view form = !wanted                          ? "2007Q1 or 2007H1"
                                : wanted == PeriodKind::kQuarter ? "2007Q1 for a quarter"
                                                                 : "2007H1 for a half-year";
  return fail(Reason::BAD_DATES, "period", "the period is not valid for this report",
              concat({"Write it like ", form, "."}));
}

/// Fails with ALREADY_REPORTED if a report exists (`version` > 0) and the new one gives no cause.
Result<void> check_version(std::uint32_t version, const std::string& cause, std::string_view field,
                           std::int64_t at_ms) {
  if (version == 0 || !cause.empty()) return {};
  return fail(Reason::ALREADY_REPORTED, std::string(field),
              concat({"this report was already filed on ", format_date(day_of(TimeMs{at_ms}))}),
              "To replace it, give the reason in the field \"cause\".");
}

/// Returns the signer's statistics record for the event's period, with its version incremented, for the caller to fill
/// with figures. REQUIRES: the period has been validated.
template <typename Event>
Result<v1::StatisticsRecord> next_version(const Context& context, const Event& event) {
  v1::StatisticsRecord record = load_statistics(context, context.signer.party(), event.period());
  TRY(check_version(record.version(), event.cause(), "period", record.reported_ms()));
  record.set_version(record.version() + 1);
  record.set_reported_ms(context.now.value);
  record.set_cause(event.cause());
  record.set_envelope_id(context.envelope_id.view().data(), context.envelope_id.view().size());
  return record;
}

template <typename Event>
Result<v1::StatisticsRecord> new_version(const Context& context, const Event& event, PeriodKind kind) {
  TRY(require_participant(context));
  TRY(check_period(event.period(), kind));
  TRY(check_ended(context, "period", event.period(), end_of_period(event.period())));
  return next_version(context, event);
}

bool is_reported(const Context& context, std::string_view period) {
  const auto record = context.transaction.find<v1::StatisticsRecord>(report_id(context.signer.party(), period));
  return record && record->version() != 0;
}

/// Checks a production report for a whole year. Such a report is allowed only for years before the participant joined
/// the ledger, because half-year figures often do not exist for them. It is rejected if either half of the year has
/// been reported.
Result<void> check_past_year(const Context& context, const std::string& year) {
  TRY(require_participant(context));
  TRY(check_year(context, "period", std::stoi(year)));
  const TimeMs first = joined_ledger_at(context, context.signer.party());
  if (end_of_period(year + "H2") > first)
    return fail(Reason::BAD_DATES, "period",
                concat({"a whole year can be reported only if it ended by ", format_date(day_of(first)),
                        ", when the participant joined the ledger"}),
                "Report each half-year instead, such as 2007H1.");
  for (const std::string_view half : {"H1", "H2"})
    if (is_reported(context, year + std::string(half)))
      return fail(Reason::ALREADY_REPORTED, "period",
                  concat({year, half, " has already been reported, so the year cannot be reported as a whole"}),
                  "Report by half-year instead.");
  return {};
}

Result<void> check_half_year(const Context& context, const v1::StatsProduction& event) {
  if (!event.source().empty())
    return fail(
        Reason::FIELD_OUT_OF_RANGE, "source", "a half-year report must not name a source for its figures",
        "Remove the source. Only reports on whole years before the participant joined the ledger can name a source.");
  const std::string year = event.period().substr(0, kYearDigits);
  if (!context.has(RulesFeature::kWholeYearProduction) || !is_reported(context, year)) return {};
  return fail(Reason::ALREADY_REPORTED, "period", concat({"the whole year ", year, " has already been reported"}),
              "To correct it, replace the report for the whole year and give the reason in the field \"cause\".");
}

Result<void> check_amounts(const Context& context, std::string_view field, std::int64_t weight_centicarats,
                           std::int64_t value_cents) {
  if (weight_centicarats < 0 || value_cents < 0)
    return fail(Reason::BAD_AMOUNT, std::string(field), "the weight and the value must not be negative");
  // The upper limit keeps a single report from overflowing the sums over all reports.
  if (!context.has(RulesFeature::kReportAmountLimit) || std::max(weight_centicarats, value_cents) <= kReportedMax)
    return {};
  return fail(Reason::BAD_AMOUNT, std::string(field),
              concat({"a reported amount must be at most ", format_hundredths(kReportedMax), " carats or US dollars"}));
}

}  // namespace

Result<void> apply(Context& context, const v1::StatsTrade& event) {
  TRY_ASSIGN(v1::StatisticsRecord record, new_version(context, event, PeriodKind::kQuarter));
  const v1::TradeFigures& exports = event.exports();
  const v1::TradeFigures& imports = event.imports();
  TRY(check_amounts(context, "exports", exports.weight_centicarats(), exports.value_cents()));
  TRY(check_amounts(context, "imports", imports.weight_centicarats(), imports.value_cents()));
  record.set_exported_certificates(exports.certificates());
  record.set_exported_centicarats(exports.weight_centicarats());
  record.set_exported_value_cents(exports.value_cents());
  record.set_imported_certificates(imports.certificates());
  record.set_imported_centicarats(imports.weight_centicarats());
  record.set_imported_value_cents(imports.value_cents());
  store_statistics(context, record);
  return {};
}

Result<void> apply(Context& context, const v1::StatsProduction& event) {
  const bool is_year = context.has(RulesFeature::kWholeYearProduction) && event.period().size() == kYearDigits &&
                       only_digits(event.period());
  if (is_year) TRY(check_past_year(context, event.period()));
  TRY_ASSIGN(v1::StatisticsRecord record,
             is_year ? next_version(context, event) : new_version(context, event, PeriodKind::kHalfYear));
  if (!is_year) TRY(check_half_year(context, event));
  TRY(check_amounts(context, "carats", event.weight_centicarats(), event.value_cents()));
  record.set_produced_centicarats(event.weight_centicarats());
  record.set_produced_value_cents(event.value_cents());
  record.set_source(event.source());
  store_statistics(context, record);
  return {};
}

Result<void> apply(Context& context, const v1::StatsUnable& event) {
  TRY(require_participant(context));
  TRY(check_period(event.period(), std::nullopt));
  TRY(check_year(context, "period", std::stoi(event.period().substr(0, 4))));
  v1::StatisticsRecord record = load_statistics(context, context.signer.party(), event.period());
  if (record.version() != 0)
    return fail(Reason::ALREADY_REPORTED, "period",
                concat({"the statistics for this period were already filed on ",
                        format_date(day_of(TimeMs{record.reported_ms()}))}),
                "You do not need to declare that you are unable to report them.");
  record.set_unable(event.cause());
  store_statistics(context, record);
  return {};
}

Result<void> apply(Context& context, const v1::ReportAnnual& event) {
  TRY(require_participant(context));
  if (event.year() >= static_cast<std::uint32_t>(year_of(context.now)))
    return fail(Reason::PERIOD_NOT_ENDED, "year",
                concat({"the year ", std::to_string(event.year()), " has not ended yet at the ledger's time, ",
                        format_time(context.now)}));
  TRY(check_year(context, "year", static_cast<std::int32_t>(event.year())));
  const std::string own = report_id(context.signer.party(), std::to_string(event.year()));
  v1::AnnualReportRecord record =
      context.transaction.find<v1::AnnualReportRecord>(own).value_or(v1::AnnualReportRecord());
  TRY(check_version(record.version(), event.cause(), "year", record.reported_ms()));
  record.set_participant(context.signer.party());
  record.set_year(event.year());
  record.set_version(record.version() + 1);
  record.set_reported_ms(context.now.value);
  record.set_digest(event.digest());
  record.set_infringements(static_cast<std::uint32_t>(event.infringements_size()));
  record.set_cause(event.cause());
  record.set_envelope_id(context.envelope_id.view().data(), context.envelope_id.view().size());
  context.transaction.store(key_of<v1::AnnualReportRecord>(own), record);
  return {};
}

Result<void> apply(Context& context, const v1::ReportComment& event) {
  const std::string& party = context.signer.party();
  if (context.signer.kind() != v1::KEY_KIND_OBSERVER) TRY(require_participant(context));
  const std::string own = report_id(event.participant(), std::to_string(event.year()));
  auto record = context.transaction.find<v1::AnnualReportRecord>(own);
  if (!record)
    return fail(Reason::NOT_FOUND, "year",
                concat({event.participant(), " has not filed an annual report for ", std::to_string(event.year())}),
                "Check the participant and the year, or wait until the report is filed.");
  auto& comments = *record->mutable_comments();
  const auto earlier = std::ranges::find(comments, party, &v1::ReportRemark::by);
  if (earlier == comments.end()) {
    record->add_commented_by(party);
    std::ranges::sort(*record->mutable_commented_by());
  }
  v1::ReportRemark& comment = earlier == comments.end() ? *comments.Add() : *earlier;
  comment.set_by(party);
  comment.set_text(event.text());
  comment.set_digest(event.digest());
  comment.set_at_ms(context.now.value);
  context.transaction.store(key_of<v1::AnnualReportRecord>(own), *record);
  return {};
}

Result<void> apply(Context& context, const v1::NoticeNonreporting& event) {
  TRY(require_chair(context));
  TRY(require_connected(context, event.target(), "target"));
  if (!is_member(context, event.target()))
    return fail(Reason::NOT_A_PARTICIPANT, "target", concat({event.target(), " is not currently a participant"}),
                "Name a current participant.");
  for (int index = 0; index < event.periods_size(); ++index) {
    const std::string& period = event.periods(index);
    const std::string field = "periods[" + std::to_string(index) + "]";
    if (!kind_of_period(period))
      return fail(Reason::BAD_DATES, field, "the period is not valid", "Write it like 2007Q1 or 2007H1.");
    TRY(check_ended(context, field, period, end_of_period(period)));
    v1::StatisticsRecord record = load_statistics(context, event.target(), period);
    if (record.version() != 0)
      return fail(Reason::ALREADY_REPORTED, field,
                  concat({event.target(), " already reported ", period, " on ",
                          format_date(day_of(TimeMs{record.reported_ms()}))}),
                  "Remove this period from the notice of missing statistics.");
    record.set_noticed_ms(context.now.value);
    store_statistics(context, record);
  }
  return {};
}

const Subject kReports = handlers_of<v1::StatsTrade, v1::StatsProduction, v1::StatsUnable, v1::ReportAnnual,
                                     v1::ReportComment, v1::NoticeNonreporting, v1::StatsQuery, v1::StatsAnswer>;

}  // namespace kimberlite::ledger
