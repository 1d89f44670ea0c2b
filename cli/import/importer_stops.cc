// The steps of Importer that assess a line's goods, and leave the line out if a stop applies.
#include <absl/strings/str_cat.h>
#include <absl/strings/str_join.h>
#include <absl/strings/strip.h>

#include <algorithm>
#include <iterator>
#include <string_view>
#include <utility>

#include "cli/import/importer.h"
#include "kimberlite/v1/state.pb.h"
#include "node/ledger/rules_version/rules_version.h"
#include "node/ledger/transaction.h"
#include "node/prepare/dry_run.h"
#include "node/prepare/next_block.h"
#include "node/prepare/rows/paper_history.h"

namespace kimberlite::cli {
namespace {

Explanation stop_message(const LineResult& result) {
  const prepare::Advice& advice = result.advice;
  std::vector<std::string> causes;
  if (result.has_recorded) causes.emplace_back("The certificate is recorded, but its receipt is not confirmed");
  const auto add_stop = [&](const std::string& text) {
    causes.push_back(absl::StrCat("STOP: ", absl::StripSuffix(text, ".")));
  };
  for (const facts::Concern& concern : advice.concerns.list) {
    if (concern.level != facts::ConcernLevel::kStop || std::ranges::count(advice.stops, concern.code()) == 0) continue;
    add_stop(facts::describe(concern));
  }
  for (const prepare::EventWarning& warning : advice.warnings)
    if (std::ranges::count(kStoppingWarnings, warning.name) > 0 && std::ranges::count(advice.stops, warning.name) > 0)
      add_stop(warning.text);
  const std::vector<std::string> codes(advice.stops.begin(), advice.stops.end());
  std::string remedy = "To send the row anyway, add --despite " + absl::StrJoin(codes, ",");
  // The answer depends on each row's date, so it must not cover the whole file.
  if (std::ranges::count(advice.stops, prepare::kOpeningLot) > 0)
    absl::StrAppend(&remedy, " --lines ", result.line, "..", result.line);
  return {absl::StrJoin(causes, ". "), remedy + "."};
}

RefusalText refusal_text_of(const Error& error) {
  return {std::string(reason_name(error.reason)), error.field, error.message};
}

/// Returns the changes that the event would make if `signer` signed it, or its refusal.
std::expected<StateChanges, RefusalText> try_unsigned(const StateReader& state, const GenesisDocument& genesis,
                                                      TimeMs ledger_time, const Signer& signer,
                                                      const v1::Event& event) {
  const auto validators = ledger::Transaction(state).load<v1::ValidatorsRecord>("validators");
  const ledger::BlockInfo block = prepare::next_block(ledger_time, TimeMs{ledger::newest_rules(state).block_ms()},
                                                      Epoch{validators ? validators->epoch() : 0});
  const auto envelope =
      prepare::unsigned_envelope(std::string(genesis.chain_id.view()), signer.party, signer.key->public_key(),
                                 ledger::ledger_time(state, block.time_ms), event);
  if (!envelope) return std::unexpected(refusal_text_of(envelope.error()));
  auto applied = prepare::dry_run(state, block, TimeMs{genesis.genesis->genesis_time_ms()}, **envelope);
  if (applied) return std::move(applied->changes);
  const ledger::Refusal& refusal = applied.error();
  return std::unexpected(refusal_text_of({refusal.reason, refusal.field, refusal.message}));
}

}  // namespace

Result<void> Importer::add_advice(ActiveLine& active, const v1::Event& event) {
  const Signer& signer = active.current.signer;
  const bool is_office = options_.audience_of && !is_signed_by_trader(event);
  if (is_office && !audiences_.contains(signer.party)) audiences_[signer.party] = options_.audience_of(signer);
  completion_.set_audience(is_office ? audiences_.at(signer.party) : facts::Audience());
  const boost::json::value* weight = active.line->filled_fields->if_contains("carats");
  const bool names_consignee = active.line->foreign_party && !active.line->foreign_party->name.empty();
  TRY_ASSIGN(prepare::Advice advice, completion_.advise({signer.party, ledger_now(), names_consignee}, event,
                                                        weight == nullptr || weight->is_null()));
  for (const std::string_view name : {prepare::kPossibleName, prepare::kPriceInText})
    if (std::ranges::count(advice.warnings, name, &prepare::EventWarning::name) > 0)
      advice.stops.insert(advice.stops.end(), name);
  if (active.has_paper_history && active.line->expect.empty()) prepare::stop_if_counted_twice(advice);
  std::erase_if(advice.stops, [&](std::string_view code) { return std::ranges::count(options_.despite, code) > 0; });
  std::vector<prepare::EventWarning>& earlier = active.result.advice.warnings;
  advice.warnings.insert(advice.warnings.begin(), std::make_move_iterator(earlier.begin()),
                         std::make_move_iterator(earlier.end()));
  active.result.advice = std::move(advice);
  return {};
}

Result<void> Importer::sign_unless_stopped(ActiveLine active) {
  LineResult& result = active.result;
  for (const prepare::EventWarning& warning : result.advice.warnings) {
    const bool is_undecided = (warning.name == prepare::kOpeningStock || warning.name == prepare::kOpeningLot) &&
                              result.advice.stops.empty() && active.line->expect.empty() &&
                              std::ranges::count(options_.despite, warning.name) == 0;
    if (is_undecided && options_.confirm_stock_warning && !options_.confirm_stock_warning(result, warning))
      result.advice.stops.push_back(warning.name);
  }
  if (result.advice.stops.empty()) return sign(std::move(active));
  Verdict verdict;
  TRY_ASSIGN(verdict.refusal, predict_refusal(active));
  if (verdict.refusal) {
    // A file that expects a refusal tests the nodes, so they must give the verdict.
    if (active.line->expect == "refused") return sign(std::move(active));
    TRY(backend_.check_records_current());
    finish_line(active, verdict);
    return {};
  }
  result.outcome = LineOutcome::kStopped;
  result.message = stop_message(result);
  release_line(active);
  report_line(*active.line, std::move(result));
  return {};
}

Result<std::optional<RefusalText>> Importer::predict_refusal(const ActiveLine& active) {
  std::vector<const Submission*> steps{&active.current};
  if (active.following) steps.push_back(&*active.following);
  RemoteState state([&](const std::string& key) { return completion_.stored_record(active.result.party, key); });
  std::optional<RefusalText> refusal;
  for (const Submission* step : steps) {
    using Prepared = Result<Result<prepare::Encrypted>>;
    TRY_ASSIGN(const auto to_sign, confidential_ ? confidential_->prepare(step->signer, ledger_now(), step->event)
                                                 : Prepared(std::in_place, prepare::Encrypted{step->event}));
    if (!to_sign) return refusal_text_of(to_sign.error());
    const auto applied = state.read([&](const StateReader& records) {
      return try_unsigned(records, genesis_, ledger_now(), step->signer, to_sign->event);
    });
    // A trader may not read all records that the rules read.
    if (!applied && applied.error().reason == Reason::NOT_A_PARTICIPANT) return std::nullopt;
    TRY(applied);
    if (*applied) state.apply(**applied);
    refusal = *applied ? std::nullopt : std::optional(applied->error());
  }
  return refusal;
}

}  // namespace kimberlite::cli
