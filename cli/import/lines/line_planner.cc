#include "cli/import/lines/line_planner.h"

#include <absl/strings/str_cat.h>

#include <utility>

#include "cli/home/token_key.h"
#include "cli/import/admission_keys.h"
#include "cli/import/expectation.h"
#include "kimberlite/v1/recording.pb.h"
#include "node/facts/verdicts/certificate_ids.h"
#include "node/ledger/rules_version/rules_version.h"
#include "node/prepare/reconcile/file_comparison.h"
#include "node/prepare/rows/acknowledged_rows.h"
#include "proto/messages/event.h"
#include "proto/text/event_json.h"
#include "proto/text/message_json.h"

namespace kimberlite::cli {
namespace {

using prepare::LedgerView;
using prepare::RowClass;
using prepare::RowPlan;

prepare::RowFacts facts_of(const ActiveLine& active) {
  const registers::ImportLine& line = *active.line;
  prepare::RowFacts facts{.follows = line.follows, .has_made_record = active.result.has_recorded};
  if (!line.stated.empty()) facts.stated.emplace().ParseFromString(line.stated);
  if (line.printed && line.printed->event)
    facts.printed = prepare::PrintedRow{*line.printed->event, line.has_declared_weight};
  else if (line.printed)
    facts.printed = prepare::PrintedRow{std::unexpected(line.printed->fault.value_or(Error()))};
  return facts;
}

prepare::ListedEvent listed_event(const ActiveLine& active) {
  return {active.result.party, *active.line->event, *active.line->filled_fields};
}

std::map<std::string, prepare::FileRows> rows_by_party(const ImportFile& file, const ImportOptions& options) {
  // A row without an event may not tell whose it is.
  prepare::FileRows unstated;
  for (const registers::ImportLine& line : file.lines)
    if (!line.event || line.fault) unstated.names.push_back(text_at(line.fields, "number"));
  for (std::size_t index = 0; file.reading && index < file.reading->skipped.size(); ++index)
    unstated.add_skipped(file.reading->skipped[index].why, file.reading->skipped[index].entry);
  std::map<std::string, prepare::FileRows> parties;
  for (std::size_t index = 0; index < file.lines.size(); ++index) {
    const registers::ImportLine& line = file.lines[index];
    if (!line.event || line.fault || line.follows) continue;
    // A test file lists many parties' events once. Only its write-offs could be on the ledger under another id.
    if (file.has_expectations && !line.action.ends_with("write_off")) continue;
    prepare::FileRows& own = parties.try_emplace(options.party_of(line), unstated).first->second;
    v1::CertificateRecordPrinted printed;
    if (line.printed && line.printed->event) line.printed->event->other().UnpackTo(&printed);
    own.rows.push_back({index, line.event.get(), printed.importer_trader()});
  }
  return parties;
}

LeftOut left_out_by(RowPlan plan, LineResult& result) {
  if (plan.why == prepare::kPossibleEdit) {
    result.advice.stops.push_back(prepare::kPossibleEdit);
    plan.cause.message.add_remedy(
        absl::StrCat("If they are different goods, add --despite possible_edit, with --lines ", result.line, "..",
                     result.line, " for only this row."));
    return {LineOutcome::kStopped, plan.cause};
  }
  if (plan.step != RowPlan::Step::kHold) return {LineOutcome::kRefused, plan.cause};
  plan.cause.message.add_remedy("To send the row anyway, add --despite held.");
  return {LineOutcome::kHeld, plan.cause};
}

}  // namespace

LinePlanner::LinePlanner(ImportContext& context, const ImportFile& file)
    : context_(context),
      file_(file),
      rows_(context.options.lookups, context.options.late_cause),
      reviewer_(context, file) {
  for (const registers::ImportLine& line : file.lines)
    if (line.event) rows_.announce(*line.event);
}

Result<void> LinePlanner::compare_file() {
  for (const auto& [party, rows] : rows_by_party(file_, context_.options)) {
    if (party.empty()) continue;
    const auto compare = [&](const LedgerView& view) {
      return prepare::compare_file(view, context_.options.lookups, party, rows);
    };
    TRY_ASSIGN(auto comparison, context_.ledger.read_view(party, context_.now(), false, compare));
    matches_.merge(comparison.matches);
    context_.restated.merge(comparison.restated);
    context_.report.comparison.add_missing(comparison.missing);
  }
  return {};
}

const Verdict* LinePlanner::earlier_verdict(const registers::ImportLine& line) const {
  const auto* known = context_.journal.find(line.number, own_step(line));
  return known != nullptr && known->verdict ? &*known->verdict : nullptr;
}

Result<std::optional<LineStep>> LinePlanner::begin(ActiveLine& active) {
  const registers::ImportLine& line = *active.line;
  const std::string& party = active.result.party;
  rows_.bind_number(party, *line.event);
  // Two importers can record the same row, and a test network has one home folder for all parties.
  if (line.printed) context_.journal.evict_if_signed_by_other(line.number, party);
  auto signer =
      context_.signers.key_for(*line.event, {.party = party, .ledger_time = context_.now(), .is_of_batch = true});
  TRY(check_no_pin_rejected());
  // An unexpected refusal is retried, because its cause may have been fixed.
  if (const Verdict* earlier = earlier_verdict(line); earlier != nullptr && (!signer || expects_refusal(line))) {
    active.result.resumed = true;
    return *earlier;
  }
  if (signer) {
    active.signer = *std::move(signer);
    return std::nullopt;
  }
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
  if (line.printed) {
    TRY_ASSIGN(result.subject, context_.read(active, [&](const LedgerView& view) {
      return facts::spelling_to_record(view.stored, result.subject);
    }));
  } else if (expects_refusal(line)) {
    // Such a file tests the nodes, so they must give the verdict.
    const Submission own{own_step(line), active.signer, *line.event, line.filled_fields.get()};
    TRY_ASSIGN(const auto refused, reviewer_.complete_if_refused(active, own));
    if (refused) return Submissions{*refused};
  }
  TRY_ASSIGN(const auto despite, decided_findings(active));
  TRY_ASSIGN(RowPlan plan, plan_for(active, despite));
  if (auto end = end_by_plan(active, plan)) return *std::move(end);
  Submission first{own_step(line), active.signer, std::move(plan.event), line.filled_fields.get()};
  if (plan.step == Step::kAttest) {
    result.action = event_name(first.event);
    first.step = ImportStep::kAttestation;
    first.typed = &kNothingTyped;
  } else if (plan.step == Step::kRecord) {
    first.step = ImportStep::kRecord;
    first.typed = line.printed->filled_fields.get();
  }
  // A sheet is imported again and again, and nodes count refusals as signs of fraud.
  const bool is_of_sheet = file_.reading && file_.reading->kind != registers::SheetKind::kEvents;
  TRY_ASSIGN(LineStep step, reviewer_.review(active, std::move(first), despite, is_of_sheet || plan.may_repeat));
  const Verdict* refused = std::get_if<Verdict>(&step);
  return refused != nullptr ? end_with(active, *refused) : step;
}

Result<LineStep> LinePlanner::after(ActiveLine& active, Verdict verdict) {
  TRY(reviewer_.note_verdict(active, verdict));
  const bool has_recorded = active.pending.front().step == ImportStep::kRecord && !verdict.refusal;
  active.pending.erase(active.pending.begin());
  if (!active.pending.empty()) return std::move(active.pending);
  // A colleague may have entered the row since its record was read.
  if (verdict.refusal && !expects_refusal(*active.line)) context_.ledger.invalidate_records_of(*active.line->event);
  if (!has_recorded) return end_with(active, verdict);
  active.result.has_recorded = true;
  return next(active);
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
  const registers::ImportLine& line = *active.line;
  prepare::RowFacts facts = facts_of(active);
  facts.is_of_register = file_.reading && file_.reading->kind == registers::SheetKind::kRegister;
  if (auto match = matches_.extract(active.index)) facts.match = std::move(match.mapped());
  const Verdict* earlier = earlier_verdict(line);
  const bool was_accepted = earlier != nullptr && !earlier->refusal;
  TRY_ASSIGN(RowPlan plan, context_.read(active, [&](const LedgerView& view) {
    facts.was_entered =
        was_accepted && !prepare::is_reconciled(*line.event, ledger::newest_rules(view.stored).number());
    return rows_.plan(view, listed_event(active), facts, despite);
  }));
  active.result.resumed = was_accepted && plan.row_class == RowClass::kUnchanged;
  if (!facts.has_made_record && !expects_refusal(line)) context_.report.history.add(line, active.result.party, plan);
  // The office stores the row's consignee under this number, and the printed one may fit several records.
  if (plan.history == RowPlan::History::kMatching && line.event->has_certificate_issue())
    line.event->mutable_certificate_issue()->set_number(text_at(plan.values, "id"));
  return plan;
}

std::optional<LineStep> LinePlanner::end_by_plan(ActiveLine& active, const RowPlan& plan) {
  LineResult& result = active.result;
  if (plan.why == prepare::kFollows) return Dropped();
  result.row_class = plan.row_class;
  result.is_late = plan.is_late;
  for (const std::string& column : plan.comparison.uncompared)
    if (context_.confidential && column == "usd")
      result.is_price_unchecked = plan.history != RowPlan::History::kMatching;  // HistoryReport has those.
    else
      ++context_.report.advice.uncompared[column];
  if (plan.is_left_out()) return left_out_by(plan, result);
  if (plan.row_class == RowClass::kNew) return std::nullopt;
  // Older rules refuse a second acknowledgement, and a test file has the same result under all versions.
  if (expects_refusal(*active.line) && active.line->event->has_receipt_acknowledge())
    return left_out_by(prepare::second_acknowledgement(), result);
  result.advice = {};
  if (plan.warning) result.advice.warnings.push_back(*plan.warning);
  result.correction = plan.correction;
  return AlreadyEntered();
}

Result<LineStep> LinePlanner::end_with(ActiveLine& active, const Verdict& verdict) {
  if (!verdict.refusal) {
    TRY_ASSIGN(active.result.correction, context_.read(active, [&](const LedgerView& view) {
      return rows_.note_accepted(view, listed_event(active));
    }));
  }
  if (!verdict.refusal || expects_refusal(*active.line)) return verdict;
  TRY_ASSIGN(const auto known, context_.read(active, [&](const LedgerView& view) {
    return rows_.explain_refusal(view, listed_event(active), error_of(*verdict.refusal));
  }));
  return known ? end_by_plan(active, *known).value() : verdict;
}

}  // namespace kimberlite::cli
