// Decides a line's next step from the plan of prepare::RowPlanner, and from the journal where the ledger cannot tell.
// It signs and sends nothing. All methods fail with the errors of the nodes. Not thread-safe.
#pragma once

#include <cstddef>
#include <map>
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
  /// REQUIRES: both arguments outlive this object.
  LinePlanner(ImportContext& context, const ImportFile& file);

  /// Compares the whole file with the ledger, whichever lines are selected. Call it first.
  Result<void> compare_file();
  /// Returns the end of a line that has no key, or whose expected refusal an earlier run got. Otherwise sets its
  /// signer.
  Result<std::optional<LineStep>> begin(ActiveLine& active);
  /// REQUIRES: the line has its signer, and a simulated clock has reached the line's time.
  Result<LineStep> next(ActiveLine& active);
  /// Returns the step after the verdict on the line's first pending event.
  Result<LineStep> after(ActiveLine& active, Verdict verdict);

 private:
  [[nodiscard]] const Verdict* earlier_verdict(const registers::ImportLine& line) const;
  /// Returns the codes of --despite, and "held" if only an acknowledgement that an import added holds the goods.
  Result<std::vector<std::string>> decided_findings(const ActiveLine& active);
  Result<prepare::RowPlan> plan_for(ActiveLine& active, const std::vector<std::string>& despite);
  /// Returns the end of a line for which nothing is signed, or else nullopt.
  std::optional<LineStep> end_by_plan(ActiveLine& active, const prepare::RowPlan& plan);
  Result<LineStep> end_with(ActiveLine& active, const Verdict& verdict);

  ImportContext& context_;
  const ImportFile& file_;
  prepare::RowPlanner rows_;
  LineReviewer reviewer_;
  std::map<std::size_t, prepare::RowMatch> matches_;             ///< by the line's index in the file
  std::optional<std::set<std::string>> added_acknowledgements_;  ///< envelope ids, read at the first need
};

}  // namespace kimberlite::cli
