// Has prepare::Preparer review the events of lines, and returns what to sign or why a line is left out. All methods
// fail with the errors of the nodes. Not thread-safe.
#pragma once

#include <map>
#include <optional>
#include <span>
#include <string>

#include "cli/import/import_file.h"
#include "cli/import/lines/import_context.h"
#include "node/prepare/preparer.h"

namespace kimberlite::cli {

class LineReviewer {
 public:
  /// REQUIRES: `context` outlives this object.
  LineReviewer(ImportContext& context, const ImportFile& file);

  /// Completes `stated`, adds the advice to the line's result, and applies the guards that `despite` does not name.
  /// The trader's acknowledgement precedes a receipt if the receipt policy requires that. With `needs_dry_run`, an
  /// event that the rules would refuse gets that verdict without being sent.
  Result<LineStep> review(ActiveLine& active, Submission stated, std::span<const std::string> despite,
                          bool needs_dry_run);
  /// Returns the completed event if the rules are predicted to refuse it. No guard then needs to keep it from the
  /// nodes.
  Result<std::optional<Submission>> complete_if_refused(const ActiveLine& active, Submission stated);
  /// Takes note of the verdict on the line's first pending event. Names what blocks the event in a refusal.
  Result<void> note_verdict(const ActiveLine& active, Verdict& verdict);

 private:
  /// Moves the completed event into `stated`.
  Result<prepare::Review> prepare_event(const ActiveLine& active, Submission& stated,
                                        std::span<const std::string> despite);
  Result<bool> needs_acknowledgement(const Submission& own);
  Result<Submissions> with_acknowledgement(const registers::ImportLine& line, Submission own);
  /// Returns the refusal that the rules would give the last event, or nullopt.
  Result<std::optional<Error>> predict_refusal(Submissions& events);
  Result<Error> explain(const ActiveLine& active, const v1::Event& event, Error refusal);

  ImportContext& context_;
  prepare::Preparer preparer_;
  std::map<std::string, facts::Audience> audiences_;  ///< by party
};

}  // namespace kimberlite::cli
