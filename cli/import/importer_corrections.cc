// The steps of Importer that keep a line from repeating a corrected mistake, and that find out whether a correction
// has taken effect.
#include <optional>
#include <string>
#include <utility>

#include "cli/import/importer.h"
#include "kimberlite/v1/state.pb.h"
#include "node/ledger/transaction.h"
#include "node/prepare/on_ledger.h"
#include "node/prepare/rows/corrected_lines.h"

namespace kimberlite::cli {
namespace {

/// Returns a rejection if a correction has changed the entry that an earlier run made for the line. Such a line is not
/// sent again, so no refusal would reveal that.
std::optional<prepare::RowPlan> amended_since_sent(const StateReader& state, const std::string& party,
                                                   const registers::ImportLine& line) {
  const prepare::EarlierEvent earlier = prepare::find_on_ledger(state, *line.event, party, *line.filled_fields);
  if (earlier.remedy.empty()) return std::nullopt;
  const auto certificate = ledger::Transaction(state).find<v1::CertificateRecord>(earlier.id);
  if (!certificate || certificate->last_correction().empty()) return std::nullopt;
  // The certificate has only the sums of a receipt and its supplements.
  if (line.event->has_receipt_confirm() && !certificate->supplements().empty()) return std::nullopt;
  return prepare::RowPlan{prepare::RowPlan::Step::kReject, {Reason::WRONG_STATE, "", earlier.explain("")}};
}

}  // namespace

Result<bool> Importer::skip_if_corrected(ActiveLine& active) {
  const registers::ImportLine& line = *active.line;
  LineResult& result = active.result;
  if (line.expect == "refused") return false;
  TRY_ASSIGN(const bool is_concerned, completion_.read_stored(result.party, [&](const StateReader& state) {
    return prepare::is_write_off_line(*line.event) || prepare::concerns_corrections(state, result.party, *line.event);
  }));
  if (!is_concerned) return false;
  TRY_ASSIGN(const auto match, completion_.read_state(result.party, [&](const StateReader& state) {
    if (prepare::is_write_off_line(*line.event))
      return write_offs_.match(state, {result.party, ledger_now()}, *line.event);
    auto found = corrected_.match(state, result.party, *line.event, *line.filled_fields);
    if (result.resumed && !found.is_on_ledger && !found.rejection)
      found.rejection = amended_since_sent(state, result.party, line);
    return found;
  }));
  if (match.warning) result.advice.warnings.push_back(*match.warning);
  if (match.rejection) leave_out(active, *match.rejection);
  if (!match.is_on_ledger) return match.rejection.has_value();
  TRY(claim_recording(active));
  result.outcome = LineOutcome::kAccepted;
  result.on_ledger = !result.resumed;
  result.correction = match.correction;
  if (confidential_ && result.on_ledger && confidential_->is_price_unknown(result.party, *line.event))
    result.is_price_unchecked = true;
  finish_line(active);
  return true;
}

Result<void> Importer::claim_accepted(ActiveLine& active) {
  LineResult& result = active.result;
  TRY_ASSIGN(result.correction, completion_.read_stored(result.party, [&](const StateReader& state) {
    return corrected_.claim_accepted(state, result.party, *active.line->event);
  }));
  TRY(claim_recording(active));
  return {};
}

Result<void> Importer::report_corrections() {
  completion_.invalidate_all();
  for (auto& entry : corrections_) {
    const registers::ImportLine& line = *entry.first;
    LineResult& result = entry.second;
    TRY_ASSIGN(const auto unfinished, completion_.read_stored(result.party, [&](const StateReader& state) {
      return prepare::unfinished_correction(state, ledger_now(), result.correction);
    }));
    if (unfinished) {
      result.advice.warnings.push_back({unfinished->why, unfinished->values, unfinished->cause.message.text()});
      result.outcome = LineOutcome::kNotInEffect;
    }
    report_line(line, std::move(result));
  }
  return {};
}

}  // namespace kimberlite::cli
