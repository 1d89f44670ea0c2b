#include "cli/import/lines/line_reviewer.h"

#include <absl/strings/str_cat.h>
#include <absl/strings/str_join.h>
#include <absl/strings/strip.h>
#include <algorithm>
#include <utility>
#include <vector>

#include "cli/home/signing.h"
#include "cli/home/token_key.h"
#include "cli/import/expectation.h"
#include "node/facts/parameters.h"
#include "node/facts/phase.h"
#include "node/ledger/state_key.h"
#include "node/prepare/seals.h"
#include "node/prepare/warnings/warnings.h"
#include "proto/base/civil_time.h"
#include "proto/text/event_json.h"

namespace kimberlite::cli {
namespace {

LeftOut stopped_line(const LineResult& result) {
  const prepare::Advice& advice = result.advice;
  std::vector<std::string> causes;
  if (result.has_recorded) causes.emplace_back("The certificate is recorded, but its receipt is not confirmed");
  for (const std::string& text : prepare::describe_stops(advice))
    causes.push_back(absl::StrCat("STOP: ", absl::StripSuffix(text, ".")));
  const std::vector<std::string> codes(advice.stops.begin(), advice.stops.end());
  std::string remedy = "To send the row anyway, add --despite " + absl::StrJoin(codes, ",");
  // The answer depends on each row's date, so it must not cover the whole file.
  if (std::ranges::count(advice.stops, prepare::kOpeningLot) > 0)
    absl::StrAppend(&remedy, " --lines ", result.line, "..", result.line);
  return {LineOutcome::kStopped, {Reason::WRONG_STATE, "", absl::StrJoin(causes, ". "), remedy + "."}};
}

std::optional<prepare::EventWarning> name_warning(const ImportOptions& options, std::uint64_t line,
                                                  const v1::Event& event) {
  const auto found = options.name_warnings.find(line);
  if (found == options.name_warnings.end() || !event.has_certificate_issue()) return std::nullopt;
  return found->second;
}

}  // namespace

LineReviewer::LineReviewer(ImportContext& context, const ImportFile& file)
    : context_(context), preparer_(context.options.lookups, file.lines.size()) {
  std::map<std::string, std::vector<const v1::Event*>> events;
  for (const registers::ImportLine& line : file.lines)
    if (const v1::Event* event = line.printed ? line.printed->event.get() : line.event.get())
      events[context.options.party_of(line)].push_back(event);
  for (const auto& [party, own] : events) preparer_.announce(party, own);
}

Result<LineStep> LineReviewer::review(ActiveLine& active, Submission stated, std::span<const std::string> despite,
                                      bool needs_dry_run) {
  TRY_ASSIGN(prepare::Review reviewed, prepare_event(active, stated, despite));
  if (reviewed.repeated) {
    active.result.correction = reviewed.repeated->id();
    active.result.row_class = prepare::RowClass::kUnchanged;
    return AlreadyEntered();
  }
  prepare::Advice& advice = active.result.advice;
  // The row's record may have had warnings.
  reviewed.advice.warnings.insert(reviewed.advice.warnings.begin(), advice.warnings.begin(), advice.warnings.end());
  advice = std::move(reviewed.advice);
  if (reviewed.allocation && reviewed.allocation->refusal) {
    TRY(context_.backend.check_records_current());
    TRY_ASSIGN(Error shortage, explain(active, stated.event, *reviewed.allocation->refusal));
    return LeftOut{LineOutcome::kRefused, std::move(shortage)};
  }
  TRY_ASSIGN(Submissions events, with_acknowledgement(*active.line, std::move(stated)));
  for (const prepare::EventWarning& warning : advice.warnings) {
    const bool is_open = advice.stops.empty() && std::ranges::count(advice.questions, warning.name) > 0;
    if (is_open && context_.options.ask && !context_.options.ask(active.result, warning))
      advice.stops.push_back(warning.name);
  }
  const bool may_send = advice.stops.empty() && !reviewed.refusal;
  if (may_send && !needs_dry_run) return events;
  // A refusal by the rules comes first, because it may only mean that the ledger has the row.
  TRY_ASSIGN(const auto predicted, predict_refusal(events));
  if (predicted) {
    const Submission& own = events.back();
    const Error refusal{predicted->reason, json_field_path(predicted->field), predicted->message};
    TRY_ASSIGN(const Error explained, explain(active, own.encrypted ? own.encrypted->event : own.event, refusal));
    return context_.local_refusal(explained);
  }
  if (may_send) return events;
  return reviewed.refusal ? LeftOut{LineOutcome::kRefused, *reviewed.refusal} : stopped_line(active.result);
}

Result<std::optional<Submission>> LineReviewer::complete_if_refused(const ActiveLine& active, Submission stated) {
  TRY_ASSIGN(const prepare::Review reviewed, prepare_event(active, stated, {}));
  if (reviewed.allocation && reviewed.allocation->refusal) return std::nullopt;
  TRY_ASSIGN(const bool needs_trader, needs_acknowledgement(stated));
  if (needs_trader) waive_acknowledgement(*active.line, *stated.event.mutable_receipt_confirm());
  Submissions events{stated};
  TRY_ASSIGN(const auto refusal, predict_refusal(events));
  return refusal ? std::optional(std::move(stated)) : std::nullopt;
}

Result<prepare::Review> LineReviewer::prepare_event(const ActiveLine& active, Submission& stated,
                                                    std::span<const std::string> despite) {
  const registers::ImportLine& line = *active.line;
  const Signer& signer = stated.signer;
  const bool is_office = context_.options.audience_of && !is_signed_by_consignee(stated.event);
  if (is_office && !audiences_.contains(signer.party)) audiences_[signer.party] = context_.options.audience_of(signer);
  context_.ledger.set_audience(is_office ? audiences_.at(signer.party) : facts::Audience());
  if (prepare::asks_for_allocation(stated.event)) {
    // A colleague may have drawn from the same lots.
    context_.ledger.invalidate(ledger::key_of<v1::CertificateRecord>());
    context_.ledger.invalidate(ledger::key_of<v1::LotRecord>());
    preparer_.allocator().note_changes(context_.backend.take_predicted_changes());
  }
  const prepare::Intention intention{
      .way = prepare::Way::kBatch,
      .event = stated.event,
      .typed = *stated.typed,
      .office = {.holder = signer.holder,
                 .day = local_civil_day(),
                 .recorded_day = stated.step == ImportStep::kEvent ? line.time.transform(day_of) : std::nullopt,
                 .party = signer.party,
                 .happens_today = !line.time},
      .public_key = std::string(signer.key->public_key().view()),
      .keeps_consignee_name = line.foreign_party && !line.foreign_party->name.empty(),
      .shares_reason = line.printed != nullptr,
      .despite = despite,
      .name_warning = name_warning(context_.options, line.number, stated.event)};
  const auto use = [&](const prepare::LedgerView& view) { return preparer_.review(view, intention); };
  TRY_ASSIGN(prepare::Review reviewed, context_.read(active, use, prepare::needs_prices(stated.event)));
  // Without the tables, later rows would take the lots of this one.
  if (reviewed.refusal && reviewed.refusal->reason == Reason::UNAVAILABLE) return std::unexpected(*reviewed.refusal);
  if (context_.options.on_filled_digest && !prepare::is_routine_event(stated.event) && !reviewed.filled.empty())
    context_.options.on_filled_digest(line.number, reviewed.event, [&](const std::string& key) {
      return context_.backend.record(key, signer.party);
    });
  context_.report.notices.insert(reviewed.notices.begin(), reviewed.notices.end());
  stated.event = std::move(reviewed.event);
  return reviewed;
}

Result<bool> LineReviewer::needs_acknowledgement(const Submission& own) {
  if (!own.event.has_receipt_confirm() || !own.event.receipt_confirm().cause().empty()) return false;
  return context_.ledger.read_stored(own.signer.party, [&](const StateReader& state) {
    return facts::receipt_policy_in_force(state, own.signer.party, context_.now()) ==
           v1::RECEIPT_POLICY_IMPORTER_THEN_AUTHORITY;
  });
}

Result<Submissions> LineReviewer::with_acknowledgement(const registers::ImportLine& line, Submission own) {
  TRY_ASSIGN(const bool needs_trader, needs_acknowledgement(own));
  Submissions events;
  events.push_back(std::move(own));
  if (!needs_trader) return events;
  const std::string& party = events.back().signer.party;
  const v1::ReceiptConfirm& confirm = events.back().event.receipt_confirm();
  const auto certificate = context_.ledger.certificate(party, confirm.number());
  if (!certificate && certificate.error().reason != Reason::UNKNOWN_CERTIFICATE)
    return std::unexpected(certificate.error());
  if (!certificate || certificate->has_acknowledgement() || !facts::is_in_phase(*certificate, {facts::kUnderWay}))
    return events;
  const auto trader = context_.wallet.trader(party, certificate->importer_trader());
  TRY(check_no_pin_rejected());
  // Without the trader's key, let the ledger refuse with ACKNOWLEDGEMENT_MISSING, whose message names the trader.
  if (!trader) return events;
  v1::Event acknowledgement;
  auto& receipt = *acknowledgement.mutable_receipt_acknowledge();
  receipt.set_number(confirm.number());
  receipt.set_weight_centicarats(confirm.weight_centicarats());
  if (!context_.confidential) receipt.set_value_cents(confirm.value_cents());
  receipt.set_parcels(confirm.parcels());
  receipt.set_seals_intact(plays_trader(line));
  TRY_ASSIGN(const auto version, context_.ledger.rules_version(party));
  prepare::mark_omitted_seals(acknowledgement, {}, version);
  events.insert(events.begin(), {ImportStep::kAcknowledgement, *trader, std::move(acknowledgement)});
  return events;
}

Result<std::optional<Error>> LineReviewer::predict_refusal(Submissions& events) {
  if (context_.is_replay()) context_.ledger.invalidate(ledger::key_of<v1::ClockRecord>());
  RemoteState state(
      [&](const std::string& key) { return context_.ledger.stored_record(events.back().signer.party, key); });
  std::optional<Error> refusal;
  for (Submission& one : events) {
    TRY_ASSIGN(const auto to_sign, context_.encrypt(one));
    if (!to_sign) return to_sign.error();
    if (context_.confidential) one.encrypted = *to_sign;
    const auto readable = state.read([&](const StateReader& records) {
      const auto changes = prepare::dry_run_unsigned(records, context_.dry_run_by(one.signer, records), to_sign->event);
      refusal = changes ? std::nullopt : std::optional(changes.error());
      return changes.value_or(StateChanges());
    });
    // A trader may not read all records that the rules read.
    if (!readable && readable.error().reason == Reason::NOT_A_PARTICIPANT) return std::nullopt;
    TRY(readable);
    state.apply(*readable);
  }
  return refusal;
}

Result<void> LineReviewer::note_verdict(const ActiveLine& active, Verdict& verdict) {
  if (!verdict.refusal) {
    preparer_.allocator().require_height(verdict.height);
    return {};
  }
  RefusalText& refusal = *verdict.refusal;
  const Submission& sent = active.pending.front();
  const auto envelope = context_.journal.payload(active.line->number, sent.step);
  TRY_ASSIGN(const Error explained, explain(active, envelope ? envelope->events(0) : sent.event, error_of(refusal)));
  refusal.message = explained.message;
  return {};
}

Result<Error> LineReviewer::explain(const ActiveLine& active, const v1::Event& event, Error refusal) {
  return context_.read(active, [&](const prepare::LedgerView& view) {
    const prepare::DryRun run = context_.dry_run_by(active.signer, view.stored);
    preparer_.explain(view, {event, run.party, run.key, run.chain_id, run.block}, refusal);
    return refusal;
  });
}

}  // namespace kimberlite::cli
