// The steps of Importer that keep a line from repeating a corrected mistake, and that find out whether a correction
// has taken effect.
#include <optional>
#include <string>
#include <utility>

#include "cli/import/importer.h"
#include "node/guidance/rows/corrected_lines.h"

namespace kimberlite::cli {

Result<bool> Importer::skip_if_corrected(ActiveLine& active) {
  const registers::ImportLine& line = *active.line;
  LineResult& result = active.result;
  if (line.expect == "refused") return false;
  TRY_ASSIGN(const bool is_concerned, completion_.read_stored(result.party, [&](const StateReader& state) {
    return guidance::concerns_corrections(state, result.party, *line.event);
  }));
  if (!is_concerned) return false;
  TRY_ASSIGN(const auto match, completion_.read_state(result.party, [&](const StateReader& state) {
    return corrected_.match(state, result.party, *line.event, *line.filled_fields);
  }));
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
      return guidance::unfinished_correction(state, ledger_now(), result.correction);
    }));
    if (unfinished) {
      result.advice.warnings.push_back({unfinished->why, unfinished->values, unfinished->cause.message});
      result.outcome = LineOutcome::kNotInEffect;
    }
    report_line(line, std::move(result));
  }
  return {};
}

}  // namespace kimberlite::cli
