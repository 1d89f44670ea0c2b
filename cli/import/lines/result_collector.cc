#include "cli/import/lines/result_collector.h"

#include <algorithm>
#include <string>
#include <variant>

#include "cli/import/expectation.h"
#include "cli/import/genesis_line.h"
#include "kimberlite/v1/options.pb.h"
#include "node/prepare/reconcile/withdrawn_rows.h"
#include "node/prepare/rows/corrected_lines.h"
#include "node/prepare/stock/allocator.h"
#include "node/registers/assigned_ids.h"
#include "proto/base/civil_time.h"
#include "proto/messages/event.h"
#include "proto/text/event_json.h"
#include "proto/text/message_json.h"

namespace kimberlite::cli {
namespace {

void describe_left_out(const LeftOut& end, LineResult& result) {
  result.outcome = end.outcome;
  if (end.outcome == LineOutcome::kRefused || end.outcome == LineOutcome::kHeld)
    result.reason = reason_name(end.cause.reason);
  result.field = json_field_path(end.cause.field);
  result.message = end.cause.message;
}

std::string signer_of_skipped_row(const ImportContext& context, const registers::SheetReading& reading,
                                  const registers::SkippedRow& row) {
  if (!context.options.default_actor.empty()) return context.options.default_actor;
  const std::vector<std::string> parties = context.wallet.parties();
  const bool is_export = event_kind_named(reading.map.event)->option->signed_by() == v1::EventOption::EXPORTING_BODY;
  return !is_export && parties.size() == 1 ? parties.front() : exporter_of(context.genesis, row.entry);
}

}  // namespace

LineResult ResultCollector::blank_result(const registers::ImportLine& line) const {
  return {.line = line.number,
          .action = line.action,
          .party = context_.options.party_of(line),
          .subject = line.event ? event_certificate_number(*line.event) : text_at(line.fields, "number"),
          .expected = expected_text(line),
          .follows = line.follows};
}

void ResultCollector::add_unsendable(const registers::ImportLine& line) {
  LineResult result = blank_result(line);
  if (line.fault) {
    describe_left_out({LineOutcome::kRefused, *line.fault}, result);
  } else if (!is_genesis_line(line)) {
    result.outcome = LineOutcome::kNotUnderstood;
    result.field = "action";
    result.message = Explanation("this event is unknown", "Run `kimberlite help events` for a list.");
  } else if (const auto difference = genesis_difference(line, *context_.genesis.genesis)) {
    describe_left_out({LineOutcome::kRefused, {Reason::NOT_FOUND, "", *difference}}, result);
  } else {
    result.outcome = LineOutcome::kInGenesis;
  }
  report_line(line, std::move(result));
}

void ResultCollector::report_line(const registers::ImportLine& line, LineResult result) {
  result.differs = differs_from_expected(line, result);
  const bool is_known =
      result.outcome == LineOutcome::kAccepted || result.outcome == LineOutcome::kHeld || result.has_recorded;
  if (is_known && !line.follows && context_.options.on_certificate_known)
    context_.options.on_certificate_known(line, result.party);
  context_.report.add(std::move(result));
}

void ResultCollector::add_accepted_event(const ActiveLine& active) {
  const registers::ImportLine& line = *active.line;
  const auto& [step, signer, plaintext, typed, encrypted] = active.pending.front();
  ImportReport& report = context_.report;
  if (step == ImportStep::kRecord) ++report.recorded;
  if (step == ImportStep::kShipment) ++report.shipped;
  if (step == ImportStep::kAcknowledgement) ++report.acknowledgements;
  if (step == ImportStep::kAttestation) report.history.add_attestation();
  if (step == ImportStep::kEvent && prepare::asks_for_allocation(*line.event)) ++report.allocated;
  const auto envelope =
      report.review.has_room_for(line.number) ? context_.journal.payload(line.number, step) : std::nullopt;
  if (!envelope) return report.review.omit(line.number);
  const registers::ImportLine printed = line.printed ? line.printed->as_line() : registers::ImportLine();
  const registers::ImportLine* source = step == ImportStep::kRecord ? &printed : &line;
  const bool is_added = step == ImportStep::kAcknowledgement || step == ImportStep::kAttestation;
  ReviewedEvent event = review_signed(envelope->events(0), plaintext, is_added ? nullptr : source,
                                      signer.party + (signer.holder.empty() ? "" : "/" + signer.holder));
  event.today = format_date(day_of(context_.now()));
  report.review.add(line.number, std::move(event));
}

void ResultCollector::add(ActiveLine active, const LineStep& end) {
  registers::ImportLine& line = *active.line;
  LineResult& result = active.result;
  const Verdict* verdict = std::get_if<Verdict>(&end);
  if (std::holds_alternative<Dropped>(end)) return;
  if (const auto* left_out = std::get_if<LeftOut>(&end)) {
    describe_left_out(*left_out, result);
  } else if (verdict != nullptr && verdict->refusal) {
    describe_refusal(*verdict->refusal, *line.event, result);
  } else {
    result.outcome = LineOutcome::kAccepted;
    result.on_ledger = verdict == nullptr && !result.resumed;
  }
  if (!result.correction.empty()) {
    corrections_.emplace_back(&line, std::move(result));
  } else {
    report_line(line, std::move(result));
    line.event.reset();
    line.printed.reset();
    std::string().swap(line.stated);
  }
}

void ResultCollector::describe_refusal(const RefusalText& refusal, const v1::Event& event, LineResult& result) const {
  result.outcome = LineOutcome::kRefused;
  result.reason = refusal.reason;
  result.field = json_field_path(refusal.field);
  result.message = refusal.message;
  // The rules report a printed number that fits several records as unknown.
  const auto ambiguous = std::ranges::find(result.advice.warnings, "ambiguous", &prepare::EventWarning::name);
  if (ambiguous != result.advice.warnings.end()) result.message = ambiguous->text;
  if (result.has_recorded)
    result.message = result.message.prefixed("the certificate is recorded, but its receipt was refused: ");
  if (result.reason == reason_name(Reason::EXISTS_ALREADY) && registers::has_assigned_id(event))
    result.message.add_remedy(
        std::string(context_.confidential ? "A row that is identical, apart from its price," : "An identical row") +
        " was imported before. If this row is a separate event, give it a new id in "
        "the column \"id\".");
}

Result<void> ResultCollector::report_corrections() {
  context_.ledger.invalidate_all();
  for (auto& entry : corrections_) {
    const registers::ImportLine& line = *entry.first;
    LineResult& result = entry.second;
    TRY_ASSIGN(const auto unfinished, context_.ledger.read_stored(result.party, [&](const StateReader& state) {
      return prepare::unfinished_correction(state, context_.now(), result.correction);
    }));
    if (unfinished) {
      result.advice.warnings.push_back({unfinished->why, unfinished->values, unfinished->cause.message.text()});
      result.outcome = LineOutcome::kNotInEffect;
    }
    report_line(line, std::move(result));
  }
  return {};
}

Result<void> ResultCollector::report_withdrawn_rows(const registers::SheetReading& reading) {
  const ImportOptions& options = context_.options;
  std::vector<const registers::SkippedRow*> rows;
  for (const registers::SkippedRow& row : reading.skipped)
    if (!row.entry.empty() && options.selects(row.line) && !context_.restated.contains(row.entry)) rows.push_back(&row);
  for (std::size_t index = 0; index < rows.size(); ++index) {
    const registers::SkippedRow& row = *rows[index];
    const std::string party = signer_of_skipped_row(context_, reading, row);
    context_.set_upcoming([&rows, index](const std::string&) {
      std::vector<std::string> numbers;
      for (std::size_t at = index; at < std::min(rows.size(), index + kUpcomingIdsMax); ++at)
        numbers.push_back(rows[at]->entry);
      return numbers;
    });
    auto found = context_.ledger.read_stored(party, [&](const StateReader& state) {
      return prepare::withdrawn_row_warning(state, {party, context_.now()}, {reading.map.event, row.why, row.entry});
    });
    context_.set_upcoming({});
    TRY_ASSIGN(const auto warning, std::move(found));
    if (!warning) continue;
    LineResult result{.line = row.line, .action = reading.map.event, .party = party, .subject = row.entry};
    context_.report.add_withdrawn(std::move(result), *warning,
                                  std::ranges::count(options.despite, prepare::kWithdrawn) > 0);
  }
  return {};
}

}  // namespace kimberlite::cli
