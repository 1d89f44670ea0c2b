// Collects the results of lines in the report of an import. Not thread-safe.
#pragma once

#include <cstddef>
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
  /// Reports a line and frees its events, unless the next two methods need it. REQUIRES: `end` ends the line.
  void add(ActiveLine active, const LineStep& end);

  /// Reports the lines that proposed or signed a correction. Call it at the end, because a later line may add a
  /// signature. Fails with the errors of the nodes.
  Result<void> report_corrections();
  /// Reports the lines that were refused unexpectedly. A line whose event is already on the ledger counts as accepted.
  /// Call it at the end, when the lookups can be batched.
  void report_refused_lines(bool nodes_respond);
  /// Warns about each cancelled row whose certificate is in use on the ledger. Fails with the errors of the nodes.
  Result<void> report_cancelled_rows(const registers::SheetReading& reading);

 private:
  void describe_refusal(const RefusalText& refusal, const v1::Event& event, LineResult& result) const;
  void mark_on_ledger(const v1::Event& event, LineResult& result);
  void report_line(const registers::ImportLine& line, LineResult result);

  ImportContext& context_;
  std::vector<std::size_t> accepted_;  ///< a hash of each accepted line's party, event and certificate
  std::vector<std::pair<const registers::ImportLine*, LineResult>> refused_;
  std::vector<std::pair<const registers::ImportLine*, LineResult>> corrections_;
};

}  // namespace kimberlite::cli
