// The steps of Importer that compare a row with the ledger and the journal, record its printed certificate, and add its
// events to the review.
#include <algorithm>
#include <cstddef>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "cli/home/signer_choice.h"
#include "cli/import/event_identity.h"
#include "cli/import/importer.h"
#include "kimberlite/v1/envelope.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "node/facts/verdicts/certificate_ids.h"
#include "node/prepare/rows/cancelled_rows.h"
#include "node/prepare/rows/paper_history.h"
#include "node/prepare/rows/row_plan.h"
#include "node/registers/assigned_ids.h"
#include "proto/base/civil_time.h"
#include "proto/base/formats.h"
#include "proto/messages/event.h"
#include "proto/text/event_json.h"
#include "proto/text/message_json.h"

namespace kimberlite::cli {
namespace {

prepare::RowFacts facts_of(const registers::ImportLine& line) {
  prepare::RowFacts facts;
  if (!line.stated.empty()) facts.stated.emplace().ParseFromString(line.stated);
  if (line.printed && line.printed->event)
    facts.printed = prepare::PrintedRow{*line.printed->event, line.has_declared_weight};
  else if (line.printed)
    facts.printed = prepare::PrintedRow{std::unexpected(line.printed->fault.value_or(Error()))};
  return facts;
}

v1::Event issue_without_value(const v1::Event& event) {
  v1::Event bare = registers::without_prices(event);
  bare.mutable_certificate_issue()->clear_encrypted_value();
  return bare;
}

}  // namespace

void Importer::forget_other_reading(const registers::ImportLine& line) {
  const auto* known = line.event->has_certificate_issue() ? journal_.find(line.number, ImportStep::kEvent) : nullptr;
  const auto envelope = known == nullptr ? std::nullopt : known->payload();
  if (!envelope) return;
  const v1::Event& sent = envelope->events(0);
  const bool is_same = confidential_ ? matches_line(issue_without_value(sent), issue_without_value(*line.event))
                                     : matches_line(sent, *line.event);
  if (!is_same) journal_.evict(line.number);
}

Result<bool> Importer::compare_with_history(ActiveLine& active) {
  const registers::ImportLine& line = *active.line;
  const std::string& party = active.result.party;
  if (line.expect == "refused") return false;
  TRY_ASSIGN(active.has_paper_history, completion_.read_stored(party, [&](const StateReader& state) {
    return prepare::end_of_paper_history(state, party, *line.event).has_value();
  }));
  if (!active.has_paper_history) return false;
  TRY_ASSIGN(const auto plan, completion_.read_state(party, [&](const StateReader& state) {
    prepare::RowPlan planned = prepare::plan_row(state, ledger_now(), party, *line.event, facts_of(line));
    undrawn_.mark(state, party, *line.event, planned);
    return planned;
  }));
  report_.history.add(line, party, plan);
  using History = prepare::RowPlan::History;
  return plan.step != prepare::RowPlan::Step::kSend &&
         (plan.history == History::kMatching || plan.history == History::kDiffering);
}

Result<void> Importer::start_attestation(ActiveLine active, const v1::Event& attestation) {
  active.current.step = ImportStep::kAttestation;
  active.current.event = attestation;
  active.result.action = event_name(attestation);
  // An amendment since the earlier run has dropped its attestation.
  const auto* known = journal_.find(active.line->number, ImportStep::kAttestation);
  const auto sent = known == nullptr ? std::nullopt : known->payload();
  if (sent && sent->events(0).SerializeAsString() != attestation.SerializeAsString())
    journal_.evict(active.line->number);
  TRY(add_advice(active, attestation));
  return sign(std::move(active));
}

Result<prepare::RowPlan> Importer::plan_for(ActiveLine& active) {
  const registers::ImportLine& line = *active.line;
  LineResult& result = active.result;
  // A line with an expected result tests the rules, so only they judge its event.
  const bool compares_event =
      line.expect.empty() && (prepare::states_unchecked_detail(*line.event) || prepare::lacks_sources(*line.event));
  if (!line.printed && line.stated.empty() && !compares_event && !active.has_paper_history) return prepare::RowPlan();
  prepare::RowFacts facts = facts_of(line);
  facts.has_made_record = result.has_recorded;
  TRY_ASSIGN(auto plan, completion_.read_state(result.party, [&](const StateReader& state) {
    return prepare::plan_row(state, ledger_now(), result.party, *line.event, facts);
  }));
  for (const std::string& column : plan.comparison.uncompared)
    if (confidential_ && column == "usd")
      result.is_price_unchecked = plan.history != prepare::RowPlan::History::kMatching;  // HistoryReport has those.
    else
      ++report_.advice.uncompared[column];
  return plan;
}

void Importer::leave_out(ActiveLine& active, const prepare::RowPlan& plan) {
  LineResult& result = active.result;
  result.outcome = plan.step == prepare::RowPlan::Step::kHold ? LineOutcome::kHeld : LineOutcome::kRefused;
  result.reason = reason_name(plan.cause.reason);
  result.field = json_field_path(plan.cause.field);
  result.message = plan.cause.message;
  release_line(active);
  report_line(*active.line, std::move(result));
}

Result<void> Importer::resume_line(ActiveLine& active, const Verdict& verdict) {
  // The journal has only the signed events, so the ledger must confirm the row's other columns.
  if (!verdict.refusal && !active.line->stated.empty()) {
    TRY_ASSIGN(const auto plan, plan_for(active));
    if (!plan.comparison.differences.empty()) {
      leave_out(active, plan);
      return {};
    }
  }
  active.result.resumed = true;
  if (!verdict.refusal) {
    TRY_ASSIGN(const bool is_skipped, skip_if_corrected(active));
    if (is_skipped) return {};
    TRY(claim_accepted(active));
  }
  finish_line(active, verdict);
  return {};
}

Result<void> Importer::start_row(ActiveLine active) {
  using Step = prepare::RowPlan::Step;
  LineResult& result = active.result;
  if (active.line->printed) {
    TRY_ASSIGN(result.subject, completion_.read_stored(result.party, [&](const StateReader& state) {
      return facts::spelling_to_record(state, result.subject);
    }));
  }
  TRY_ASSIGN(const auto plan, plan_for(active));
  if (plan.step == Step::kHold || plan.step == Step::kReject) {
    leave_out(active, plan);
    return {};
  }
  // The office stores the row's consignee under this number, and the printed one may fit several records.
  if (plan.history == prepare::RowPlan::History::kMatching && active.line->event->has_certificate_issue())
    active.line->event->mutable_certificate_issue()->set_number(text_at(plan.values, "id"));
  if (plan.step == Step::kAttest) return start_attestation(std::move(active), plan.attestation);
  if (plan.step == Step::kSkip) {
    result.on_ledger = true;
    finish_line(active, Verdict());
    return {};
  }
  TRY_ASSIGN(const bool is_skipped, plan.step == Step::kSend ? skip_if_corrected(active) : Result<bool>(false));
  if (is_skipped) return {};
  TRY_ASSIGN(result.on_ledger, claim_recording(active));
  if (result.on_ledger) {
    if (confidential_ && confidential_->is_price_unknown(result.party, *active.line->event))
      result.is_price_unchecked = true;
    finish_line(active, Verdict());
    return {};
  }
  if (plan.step == Step::kSend || result.has_recorded) return start_event(std::move(active));
  const registers::PrintedLine& printed = *active.line->printed;
  active.current.step = ImportStep::kRecord;
  TRY_ASSIGN(active.current.event,
             completion_.complete(active.current.signer, ledger_now(), *printed.event, *printed.filled_fields));
  TRY(add_advice(active, active.current.event));
  return sign_unless_stopped(std::move(active));
}

Result<void> Importer::report_cancelled_rows(const registers::SheetReading& reading) {
  std::vector<const registers::SkippedRow*> rows;
  for (const registers::SkippedRow& row : reading.skipped)
    if (is_certificate_number(row.number) && row.line >= options_.first_line && row.line <= options_.last_line)
      rows.push_back(&row);
  for (std::size_t index = 0; index < rows.size(); ++index) {
    const std::string& number = rows[index]->number;
    const std::string party = options_.default_actor.empty() ? exporter_of(genesis_, number) : options_.default_actor;
    set_upcoming([&rows, index](const std::string&) {
      std::vector<std::string> numbers;
      for (std::size_t at = index; at < std::min(rows.size(), index + kUpcomingIdsMax); ++at)
        numbers.push_back(rows[at]->number);
      return numbers;
    });
    auto found = completion_.read_state(party, [&](const StateReader& state) {
      return prepare::cancelled_row_warning(state, {party, ledger_now()}, number);
    });
    set_upcoming({});
    TRY_ASSIGN(const auto warning, std::move(found));
    if (warning)
      report_.advice.add({.line = rows[index]->line,
                          .action = reading.map.event,
                          .subject = number,
                          .advice = {.warnings = {*warning}}});
  }
  return {};
}

void Importer::add_to_review(const ActiveLine& active) {
  const registers::ImportLine& line = *active.line;
  const auto& [step, signer, plaintext] = active.current;
  const auto envelope = report_.review.has_room_for(line.number)
                            ? ImportJournal::Entry{active.reviewed_envelope, {}}.payload()
                            : std::nullopt;
  if (!envelope) return report_.review.omit(line.number);
  const registers::ImportLine printed = line.printed ? line.printed->as_line() : registers::ImportLine();
  const registers::ImportLine* source = step == ImportStep::kRecord ? &printed : &line;
  const bool is_added = step == ImportStep::kAcknowledgement || step == ImportStep::kAttestation;
  ReviewedEvent event = review_signed(envelope->events(0), plaintext, is_added ? nullptr : source,
                                      signer.party + (signer.holder.empty() ? "" : "/" + signer.holder));
  event.today = format_date(day_of(ledger_now()));
  report_.review.add(line.number, std::move(event));
}

}  // namespace kimberlite::cli
