#include "cli/import/lines/result_collector.h"

#include <algorithm>
#include <functional>
#include <iterator>
#include <string>
#include <variant>

#include "cli/import/expectation.h"
#include "cli/import/genesis_line.h"
#include "cli/signing/records_concerned.h"
#include "node/prepare/on_ledger.h"
#include "node/prepare/rows/cancelled_rows.h"
#include "node/prepare/rows/corrected_lines.h"
#include "node/prepare/rows/recorded_lines.h"
#include "node/prepare/stock/allocator.h"
#include "node/registers/assigned_ids.h"
#include "proto/base/civil_time.h"
#include "proto/base/formats.h"
#include "proto/messages/event.h"
#include "proto/text/event_json.h"
#include "proto/text/message_json.h"

namespace kimberlite::cli {
namespace {

/// A collision would only report a row that the ledger has as refused.
std::size_t duplicate_key(const LineResult& result) {
  return std::hash<std::string>()(result.party + " " + result.action + " " + result.subject);
}

void describe_left_out(const LeftOut& end, LineResult& result) {
  result.outcome = end.outcome;
  if (end.outcome == LineOutcome::kRefused || end.outcome == LineOutcome::kHeld)
    result.reason = reason_name(end.cause.reason);
  result.field = json_field_path(end.cause.field);
  result.message = end.cause.message;
}

}  // namespace

LineResult ResultCollector::blank_result(const registers::ImportLine& line) const {
  return {.line = line.number,
          .action = line.action,
          .party = context_.options.party_of(line),
          .subject = line.event ? event_certificate_number(*line.event) : text_at(line.fields, "number"),
          .expected = expected_text(line)};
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
  if (is_known && context_.options.on_certificate_known) context_.options.on_certificate_known(line, result.party);
  context_.report.add(std::move(result));
}

void ResultCollector::add_accepted_event(const ActiveLine& active) {
  const registers::ImportLine& line = *active.line;
  const auto& [step, signer, plaintext, typed] = active.pending.front();
  ImportReport& report = context_.report;
  if (step == ImportStep::kRecord) ++report.recorded;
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
  const bool is_refused = verdict != nullptr && verdict->refusal;
  if (const auto* left_out = std::get_if<LeftOut>(&end)) {
    describe_left_out(*left_out, result);
  } else if (is_refused) {
    describe_refusal(*verdict->refusal, *line.event, result);
  } else {
    result.outcome = LineOutcome::kAccepted;
    if (verdict == nullptr && !result.resumed) mark_on_ledger(*line.event, result);
    // A file may enter a step again after undoing it, but each recorded certificate answers for one line only.
    if (verdict != nullptr || prepare::changes_recording(*line.event)) accepted_.push_back(duplicate_key(result));
  }
  if (is_refused && !expects_refusal(line)) {
    refused_.emplace_back(&line, std::move(result));
  } else if (!result.correction.empty()) {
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

void ResultCollector::mark_on_ledger(const v1::Event& event, LineResult& result) {
  result.outcome = LineOutcome::kAccepted;
  result.on_ledger = true;
  if (context_.confidential && context_.confidential->is_price_unknown(result.party, event))
    result.is_price_unchecked = true;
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

void ResultCollector::report_refused_lines(bool nodes_respond) {
  context_.ledger.invalidate_all();
  std::ranges::sort(accepted_);
  for (std::size_t index = 0; index < refused_.size(); ++index) {
    const registers::ImportLine& line = *refused_[index].first;
    LineResult& result = refused_[index].second;
    const auto upcoming = [this, index](std::size_t offset) {
      return index + offset < refused_.size() ? refused_[index + offset].first : nullptr;
    };
    context_.set_upcoming([upcoming](const std::string&) {
      std::vector<std::string> records;
      for (std::size_t offset = 0; offset < kUpcomingIdsMax && upcoming(offset) != nullptr; ++offset)
        std::ranges::move(records_concerned(*upcoming(offset)->event), std::back_inserter(records));
      return records;
    });
    // A line that repeats an accepted line of the same file is a mistake, so it stays refused.
    if (nodes_respond && !std::ranges::binary_search(accepted_, duplicate_key(result))) {
      if (context_.confidential) context_.confidential->open_ahead(upcoming, context_.options.default_actor);
      const auto compare = [&](const prepare::LedgerView& view) {
        return prepare::find_on_ledger(view.revealed, *line.event, result.party, *line.filled_fields);
      };
      const auto known =
          context_.ledger.read_view(result.party, context_.now(), prepare::needs_prices(*line.event), compare);
      nodes_respond = known.has_value();
      if (known && known->explains(result.reason)) result.message = known->explain(result.message);
      if (known && known->is_same()) mark_on_ledger(*line.event, result);
    }
    if (result.on_ledger) result.advice = {};
    report_line(line, std::move(result));
  }
}

Result<void> ResultCollector::report_cancelled_rows(const registers::SheetReading& reading) {
  std::vector<const registers::SkippedRow*> rows;
  for (const registers::SkippedRow& row : reading.skipped)
    if (is_certificate_number(row.number) && context_.options.selects(row.line)) rows.push_back(&row);
  for (std::size_t index = 0; index < rows.size(); ++index) {
    const std::string& number = rows[index]->number;
    const std::string party =
        context_.options.default_actor.empty() ? exporter_of(context_.genesis, number) : context_.options.default_actor;
    context_.set_upcoming([&rows, index](const std::string&) {
      std::vector<std::string> numbers;
      for (std::size_t at = index; at < std::min(rows.size(), index + kUpcomingIdsMax); ++at)
        numbers.push_back(rows[at]->number);
      return numbers;
    });
    auto found = context_.ledger.read_stored(party, [&](const StateReader& state) {
      return prepare::cancelled_row_warning(state, {party, context_.now()}, number);
    });
    context_.set_upcoming({});
    TRY_ASSIGN(const auto warning, std::move(found));
    if (warning)
      context_.report.advice.add({.line = rows[index]->line,
                                  .action = reading.map.event,
                                  .subject = number,
                                  .advice = {.warnings = {*warning}}});
  }
  return {};
}

}  // namespace kimberlite::cli
