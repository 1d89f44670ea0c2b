// Decides a line's next step from the journal and from the plan of prepare::RowPlanner. It signs and sends nothing. All
// methods fail with the errors of the nodes. Not thread-safe.
#pragma once

#include <optional>
#include <set>
#include <string>
#include <vector>

#include "cli/import/import_file.h"
#include "cli/import/lines/import_context.h"
#include "cli/import/lines/line_reviewer.h"
#include "node/prepare/rows/row_planner.h"

namespace kimberlite::cli {

class LinePlanner {
 public:
  /// REQUIRES: `context` outlives this object.
  LinePlanner(ImportContext& context, const ImportFile& file);

  /// Returns the end of a line that an earlier run has settled, or that has no key. Otherwise sets its signer.
  Result<std::optional<LineStep>> begin(ActiveLine& active);
  /// REQUIRES: the line has its signer, and a simulated clock has reached the line's time.
  Result<LineStep> next(ActiveLine& active);
  /// Returns the step after the verdict on the line's first pending event.
  Result<LineStep> after(ActiveLine& active, Verdict verdict);

 private:
  /// Ignores the journal's cert.issue for the line if the row now yields another one. That happens to an unchanged file
  /// after an upgrade, or if the office's records give a company another pseudonym.
  void forget_other_reading(const registers::ImportLine& line);
  /// Adds the line to the report's history. Returns true if a partner's entry decides what becomes of the line,
  /// whatever an earlier run did with it.
  Result<bool> compare_with_history(const ActiveLine& active);
  /// Returns the verdict of an earlier run, unless the row differs from the ledger.
  Result<LineStep> resume(ActiveLine& active, const Verdict& verdict);
  /// Returns the codes of --despite, and "held" if only an acknowledgement that an import added holds the goods.
  Result<std::vector<std::string>> decided_findings(const ActiveLine& active);
  /// Compares the row with the ledger, and notes the columns that could not be compared.
  Result<prepare::RowPlan> plan_for(ActiveLine& active, const std::vector<std::string>& despite);
  /// Returns the end of a line that the ledger has or has corrected.
  Result<std::optional<LineStep>> look_up(ActiveLine& active);
  Result<LineStep> end_with(ActiveLine& active, const Verdict& verdict);

  ImportContext& context_;
  prepare::RowPlanner rows_;
  LineReviewer reviewer_;
  std::optional<std::set<std::string>> added_acknowledgements_;  ///< envelope ids, read at the first need
};

}  // namespace kimberlite::cli
