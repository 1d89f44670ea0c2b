#include "node/registers/statistics/report_figures.h"

#include <absl/strings/str_cat.h>

#include <limits>

#include "kimberlite/v1/reports.pb.h"
#include "node/registers/rows/register_sums.h"

namespace kimberlite::registers {
namespace {

Result<void> add_figures(Figures& sums, const Figures& more) {
  // These limits are far above what the ledger accepts, and keep the sums of a whole table from overflowing.
  constexpr Figures kSumsMax{std::numeric_limits<std::int32_t>::max(), std::int64_t{1} << 50, std::int64_t{1} << 50};
  for (std::size_t at = 0; at < sums.size(); ++at) {
    if (more.at(at) > kSumsMax.at(at) - sums.at(at))
      return fail(Reason::BAD_AMOUNT, std::string(kFigures.at(at)), "the figure is too large", "Check its unit.");
    sums.at(at) += more.at(at);
  }
  return {};
}

template <typename Message>
void set_figures(Message& message, const Figures& figures) {
  message.set_certificates(static_cast<std::uint32_t>(figures[0]));
  message.set_weight_centicarats(figures[1]);
  message.set_value_cents(figures[2]);
}

}  // namespace

Result<bool> ReportFigures::add(const FigureRow& row) {
  if (!row.is_total) quarters_.insert(row.quarter);
  if (row.figures == Figures{}) return true;
  if (row.is_total) {
    Total& total = totals_[{row.flow, row.hs}];
    total.line = row.line;
    TRY(add_figures(total.figures, row.figures));
  } else {
    if (Total& heaviest = heaviest_[row.flow]; row.figures[1] >= heaviest.figures[1])
      heaviest = {row.line, row.figures};
    TRY(add_figures(sums_[row.flow], row.figures));
    TRY(add_figures(by_code_[{row.flow, row.hs}], row.figures));
    if (!row.partner.empty()) TRY(add_figures(by_partner_[{row.flow, row.partner, row.hs}], row.figures));
  }
  const std::string place = absl::StrCat(std::string(row.flow), "\n", row.quarter, "\n", row.partner, "\n", row.hs);
  const bool is_same_level =
      names_member_states_.emplace(place, row.is_member_state).first->second == row.is_member_state;
  return seen_.insert(place + "\n" + row.details).second && is_same_level;
}

std::uint64_t ReportFigures::line_of_unmarked_total() const {
  for (const auto& [flow, row] : heaviest_) {
    const Figures& all = sums_.at(flow);
    if (all[1] > 0 && 2 * row.figures[1] == all[1] && 2 * row.figures[2] == all[2]) return row.line;
  }
  return 0;
}

Figures ReportFigures::sums(std::string_view flow) const {
  const auto found = sums_.find(flow);
  Figures all = found == sums_.end() ? Figures{} : found->second;
  const bool has_grand_total = totals_.contains({flow, ""});
  for (const auto& [key, total] : totals_) {
    const bool has_rows = key.second.empty() ? found != sums_.end() : by_code_.contains(key);
    const bool is_in_grand_total = !key.second.empty() && has_grand_total && found == sums_.end();
    if (key.first != flow || has_rows || is_in_grand_total) continue;
    for (std::size_t at = 0; at < all.size(); ++at) all.at(at) += total.figures.at(at);
  }
  return all;
}

void ReportFigures::compare_totals(SheetReading& reading) const {
  for (const auto& [key, total] : totals_) {
    const auto rows = by_code_.find(key);
    if (key.second.empty() ? !sums_.contains(key.first) : rows == by_code_.end()) continue;
    const Figures expected = key.second.empty() ? sums(key.first) : rows->second;
    for (std::size_t at = 0; at < expected.size(); ++at) {
      const std::string figure(kFigures.at(at));
      const std::int64_t written = total.figures.at(at);
      if (written == 0) continue;
      if (written == expected.at(at))
        ++reading.totals.matching_totals;
      else
        ask_about_total(total.line, figure, format_figure(figure, written), expected.at(at), reading);
    }
  }
}

Result<v1::StatsProduction> ReportFigures::production(const std::string& period) const {
  if (quarters_.contains(0) && quarters_.size() > 1) {
    return fail(Reason::BAD_DATES, "period", "the table has rows both for " + period + " and for its quarters",
                "Keep only one of the two.");
  }
  if (quarters_.size() == 1 && !quarters_.contains(0)) {
    return fail(Reason::BAD_DATES, "period",
                absl::StrCat("production is reported by half-year, but the table has only quarter ", *quarters_.begin(),
                             " of ", period),
                "Add a row for the other quarter.");
  }
  v1::StatsProduction report;
  report.set_period(period);
  report.set_weight_centicarats(sums(kProductionFlow)[1]);
  report.set_value_cents(sums(kProductionFlow)[2]);
  return report;
}

v1::StatsTrade ReportFigures::trade(const std::string& period) const {
  v1::StatsTrade report;
  report.set_period(period);
  set_figures(*report.mutable_exports(), sums(kExportFlow));
  set_figures(*report.mutable_imports(), sums(kImportFlow));
  for (const auto& [key, figures] : by_partner_) {
    const auto& [flow, partner, hs] = key;
    v1::TradeLine& line = flow == kExportFlow ? *report.add_exports_to() : *report.add_imports_from();
    line.set_partner(partner);
    line.set_hs_code(hs);
    set_figures(line, figures);
  }
  return report;
}

}  // namespace kimberlite::registers
