// Decides which lines of an import may be in flight together. Lines about the same certificate run in file order,
// because each depends on the previous one. A line that is not about certificates can affect any other line, so it is a
// barrier and runs alone. A report about a certificate also affects the concerns of its re-exports, whose
// lines do not name it, so no report passes a line of another kind, or is passed by one. All other lines may be
// reordered. Not thread-safe.
#pragma once

#include <cstddef>
#include <deque>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace kimberlite {
namespace v1 {
class Event;
}

namespace cli {

class LineOrder {
 public:
  using Line = std::size_t;

  /// Adds a line to the schedule. REQUIRES: lines are added in file order.
  void add(Line line, const v1::Event& event);
  /// Returns the first line that may start now, or nullopt if there is none.
  [[nodiscard]] std::optional<Line> next() const;
  void begin(Line line);
  /// Marks the line as finished, which may unblock later lines. REQUIRES: begin() was called for it.
  void end(Line line);
  /// Returns about `count` record ids of the unfinished lines, in file order, from the first line that names `record`.
  /// Returns none if no such line names it.
  [[nodiscard]] std::vector<std::string> records_from(const std::string& record, std::size_t count) const;
  /// Returns the number of lines that were added and have not finished.
  [[nodiscard]] std::size_t size() const { return lines_.size(); }

 private:
  [[nodiscard]] bool is_barrier(Line line) const { return lines_.at(line).empty(); }
  [[nodiscard]] bool is_first(Line line) const;

  /// record ids of each unfinished line; empty for a line that must run alone
  std::map<Line, std::vector<std::string>> lines_;
  std::map<std::string, std::deque<Line>> by_record_;  ///< queue of unfinished lines for each record id
  std::set<Line> ready_;  ///< lines that have not started, and wait for no earlier line about the same record
  std::set<Line> running_;
  std::set<Line> reports_;  ///< the unfinished lines that are reports
  std::set<Line> others_;   ///< all other unfinished lines
};

}  // namespace cli
}  // namespace kimberlite
