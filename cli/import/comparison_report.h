// The part of an import's report that says how the file compares with the ledger. Thread-safe: plain values.
#pragma once

#include <boost/json/object.hpp>
#include <cstdint>
#include <optional>
#include <ostream>
#include <string>
#include <utility>
#include <vector>

#include "node/prepare/reconcile/entries.h"
#include "node/prepare/rows/row_plan.h"

namespace kimberlite::cli {

class ComparisonReport {
 public:
  /// `event` is that of all rows, or empty if each row names its own.
  explicit ComparisonReport(std::string event = {}) : event_(std::move(event)) {}

  /// Counts the row on this line, once for all of its events.
  void add(std::uint64_t line, prepare::RowClass row_class);
  /// `entries` is nullopt if they could not be listed.
  void add_missing(const std::optional<std::vector<prepare::Entry>>& entries);

  /// Sets "event", "comparison" and "missing".
  void add_to(boost::json::object& report) const;
  /// Prints the counts in one line.
  void print_counts(std::ostream& out) const;
  void print_missing(std::ostream& out) const;

 private:
  [[nodiscard]] std::uint64_t count(prepare::RowClass row_class) const;

  std::string event_;
  std::vector<std::optional<prepare::RowClass>> classes_;  ///< by line
  std::optional<std::vector<prepare::Entry>> missing_ = std::vector<prepare::Entry>();
};

}  // namespace kimberlite::cli
