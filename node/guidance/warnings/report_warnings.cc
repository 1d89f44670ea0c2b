#include "node/guidance/warnings/report_warnings.h"

#include "kimberlite/v1/reports.pb.h"
#include "node/ledger/transaction.h"

namespace kimberlite::guidance {
namespace {

EventWarning replaced_report_warning(const std::string& period) {
  return {"replaces_report",
          {{"period", period}},
          "This replaces the whole report for " + period +
              ". Any value, document or infringement that you do not enter again is dropped."};
}

}  // namespace

void add_report_warnings(const StateReader& state, const v1::Event& event, const std::string& party,
                         std::vector<EventWarning>& warnings) {
  if (v1::StatsProduction report; event.other().UnpackTo(&report)) {
    if (report.weight_centicarats() != 0 && report.value_cents() != 0) return;
    const auto filed = ledger::Transaction(state).find<v1::StatisticsRecord>(party + "-" + report.period());
    if (report.weight_centicarats() == 0)
      warnings.push_back({"no_production",
                          {{"period", report.period()}},
                          "This reports that no carats were mined in " + report.period() +
                              ". If that is wrong, enter the whole weight."});
    if (report.value_cents() == 0 && filed && filed->produced_value_cents() != 0)
      warnings.push_back(replaced_report_warning(report.period()));
  } else if (v1::ReportAnnual annual; event.other().UnpackTo(&annual)) {
    // The record does not list the sections and infringements, so the two versions cannot be compared.
    const std::string year = std::to_string(annual.year());
    if (!annual.cause().empty() && ledger::Transaction(state).find<v1::AnnualReportRecord>(party + "-" + year))
      warnings.push_back(replaced_report_warning(year));
    if (annual.digest().empty() && annual.sections().empty() && annual.infringements().empty())
      warnings.push_back({"empty_report", {}, "This annual report is empty. Attach the report or its sections."});
  }
}

}  // namespace kimberlite::guidance
