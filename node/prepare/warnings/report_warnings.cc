#include "node/prepare/warnings/report_warnings.h"

#include <algorithm>
#include <cstdint>
#include <string_view>

#include "kimberlite/v1/reports.pb.h"
#include "node/facts/rules_view.h"
#include "node/ledger/concat.h"
#include "node/ledger/reports/period.h"
#include "node/prepare/encryption.h"
#include "node/prepare/stock/declared_lots.h"
#include "node/prepare/warnings/event_check.h"
#include "proto/base/decimal.h"
#include "proto/base/formats.h"
#include "proto/text/message_json.h"

namespace kimberlite::prepare {
namespace {

/// Production causes a warning if it grows or shrinks by more than this factor in half a year.
constexpr std::int64_t kProductionFactor = 5;

void warn_of_replaced_report(const EventCheck& check, const std::string& period) {
  check.warn("replaces_report",
             "This replaces the whole report for {period}. Any value, document or infringement that you do not enter "
             "again is dropped.",
             {{"period", period}});
}

void warn_of_production_leap(const EventCheck& check, const v1::StatsProduction& report) {
  const std::string& period = report.period();
  if (ledger::kind_of_period(period) != ledger::PeriodKind::kHalfYear) return;
  const int year = std::stoi(period);
  const std::string previous = period.ends_with('1') ? std::to_string(year - 1) + "H2" : std::to_string(year) + "H1";
  const auto filed = check.records.find<v1::StatisticsRecord>(check.party + "-" + previous);
  if (!filed) return;
  const auto [low, high] = std::minmax({report.weight_centicarats(), filed->produced_centicarats()});
  if (low <= 0 || high / kProductionFactor <= low) return;
  check.warn("weight",
             ledger::concat({"The weight is {carats} ct, but {usual} ct were reported for ", previous,
                             ". Check the decimal point."}),
             {{"carats", format_hundredths(report.weight_centicarats())},
              {"usual", format_hundredths(filed->produced_centicarats())}});
}

/// Returns the sum of a column in rows of the view `flows`, or nullopt if a value is unknown to the reader.
std::optional<std::int64_t> sum_of_flow(const TablePage& page, std::string_view flow, std::string_view column) {
  std::int64_t sum = 0;
  for (const boost::json::object& row : page.rows) {
    if (text_at(row, "flow") != flow) continue;
    const boost::json::value* cell = row.if_contains(column);
    if (cell == nullptr || !cell->is_int64()) return std::nullopt;
    const auto added = checked_add(sum, cell->get_int64());
    if (!added) return std::nullopt;
    sum = *added;
  }
  return sum;
}

struct DifferingFigure {
  std::string_view flow;
  std::string_view unit;
  std::int64_t reported{};
  std::int64_t recorded{};

  [[nodiscard]] double factor() const {
    return static_cast<double>(std::max(reported, recorded)) /
           std::max(1.0, static_cast<double>(std::min(reported, recorded)));
  }
  [[nodiscard]] std::string format(std::int64_t figure) const {
    return unit == "certificates" ? std::to_string(figure) : format_hundredths(figure);
  }
};

}  // namespace

void add_report_warnings(const EventCheck& check) {
  if (v1::StatsProduction report; check.unpack(report)) {
    warn_of_production_leap(check, report);
    if (report.weight_centicarats() != 0 && report.value_cents() != 0) return;
    const auto filed = check.records.find<v1::StatisticsRecord>(check.party + "-" + report.period());
    if (report.weight_centicarats() == 0)
      check.warn("no_production",
                 "This reports that no carats were mined in {period}. If that is wrong, enter the whole weight.",
                 {{"period", report.period()}});
    if (report.value_cents() == 0 && filed && filed->produced_value_cents() != 0)
      warn_of_replaced_report(check, report.period());
  } else if (v1::ReportAnnual annual; check.unpack(annual)) {
    // The record does not list the sections and infringements, so the two versions cannot be compared.
    const std::string year = std::to_string(annual.year());
    if (!annual.cause().empty() && check.records.find<v1::AnnualReportRecord>(check.party + "-" + year))
      warn_of_replaced_report(check, year);
    if (annual.digest().empty() && annual.sections().empty() && annual.infringements().empty())
      check.warn("empty_report", "This annual report is empty. Attach the report or its sections.");
  }
}

std::optional<EventWarning> differing_report_warning(const StateReader& state, const TableLookup& tables,
                                                     const SigningParty& signer, const v1::StatsTrade& report) {
  const std::string& period = report.period();
  if (ledger::kind_of_period(period) != ledger::PeriodKind::kQuarter || !is_participant_code(signer.party))
    return std::nullopt;
  const auto page =
      read_table_page(tables, ledger::concat({"flows?limit=1000&participant=", signer.party, "&quarter=", period}));
  if (!page) return std::nullopt;
  // A report may include trade from before the participant joined, which the ledger lacks.
  const std::int32_t opened = opening_day(facts::RulesView(state, signer.ledger_time).context(), signer.party);
  const bool is_partial = opened > 0 && period <= ledger::quarter_of(opened - 1);
  std::vector<DifferingFigure> differing;
  for (const std::string_view flow : {"export", "import"}) {
    const auto compare = [&](std::string_view column, std::string_view unit, std::int64_t reported) {
      const auto recorded = sum_of_flow(*page, flow, column);
      if (recorded && (is_partial ? reported < *recorded : reported != *recorded))
        differing.push_back({flow, unit, reported, *recorded});
    };
    const v1::TradeFigures& figures = flow == "export" ? report.exports() : report.imports();
    compare("certificates", "certificates", figures.certificates());
    compare("centicarats", "carats", figures.weight_centicarats());
    // Dollars that are held back are 0.
    if (figures.value_cents() != 0 || !has_confidential_values(state))
      compare("cents", "US dollars", figures.value_cents());
  }
  if (differing.empty()) return std::nullopt;
  const DifferingFigure worst = std::ranges::max(differing, {}, &DifferingFigure::factor);
  return make_warning(
      "report_differs",
      ledger::concat({"The report states ", worst.flow, "s of {reported} ", worst.unit,
                      ", but the ledger has {recorded}. Check all its figures (kimberlite trade ", signer.party, ")."}),
      {{"reported", worst.format(worst.reported)}, {"recorded", worst.format(worst.recorded)}});
}

}  // namespace kimberlite::prepare
