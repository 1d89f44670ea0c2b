#include "cli/import/lines/line_planner.h"

#include <utility>

#include "cli/home/token_key.h"
#include "cli/import/admission_keys.h"
#include "cli/import/event_identity.h"
#include "cli/import/expectation.h"
#include "node/facts/verdicts/certificate_ids.h"
#include "node/prepare/rows/acknowledged_rows.h"
#include "node/prepare/rows/paper_history.h"
#include "node/registers/assigned_ids.h"
#include "proto/messages/event.h"
#include "proto/text/message_json.h"

namespace kimberlite::cli {
namespace {

using prepare::LedgerView;
using prepare::RowPlan;

prepare::RowFacts facts_of(const ActiveLine& active) {
  const registers::ImportLine& line = *active.line;
  prepare::RowFacts facts{.has_made_record = active.result.has_recorded};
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

prepare::ListedEvent listed_event(const ActiveLine& active) {
  return {active.result.party, *active.line->event, *active.line->filled_fields};
}

LeftOut left_out_by(RowPlan plan) {
  if (plan.step != RowPlan::Step::kHold) return {LineOutcome::kRefused, plan.cause};
  plan.cause.message.add_remedy("To send the row anyway, add --despite held.");
  return {LineOutcome::kHeld, plan.cause};
}

}  // namespace

LinePlanner::LinePlanner(ImportContext& context, const ImportFile& file)
    : context_(context), rows_(context.options.lookups), reviewer_(context, file) {
  for (const registers::ImportLine& line : file.lines)
    if (line.event) rows_.announce(*line.event);
}

Result<std::optional<LineStep>> LinePlanner::begin(ActiveLine& active) {
  const registers::ImportLine& line = *active.line;
  const std::string& party = active.result.party;
  rows_.bind_number(party, *line.event);
  // Two importers can record the same row, and a test network has one home folder for all parties.
  if (line.printed) context_.journal.evict_if_signed_by_other(line.number, party);
  if (line.event->has_certificate_issue()) forget_other_reading(line);
  TRY_ASSIGN(const bool is_recorded, expects_refusal(line) ? Result<bool>(false) : compare_with_history(active));
  const auto* known = context_.journal.find(line.number, ImportStep::kEvent);
  const Verdict* earlier = !is_recorded && known != nullptr && known->verdict ? &*known->verdict : nullptr;
  // An unexpected refusal is retried, because its cause may have been fixed.
  if (earlier != nullptr && (!earlier->refusal || expects_refusal(line))) return resume(active, *earlier);
  auto signer =
      context_.signers.key_for(*line.event, {.party = party, .ledger_time = context_.now(), .is_of_batch = true});
  TRY(check_no_pin_rejected());
  if (signer) {
    active.signer = *std::move(signer);
    return std::nullopt;
  }
  if (earlier != nullptr) return resume(active, *earlier);
  const Error& why = signer.error();
  if (why.reason == Reason::UNAVAILABLE || why.reason == Reason::OVERLOADED) return std::unexpected(why);
  // Only the certificate names the trader who acknowledges it.
  return LeftOut{why.reason == Reason::UNKNOWN_CERTIFICATE ? LineOutcome::kRefused : LineOutcome::kNoKey, why};
}

Result<LineStep> LinePlanner::next(ActiveLine& active) {
  using Step = RowPlan::Step;
  const registers::ImportLine& line = *active.line;
  LineResult& result = active.result;
  if (line.has_generated_keys) {
    TRY_ASSIGN(const auto version, context_.ledger.rules_version(result.party));
    TRY(drop_unneeded_proofs(*line.event, version, context_.backend, result.party));
  }
  Submission own{ImportStep::kEvent, active.signer, *line.event, line.filled_fields.get()};
  if (line.printed) {
    TRY_ASSIGN(result.subject, context_.read(active, [&](const LedgerView& view) {
      return facts::spelling_to_record(view.stored, result.subject);
    }));
  } else if (expects_refusal(line)) {
    // Such a file tests the nodes, so they must give the verdict.
    TRY_ASSIGN(const auto refused, reviewer_.complete_if_refused(active, own));
    if (refused) return Submissions{*refused};
  }
  TRY_ASSIGN(const auto despite, decided_findings(active));
  TRY_ASSIGN(const RowPlan plan, plan_for(active, despite));
  if (plan.step == Step::kHold || plan.step == Step::kReject) return left_out_by(plan);
  // The office stores the row's consignee under this number, and the printed one may fit several records.
  if (plan.history == RowPlan::History::kMatching && line.event->has_certificate_issue())
    line.event->mutable_certificate_issue()->set_number(text_at(plan.values, "id"));
  if (plan.step == Step::kSkip) {
    result.on_ledger = true;
    return Verdict();
  }
  if (plan.step == Step::kAttest) {
    result.action = event_name(plan.attestation);
    return reviewer_.review(active, {ImportStep::kAttestation, active.signer, plan.attestation}, despite);
  }
  if (plan.step == Step::kRecord && !result.has_recorded)
    return reviewer_.review(
        active, {ImportStep::kRecord, active.signer, *line.printed->event, line.printed->filled_fields.get()}, despite);
  TRY_ASSIGN(auto end, look_up(active));
  if (end) return *std::move(end);
  return reviewer_.review(active, std::move(own), despite);
}

Result<LineStep> LinePlanner::after(ActiveLine& active, Verdict verdict) {
  TRY(reviewer_.note_verdict(active, verdict));
  const bool has_recorded = active.pending.front().step == ImportStep::kRecord && !verdict.refusal;
  active.pending.erase(active.pending.begin());
  if (!active.pending.empty()) return std::move(active.pending);
  if (!has_recorded) return end_with(active, verdict);
  active.result.has_recorded = true;
  return next(active);
}

void LinePlanner::forget_other_reading(const registers::ImportLine& line) {
  const auto envelope = context_.journal.payload(line.number, ImportStep::kEvent);
  if (!envelope) return;
  const v1::Event& sent = envelope->events(0);
  const bool is_same = context_.confidential ? matches_line(issue_without_value(sent), issue_without_value(*line.event))
                                             : matches_line(sent, *line.event);
  if (!is_same) context_.journal.evict(line.number);
}

Result<bool> LinePlanner::compare_with_history(const ActiveLine& active) {
  return context_.read(active, [&](const LedgerView& view) {
    if (!prepare::end_of_paper_history(view.stored, active.result.party, *active.line->event)) return false;
    const RowPlan plan = rows_.plan(view, listed_event(active), facts_of(active));
    context_.report.history.add(*active.line, active.result.party, plan);
    return plan.step != RowPlan::Step::kSend &&
           (plan.history == RowPlan::History::kMatching || plan.history == RowPlan::History::kDiffering);
  });
}

Result<LineStep> LinePlanner::resume(ActiveLine& active, const Verdict& verdict) {
  // The journal has only the signed events, so the ledger must confirm the row's other columns.
  if (!verdict.refusal && !active.line->stated.empty()) {
    TRY_ASSIGN(const RowPlan plan, plan_for(active, {}));
    if (!plan.comparison.differences.empty()) return left_out_by(plan);
  }
  active.result.resumed = true;
  if (verdict.refusal) return verdict;
  TRY_ASSIGN(auto end, look_up(active));
  if (end) return *std::move(end);
  return end_with(active, verdict);
}

Result<std::vector<std::string>> LinePlanner::decided_findings(const ActiveLine& active) {
  std::vector<std::string> despite = context_.options.despite;
  TRY_ASSIGN(const auto steps, context_.read(active, [&](const LedgerView& view) {
    return prepare::steps_behind_hold(view, active.result.party, *active.line->event);
  }));
  if (steps.size() != 1 || steps.front().event() != "receipt.acknowledge") return despite;
  if (!added_acknowledgements_) {
    TRY_ASSIGN(auto ids, context_.journal.added_acknowledgements(context_.genesis.chain_id));
    added_acknowledgements_ = std::move(ids);
  }
  if (added_acknowledgements_->contains(steps.front().envelope_id())) despite.emplace_back("held");
  return despite;
}

Result<RowPlan> LinePlanner::plan_for(ActiveLine& active, const std::vector<std::string>& despite) {
  TRY_ASSIGN(RowPlan plan, context_.read(active, [&](const LedgerView& view) {
    return rows_.plan(view, listed_event(active), facts_of(active), despite);
  }));
  for (const std::string& column : plan.comparison.uncompared)
    if (context_.confidential && column == "usd")
      active.result.is_price_unchecked = plan.history != RowPlan::History::kMatching;  // HistoryReport has those.
    else
      ++context_.report.advice.uncompared[column];
  return plan;
}

Result<std::optional<LineStep>> LinePlanner::look_up(ActiveLine& active) {
  LineResult& result = active.result;
  TRY_ASSIGN(const prepare::LineMatch match, context_.read(active, [&](const LedgerView& view) {
    return result.resumed ? rows_.look_up_accepted(view, listed_event(active))
                          : rows_.look_up(view, listed_event(active));
  }));
  if (match.warning) result.advice.warnings.push_back(*match.warning);
  if (match.rejection) return left_out_by(*match.rejection);
  if (!match.is_on_ledger) return std::nullopt;
  // Older rules refuse a second acknowledgement, and a test file has the same result under all versions.
  if (expects_refusal(*active.line) && active.line->event->has_receipt_acknowledge())
    return left_out_by(prepare::second_acknowledgement());
  result.correction = match.correction;
  return AlreadyEntered();
}

Result<LineStep> LinePlanner::end_with(ActiveLine& active, const Verdict& verdict) {
  if (verdict.refusal) return verdict;
  TRY_ASSIGN(active.result.correction, context_.read(active, [&](const LedgerView& view) {
    return rows_.note_accepted(view, listed_event(active));
  }));
  return verdict;
}

}  // namespace kimberlite::cli
