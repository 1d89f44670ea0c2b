// Adds up the rows of one report of production or trade, and builds its event. Not thread-safe.
#pragma once

#include <array>
#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <tuple>
#include <utility>

#include "node/registers/reading.h"
#include "node/registers/statistics/statistics_keys.h"
#include "proto/base/error.h"

namespace kimberlite::v1 {
class StatsProduction;
class StatsTrade;
}  // namespace kimberlite::v1

namespace kimberlite::registers {

/// The number of certificates, and the weight and value in hundredths, in the order of kFigures.
using Figures = std::array<std::int64_t, kFigures.size()>;

/// One flow's figures from one row.
struct FigureRow {
  std::uint64_t line{};
  std::string_view flow;
  int quarter{};           ///< production only: the quarter, if the table splits the half-year; otherwise 0
  bool is_total{};         ///< the row is the total for all partners or types of production
  std::string partner;     ///< participant code; empty if the table has no partners
  bool is_member_state{};  ///< the row names a member state of `partner`
  std::string hs;
  /// The texts that distinguish rows that are added up, such as the member state or the type of mining.
  std::string details;
  Figures figures{};
};

class ReportFigures {
 public:
  /// Adds a row. Returns false if an earlier row has or includes the same flow, partner, HS code and details, and
  /// neither of the two is zero. Fails with BAD_AMOUNT if a sum overflows.
  Result<bool> add(const FigureRow& row);

  /// Returns the sums of one flow. If it has only rows of totals, those are its sums.
  [[nodiscard]] Figures sums(std::string_view flow) const;
  /// Returns the line number of a row whose weight and value equal the sums of the other rows of its flow, or 0.
  [[nodiscard]] std::uint64_t line_of_unmarked_total() const;
  /// Compares the rows of totals with the other rows, and asks about differences.
  void compare_totals(SheetReading& reading) const;
  /// Returns the report of production, without its source and cause. Fails with BAD_DATES if the rows cover only one
  /// quarter of the half-year, or both its quarters and the whole of it.
  [[nodiscard]] Result<v1::StatsProduction> production(const std::string& period) const;
  /// Returns the report of trade, without its cause.
  [[nodiscard]] v1::StatsTrade trade(const std::string& period) const;

 private:
  struct Total {
    std::uint64_t line{};
    Figures figures{};
  };
  using FlowAndCode = std::pair<std::string_view, std::string>;

  std::map<std::string_view, Figures> sums_;
  std::map<FlowAndCode, Figures> by_code_;
  std::map<FlowAndCode, Total> totals_;
  std::map<std::tuple<std::string_view, std::string, std::string>, Figures> by_partner_;  ///< by flow, partner and code
  std::map<std::string_view, Total> heaviest_;  ///< the row of each flow with the most carats
  std::set<std::string> seen_;
  /// by flow, partner and code: whether the rows name member states of the partner instead of the partner itself
  std::map<std::string, bool> names_member_states_;
  std::set<int> quarters_;  ///< includes 0 if a row covers the whole period
};

}  // namespace kimberlite::registers
