#include "cli/import/importer.h"

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <optional>
#include <utility>
#include <variant>

#include "cli/import/expectation.h"
#include "cli/import/genesis_line.h"
#include "cli/import/line_order.h"
#include "cli/import/lines/line_planner.h"
#include "cli/import/lines/line_sender.h"
#include "cli/import/lines/result_collector.h"

namespace kimberlite::cli {
namespace {

/// Maximum number of unfinished lines that are considered for scheduling.
constexpr std::size_t kLinesAheadMax = 4'096;
/// How long the importer prepares further lines before it sends those that it has signed.
constexpr std::chrono::seconds kSigningTimeMax{5};

/// Starts each line when its turn has come, and passes it between the planner and the sender until it ends.
class LineScheduler {
 public:
  LineScheduler(ImportContext& context, ImportFile& file, ResultCollector& results,
                const std::function<void(std::uint64_t)>& progress)
      : context_(context), file_(file), results_(results), progress_(progress) {
    context.ledger.on_fetched([this] { progress_(ended_); });
    context.set_upcoming([this](const std::string& id) { return order_.records_from(id, kUpcomingIdsMax); });
  }

  /// Returns the first error. The verdicts of the envelopes in flight are still collected after it.
  Result<void> run() {
    Result<void> status = planner_.compare_file();
    const auto keep_first_error = [&](Result<void> result) {
      if (status) status = std::move(result);
    };
    do {
      if (status) status = start_ready_lines();
      keep_first_error(sender_.send_queued());
      if (sender_.in_flight() == 0) continue;
      for (SubmitResult& submitted : sender_.wait())
        keep_first_error(continue_line(sender_.receive(std::move(submitted))));
    } while (sender_.in_flight() > 0 || (status && (order_.size() > 0 || unscheduled_ < file_.lines.size())));
    return status ? sender_.submit_follow_ups() : status;
  }

 private:
  /// Adds lines to the schedule. Lines with nothing to send are reported at once.
  void look_ahead() {
    for (; unscheduled_ < file_.lines.size() && order_.size() < kLinesAheadMax; ++unscheduled_) {
      const registers::ImportLine& line = file_.lines[unscheduled_];
      const bool is_selected = context_.options.selects(line.number);
      if (!is_selected || line.fault) context_.report.history.add_uncompared(results_.blank_result(line).subject);
      if (!is_selected) continue;
      if (line.event && !line.fault && !is_genesis_line(line)) {
        order_.add(unscheduled_, *line.event);
      } else {
        results_.add_unsendable(line);
        progress_(++ended_);
      }
    }
  }

  Result<void> start_ready_lines() {
    look_ahead();
    const ImportOptions& options = context_.options;
    const std::size_t in_flight_max = options.pace > 0 ? 1 : kInFlightMax;
    const auto send_at = options.now() + kSigningTimeMax;
    for (auto next = order_.next(); next && sender_.in_flight() < in_flight_max; next = order_.next()) {
      if (sender_.has_queued() && options.now() > send_at) return {};
      TRY(sender_.submit_follow_ups());
      // The lines in flight must finish before the clock moves.
      if (moves_clock(file_.lines[*next]) && sender_.in_flight() > 0) return {};
      const auto upcoming = [&](std::size_t offset) {
        const std::size_t index = *next + offset;
        return index < file_.lines.size() && file_.lines[index].number <= options.last_line ? &file_.lines[index]
                                                                                            : nullptr;
      };
      if (context_.confidential) context_.confidential->open_ahead(upcoming, options.default_actor);
      TRY(start_line(*next));
    }
    return {};
  }

  Result<void> start_line(LineOrder::Line index) {
    order_.begin(index);
    registers::ImportLine& line = file_.lines[index];
    ActiveLine active{index, &line, results_.blank_result(line)};
    TRY_ASSIGN(auto end, planner_.begin(active));
    if (end) return take_step(std::move(active), *std::move(end));
    if (moves_clock(line)) TRY(sender_.advance_clock(*line.time, active.result.party));
    TRY_ASSIGN(LineStep step, planner_.next(active));
    if (line.time && *line.time != context_.ledger_time && active.result.row_class != prepare::RowClass::kUnchanged)
      ++context_.report.time_mismatches;
    return take_step(std::move(active), std::move(step));
  }

  Result<void> take_step(ActiveLine active, LineStep step) {
    if (auto* events = std::get_if<Submissions>(&step)) {
      active.pending = std::move(*events);
      return continue_line(sender_.queue(std::move(active)));
    }
    order_.end(active.index);
    context_.journal.evict(active.line->number, active.line->follows);
    if (context_.confidential && !expects_refusal(*active.line))
      context_.confidential->note_finished(*active.line->event);
    results_.add(std::move(active), step);
    progress_(++ended_);
    return {};
  }

  Result<void> continue_line(Result<std::optional<LineSender::Answered>> sent) {
    TRY_ASSIGN(auto answered, std::move(sent));
    if (!answered) return {};
    if (!answered->verdict.refusal) results_.add_accepted_event(answered->active);
    TRY_ASSIGN(LineStep step, planner_.after(answered->active, std::move(answered->verdict)));
    return take_step(std::move(answered->active), std::move(step));
  }

  [[nodiscard]] bool moves_clock(const registers::ImportLine& line) const {
    return context_.is_replay() && line.time && *line.time > context_.ledger_time;
  }

  ImportContext& context_;
  ImportFile& file_;
  ResultCollector& results_;
  const std::function<void(std::uint64_t)>& progress_;
  LineOrder order_;
  LinePlanner planner_{context_, file_};
  LineSender sender_{context_, file_.digest};
  LineOrder::Line unscheduled_ = 0;  ///< the first line that is not in `order_` yet
  std::uint64_t ended_ = 0;
};

}  // namespace

ImportReport import_lines(ImportContext context, ImportFile& file, const std::function<void(std::uint64_t)>& progress) {
  const ImportOptions& options = context.options;
  ImportReport& report = context.report;
  if (options.confidential) {
    context.confidential.emplace(*options.confidential, context.genesis.chain_id, context.ledger, context.journal);
    report.confidential = ConfidentialCounts{count_dropped_prices(file, options.first_line, options.last_line)};
  }
  report.has_expectations = file.has_expectations;
  report.comparison = ComparisonReport(file.reading ? file.reading->map.event : "");
  report.review = SigningReview(options.reviewed_rows);
  ResultCollector results(context);
  LineScheduler scheduler(context, file, results, progress);
  Result<void> status = scheduler.run();
  if (status) status = results.report_corrections();
  if (status && file.reading) status = results.report_withdrawn_rows(*file.reading);
  if (status) report.history.find_missing(options.lookups.stock);
  if (!status) report.stopped_by = status.error();
  context.set_upcoming({});
  std::ranges::sort(report.differing, {}, &LineResult::line);
  std::ranges::sort(report.advice.lines, {}, &AdvisedLine::line);
  report.failovers = context.backend.failovers();
  report.seconds = std::chrono::duration<double>(std::chrono::steady_clock::now() - context.start).count();
  return std::move(report);
}

}  // namespace kimberlite::cli
