// Collects the results of lines in the report of an import. Not thread-safe.
#pragma once

#include <utility>
#include <vector>

#include "cli/import/import_file.h"
#include "cli/import/lines/import_context.h"

namespace kimberlite::cli {

class ResultCollector {
 public:
  /// REQUIRES: `context` and the file's lines outlive this object.
  explicit ResultCollector(ImportContext& context) : context_(context) {}

  /// Returns the result of a line that has no outcome yet.
  [[nodiscard]] LineResult blank_result(const registers::ImportLine& line) const;
  /// Reports a line that is faulty, has an unknown event or describes the genesis document.
  void add_unsendable(const registers::ImportLine& line);
  /// Counts the line's first pending event, which was accepted, and adds it to the review.
  void add_accepted_event(const ActiveLine& active);
  /// Reports a line and frees its events, unless report_corrections() needs it. REQUIRES: `end` ends the line.
  void add(ActiveLine active, const LineStep& end);

  /// Reports the lines that proposed or signed a correction. Call it at the end, because a later line may add a
  /// signature. Fails with the errors of the nodes.
  Result<void> report_corrections();
  /// Reports each cancelled or blanked row whose entry the ledger still counts. Fails with the errors of the nodes.
  Result<void> report_withdrawn_rows(const registers::SheetReading& reading);

 private:
  void describe_refusal(const RefusalText& refusal, const v1::Event& event, LineResult& result) const;
  void report_line(const registers::ImportLine& line, LineResult result);

  ImportContext& context_;
  std::vector<std::pair<const registers::ImportLine*, LineResult>> corrections_;
};

}  // namespace kimberlite::cli
