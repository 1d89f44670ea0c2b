// Reads a table of statistics. See row_readers.h.
#include <algorithm>
#include <array>
#include <map>
#include <memory>
#include <optional>
#include <ranges>
#include <utility>

#include "kimberlite/v1/event.pb.h"
#include "kimberlite/v1/reports.pb.h"
#include "node/registers/mapping/column_fields.h"
#include "node/registers/mapping/headings.h"
#include "node/registers/rows/cell_values.h"
#include "node/registers/rows/row_marks.h"
#include "node/registers/rows/row_readers.h"
#include "node/registers/sheet/row_content.h"
#include "node/registers/statistics/report_figures.h"
#include "node/registers/statistics/row_periods.h"
#include "proto/base/decimal.h"
#include "proto/base/formats.h"
#include "proto/base/utf8.h"
#include "proto/messages/event.h"
#include "proto/messages/schema.h"
#include "proto/text/event_json.h"

namespace kimberlite::registers {
namespace {

/// The keys of the columns that tell which report and which of its lines a row belongs to.
constexpr std::array<std::string_view, 7> kReportKeys{"actor",   "period", "year",   "half_year",
                                                      "quarter", "flow",   "partner"};

bool is_world_or_total(const std::string& text) {
  return is_word(Word::kWorld, text) || begins_with_word(Word::kTotal, text);
}

struct Report {
  std::uint64_t line{};
  std::string actor;
  std::string_view event;
  std::string period;
  std::vector<std::uint64_t> further_lines;
  ReportFigures figures;
  std::string source;
  std::string cause;
  std::optional<Error> fault;
  ValueMarks marks;
  std::set<std::pair<std::string_view, std::string>> filled_figures;  ///< the flows and keys that some row has
};

class StatisticsReader : public RowReader {
 public:
  StatisticsReader(const Table& table, const ReadingOptions& options, SheetReading& reading)
      : RowReader(table, options, reading), periods_(table, columns_, reading) {}

  std::vector<ImportLine> run(const std::vector<Row>& rows) {
    for (const Row& row : rows) process_row(row);
    hold_back_incomplete_reports();
    ask_about_absent_flows();
    std::vector<ImportLine> lines;
    for (Report& report : reports_) {
      ImportLine line = line_of(report);
      if (!is_own(report.actor)) {
        for (const std::uint64_t further : report.further_lines) reading_.skip(further, "other_party");
        if (line.fault) reading_.skip(report.line, "other_party");
        if (line.fault) continue;
      } else if (!report.further_lines.empty()) {
        reading_.joined[report.line] = std::move(report.further_lines);
      }
      lines.push_back(std::move(line));
    }
    return lines;
  }

 private:
  [[nodiscard]] bool is_own(const std::string& actor) const {
    return actor.empty() || options_.signers.empty() || options_.signers.contains(actor);
  }
  /// Returns true if the table may split the report by partner, HS code, category or direction of trade.
  [[nodiscard]] bool has_several_rows(const Report& report) const {
    return columns_.has("partner") || columns_.has("hs") || columns_.has("category") || report.event == kTradeEvent;
  }

  [[nodiscard]] std::string text_of(const Row& row, std::string_view key) const {
    std::string cell = columns_.value(row, key);
    return cell.empty() ? std::string(answer_in(reading_.map.defaults, key)) : cell;
  }

  /// Returns the columns of a flow's figures. `flow` is empty for the columns that the flow column applies to.
  [[nodiscard]] std::array<std::size_t, kFigures.size()> figure_columns(std::string_view flow) const {
    std::array<std::size_t, kFigures.size()> places{};
    for (std::size_t at = 0; at < places.size(); ++at)
      places.at(at) = columns_.find(flow.empty() ? std::string(kFigures.at(at)) : figure_key(flow, kFigures.at(at)));
    return places;
  }

  [[nodiscard]] bool has_figures(const Row& row, std::string_view flow) const {
    return std::ranges::any_of(figure_columns(flow), [&](std::size_t at) { return !columns_.value(row, at).empty(); });
  }

  /// Returns a copy of the row in which the user's answer "above" has been applied.
  Row with_values_above(Row row) {
    row.cells.resize(std::max(row.cells.size(), columns_.size()));
    for (std::size_t at = 0; at < columns_.size(); ++at) {
      const auto& [label, key, field, is_detail] = columns_[at];
      if (!is_value_key(key) || can_sum(field)) continue;
      std::string cell = columns_.value_or_above(row, at);
      if (!is_filled(row, at)) row.cells[at] = std::move(cell);
    }
    return row;
  }

  void process_row(const Row& written) {
    if (const auto why = reason_to_skip(written, columns_, reading_); !why.empty())
      return reading_.skip(written.line, why);
    const std::string actor = text_of(written, "actor");
    const bool is_subtotal =
        is_world_or_total(text_of(written, "partner")) || is_world_or_total(text_of(written, "category"));
    if (is_world_or_total(actor) || (!is_subtotal && is_total_row(written))) {
      // A total for the world may include countries that the table omits.
      if (has_summands_ && !is_word(Word::kWorld, actor) && !reading_.map.notes.contains(kEveryName))
        sums_.compare(written, reading_);
      return side_text_.review_total(written);
    }
    const Row row = with_values_above(written);
    // The columns of single flows are read only for the map's event, because a row yields at most one event.
    std::vector<std::string_view> parts;
    for (const std::string_view flow : kFlows)
      if (event_of_flow(flow) == reading_.map.event && has_figures(row, flow)) parts.push_back(flow);
    if (parts.empty() && has_figures(row, "")) parts.emplace_back();
    const bool is_placed =
        std::ranges::any_of(kReportKeys, [&](auto key) { return !columns_.value(row, key).empty(); });
    if (parts.empty() ? !periods_.period_of(row, true) : !is_placed && reports_.empty())
      return side_text_.review_note(row);
    if (parts.empty()) return reading_.skip(row.line, "no_figures");
    if (!is_subtotal) sums_.add(row, true);
    has_summands_ = has_summands_ || !is_subtotal;
    const std::string_view flow = parts[0].empty() ? flow_of_row(row, columns_, reading_.map) : parts[0];
    if (!flow.empty() && !options_.event.empty() && event_of_flow(flow) != options_.event)
      return reading_.skip(row.line, "other_event");
    ask_about_empty_cells(row);
    Report next{.line = row.line, .event = flow.empty() ? reading_.map.event : event_of_flow(flow)};
    auto added = place_row(row, flow, next);
    const bool names_period =
        !text_of(row, "period").empty() || !text_of(row, "quarter").empty() || !text_of(row, "half_year").empty();
    if (!added && has_several_rows(next) && names_period && !periods_.period_of(row, flow == kProductionFlow))
      unplaced_lines_.emplace(std::pair(next.actor, next.event), row.line);
    Report& report = report_for(std::move(next), row);
    if (added) added = add_row(written, row, parts, report);
    if (added || report.fault) return;
    if (row.line != report.line)
      added.error().message = added.error().message.prefixed("line " + std::to_string(row.line) + ": ");
    report.fault = added.error();
  }

  /// Asks about each empty cell below a filled one, because the two may have been merged. Without its half-year or
  /// quarter, a row would pass for a whole year, so that question blocks the import.
  void ask_about_empty_cells(const Row& row) {
    for (const std::string_view key : kReportKeys) {
      if (!text_of(row, key).empty()) filled_keys_.insert(key);
      if (!text_of(row, key).empty() || !filled_keys_.contains(key)) continue;
      if (key == "partner" && flow_of_row(row, columns_, reading_.map) == kProductionFlow) continue;
      columns_.ask_about_empty_cells(columns_.find(key), key == "half_year" || key == "quarter");
    }
  }

  Result<std::string> actor_of(const Row& row) {
    const std::string text = text_of(row, "actor");
    if (!columns_.has("actor") && text.empty()) return std::string();
    if (text.empty())
      return fail(Reason::BAD_REQUEST, "actor", "the row names no country", "Enter one, such as Botswana.");
    const auto country = country_of(text, options_.participants);
    if (!country) return std::unexpected(unknown_value("actor", text, "unknown_country", reading_));
    // A member state's own figures are not those of the participant that represents it, so it keeps its own code.
    return country->member_state.empty() ? country->code : country->member_state;
  }

  /// Sets the actor and period of the row's report. The period stays empty if the row identifies no report.
  Result<void> place_row(const Row& row, std::string_view flow, Report& report) {
    TRY_ASSIGN(report.actor, actor_of(row));
    TRY_ASSIGN(auto period, periods_.period_of(row, flow == kProductionFlow));
    if (!flow.empty() && flow != kProductionFlow && period.kind != WrittenPeriod::Kind::kQuarter)
      return fail(Reason::BAD_DATES, "period",
                  "trade is reported by quarter, so figures for " + period_name(period) + " cannot be imported",
                  "Use one row for each quarter.");
    if (report.event == kProductionEvent && period.kind == WrittenPeriod::Kind::kQuarter)
      period = {period.year, WrittenPeriod::Kind::kHalfYear, (period.number + 1) / 2};
    report.period = period_name(period);
    if (!flow.empty()) return {};
    if (const std::string text = text_of(row, "flow"); !text.empty() && is_own(report.actor))
      return std::unexpected(unknown_choice("flow", text, {kFlows.begin(), kFlows.end()}, reading_));
    return fail(Reason::BAD_REQUEST, "flow", quoted_excerpt(text_of(row, "flow")) + " is not a flow",
                "Write Production, Export or Import.");
  }

  /// Returns the report that the row belongs to, and adds `next` if there is none yet. A row that identifies no report
  /// probably continues the one above it, which must then not be sent without it.
  Report& report_for(Report next, const Row& row) {
    std::size_t place = reports_.size();
    if (!next.period.empty()) {
      place = places_.emplace(std::pair(next.actor, next.period), place).first->second;
    } else if (last_report_ && (has_several_rows(next) || columns_.has("flow"))) {
      const Report& above = reports_[*last_report_];
      const bool has_same_actor = text_of(row, "actor").empty() || (!next.actor.empty() && next.actor == above.actor);
      if (has_same_actor && above.event == next.event && !above.period.empty()) place = *last_report_;
    }
    last_report_ = place;
    if (place == reports_.size()) return reports_.emplace_back(std::move(next));
    reports_[place].further_lines.push_back(row.line);
    return reports_[place];
  }

  Result<Figures> figures_of(const Row& row, std::string_view part, const Report& report) {
    Figures figures{};
    const auto places = figure_columns(part);
    for (std::size_t at = 0; at < figures.size(); ++at) {
      if (places.at(at) == columns_.size() || (at == 0 && report.event == kProductionEvent)) continue;
      const auto& [label, key, field, is_detail] = columns_[places.at(at)];
      if (row.is_merged(places.at(at)))
        return fail(Reason::BAD_AMOUNT, key, "one cell is merged across several rows", "Enter each row's own figure.");
      if (columns_.value(row, places.at(at)).empty()) {
        if (answer_in(reading_.map.empty, label) == "none") continue;
        if (is_own(report.actor) && !reading_.map.empty.contains(label))
          reading_.ask_nonblocking("empty", label, "empty_figures", {},
                                   "Some cells in this column are empty. Answer \"none\" to report zero for them.",
                                   {"none"});
        return fail(Reason::BAD_AMOUNT, key, "the cell is empty", "Enter the figure, or 0.");
      }
      const auto amount = columns_.amount(row, places.at(at));
      if (!amount) return fail(amount.error().reason, key, amount.error().message);
      figures.at(at) = *amount;
    }
    return figures;
  }

  Result<void> read_partner(const Row& row, FigureRow& figures) {
    const std::string code = text_of(row, "hs");
    const std::string partner = text_of(row, "partner");
    figures.is_total = figures.is_total || is_world_or_total(partner);
    figures.hs = is_world_or_total(code) ? "" : normalize_code(field_option(*statistics_field("hs")), code);
    figures.details.append(figures.is_total ? "" : partner).append("\n").append(code);
    const bool needs_code = columns_.has("partner") ? !figures.is_total : columns_.has("hs");
    if ((needs_code || !figures.hs.empty()) && std::ranges::count(kRoughCodes, figures.hs) == 0)
      return fail(Reason::FIELD_OUT_OF_RANGE, "hs", quoted_excerpt(code) + " is not an HS code of rough diamonds",
                  "Use 710210, 710221 or 710231.");
    if (!columns_.has("partner") || figures.is_total) return {};
    if (partner.empty())
      return fail(Reason::BAD_REQUEST, "partner", "the row names no trading partner", "Enter one, such as India.");
    const auto country = known_country_of(partner, options_.participants);
    if (!country) return std::unexpected(unknown_value("partner", partner, "unknown_country", reading_));
    if (std::string notice = representation_notice(*country, options_.participants); !notice.empty())
      reading_.notices.insert(std::move(notice));
    figures.partner = country->code;
    figures.is_member_state = !country->member_state.empty();
    return {};
  }

  Result<void> add_row(Row written, const Row& row, const std::vector<std::string_view>& parts, Report& report) {
    if (auto fault = row_fault(written, columns_)) return std::unexpected(*std::move(fault));
    for (const std::string_view part : parts) {
      FigureRow figures{.line = row.line, .flow = part.empty() ? flow_of_row(row, columns_, reading_.map) : part};
      const WrittenPeriod period = *periods_.period_of(row, figures.flow == kProductionFlow);
      if (figures.flow == kProductionFlow && period.kind == WrittenPeriod::Kind::kQuarter)
        figures.quarter = period.number;
      figures.details = text_of(row, "category");
      figures.is_total = is_world_or_total(figures.details);
      if (figures.flow != kProductionFlow) TRY(read_partner(row, figures));
      TRY_ASSIGN(figures.figures, figures_of(row, part, report));
      TRY_ASSIGN(const bool is_new, report.figures.add(figures));
      if (!is_new) TRY(check_repeated_row(row, report));
      flows_.insert(figures.flow);
      add_marks(written, part, figures.flow, report);
    }
    for (auto [key, text] : {std::pair{"source", &report.source}, {"cause", &report.cause}}) {
      if (text->empty()) *text = text_of(row, key);
      if (!is_utf8(*text)) return std::unexpected(not_utf8_error(key));
    }
    return {};
  }

  /// Marks the fields of the report to which the row adds something that its own cells do not state.
  void add_marks(const Row& written, std::string_view part, std::string_view flow, Report& report) const {
    const auto mark = [&](std::string_view key, std::string_view field, bool is_figure) {
      const std::size_t column = columns_.find(key);
      std::optional<ValueMark> how = columns_.mark_of(written, column);
      if (!how && columns_.value(written, column).empty() && (is_figure || reading_.map.defaults.contains(key)))
        how = ValueMark::kDefault;
      if (is_figure && !report.filled_figures.emplace(flow, key).second && !how) how = ValueMark::kDerived;
      if (how) report.marks.emplace(field, *how);
    };
    const bool is_trade = flow != kProductionFlow;
    for (const std::string_view figure : kFigures)
      if (is_trade || figure != "certs")
        mark(part.empty() ? std::string(figure) : figure_key(part, figure), is_trade ? flow : figure, true);
    for (const std::string_view key : {"period", "year", "half_year", "quarter"}) mark(key, "period", false);
    for (const std::string_view key : {"source", "cause"}) mark(key, key, false);
    if (!is_trade) return;
    mark("flow", flow, false);
    for (const std::string_view key : {"partner", "hs"})
      mark(key, flow == kExportFlow ? "exports_to" : "imports_from", false);
  }

  /// A second row for the same period may add to the first, correct it, or be a copy of it.
  Result<void> check_repeated_row(const Row& row, const Report& report) {
    const std::string_view answer = answer_in(reading_.map.rows, kRepeatedPeriods);
    if (answer == kJoin) return {};
    if (answer.empty() && is_own(report.actor)) {
      reading_.ask_nonblocking(
          "rows", kRepeatedPeriods, "repeated_period", {{"line", row.line}, {"period", report.period}},
          "Line " + std::to_string(row.line) + " has further figures for " + report.period +
              ", and nothing distinguishes it from an earlier row. Should such rows be added up (\"join\") "
              "or rejected?",
          {std::string(kJoin), std::string(kReject)});
    }
    return fail(Reason::BAD_REQUEST, "period", "an earlier row has figures for the same period",
                "Keep one of the rows, or add them up.");
  }

  /// Returns true if the user confirmed that a row which equals the sum of the others is no total. Otherwise asks.
  bool accepts_sums(const Report& report, std::uint64_t line) {
    const std::string name = "equal sums in " + report.period;
    if (!reading_.map.rows.contains(name) && is_own(report.actor)) {
      reading_.ask_nonblocking("rows", name, "row_is_sum", {{"line", line}, {"period", report.period}},
                               "Line " + std::to_string(line) + " equals the sum of the other rows of " +
                                   report.period +
                                   ". If it is their total, remove it from the file. Otherwise answer \"join\".",
                               {std::string(kJoin)});
    }
    return answer_in(reading_.map.rows, name) == kJoin;
  }

  /// A row whose period is unreadable may belong to any report, and a later report would replace the earlier one.
  void hold_back_incomplete_reports() {
    for (Report& report : reports_)
      if (const auto line = unplaced_lines_.find({report.actor, report.event});
          line != unplaced_lines_.end() && !report.fault)
        report.fault =
            Error{Reason::BAD_DATES, "period",
                  "line " + std::to_string(line->second) + " may belong to this report, but its period cannot be read",
                  "Correct that line."};
  }

  /// A report of trade states both exports and imports, so a table with only one of them would report zero for the
  /// other.
  void ask_about_absent_flows() {
    const bool has_exports = flows_.contains(kExportFlow);
    if (has_exports == flows_.contains(kImportFlow)) return;
    const std::string absent(has_exports ? kImportFlow : kExportFlow);
    if (reading_.map.rows.contains("no " + absent)) return;
    reading_.ask_blocking("rows", "no " + absent, has_exports ? "no_imports" : "no_exports", {},
                          "A quarter's report states both exports and imports, but the table has no " + absent +
                              ". Add them to the table, or answer \"zero\" if there were none.",
                          {"zero"});
  }

  void add_to_totals(const Report& report) {
    ++reading_.totals.events;
    for (const std::string_view flow : kFlows) {
      if (event_of_flow(flow) != report.event) continue;
      const Figures sums = report.figures.sums(flow);
      for (std::size_t at = 1; at < sums.size(); ++at) {
        std::int64_t& total = reading_.totals.sums[figure_key(flow, kFigures.at(at))];
        total = checked_add(total, sums.at(at)).value_or(total);
      }
    }
  }

  Result<v1::Event> event_of(const Report& report) {
    if (report.fault) return std::unexpected(*report.fault);
    if (const std::uint64_t line = report.figures.line_of_unmarked_total(); line != 0 && !accepts_sums(report, line))
      return fail(Reason::BAD_AMOUNT, "carats",
                  "line " + std::to_string(line) + " equals the sum of the other rows of " + report.period,
                  "If it is their total, remove it or write Total in it.");
    const bool is_year = report.period.size() == 4;
    if (!is_year && !report.source.empty())
      reading_.notices.insert("The ledger records a source only for whole years, so it is left out of other reports");
    if (report.event == kTradeEvent) {
      v1::StatsTrade trade = report.figures.trade(report.period);
      trade.set_cause(report.cause);
      return make_event(trade);
    }
    TRY_ASSIGN(auto production, report.figures.production(report.period));
    production.set_cause(report.cause);
    if (is_year) production.set_source(report.source);
    return make_event(production);
  }

  ImportLine line_of(const Report& report) {
    ImportLine line{
        .number = report.line, .last = report.line, .actor = report.actor, .action = std::string(report.event)};
    // With an expected result, an import skips the line if it has no key for the actor.
    if (!report.actor.empty()) line.expect = "accepted";
    auto event = event_of(report);
    if (!event) {
      line.fields = {{"action", line.action}, {"period", report.period}};
      line.fault = event.error();
      return line;
    }
    if (is_own(report.actor)) {
      report.figures.compare_totals(reading_);
      add_to_totals(report);
    }
    line.fields = event_to_json(*event);
    ValueMarks marks = report.marks;
    for (const std::string_view flow : {kExportFlow, kImportFlow})
      if (report.event == kTradeEvent && std::ranges::count(report.filled_figures | std::views::keys, flow) == 0)
        marks.emplace(flow, flows_.contains(flow) ? ValueMark::kDefault : ValueMark::kAnswer);
    if (!marks.empty()) line.marks = std::make_shared<const ValueMarks>(std::move(marks));
    line.event = std::make_shared<v1::Event>(*std::move(event));
    field_sets_.record_names(line);
    return line;
  }

  RowPeriods periods_;
  std::vector<Report> reports_;
  std::map<std::pair<std::string, std::string>, std::size_t> places_;  ///< index in `reports_` by actor and period
  std::optional<std::size_t> last_report_;  ///< index of the report of the last row with figures
  std::set<std::string_view> flows_;
  std::set<std::string_view> filled_keys_;  ///< the keys of kReportKeys for which a row so far had a value
  std::map<std::pair<std::string, std::string_view>, std::uint64_t> unplaced_lines_;  ///< by actor and event
  bool has_summands_{};
};

}  // namespace

std::vector<ImportLine> read_statistics_rows(const Table& table, const ReadingOptions& options, SheetReading& reading) {
  return StatisticsReader(table, options, reading).run(table.rows);
}

}  // namespace kimberlite::registers
