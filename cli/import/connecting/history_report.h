// Sums up how a file compares with what partners recorded before its signer connected. Not thread-safe.
#pragma once

#include <boost/json.hpp>
#include <cstdint>
#include <functional>
#include <map>
#include <ostream>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "node/prepare/rows/row_plan.h"
#include "node/prepare/warnings/repeat_finder.h"
#include "node/registers/import_line.h"

namespace kimberlite::cli {

class HistoryReport {
 public:
  /// Counts a line that `party` signs. Call it once for each line. REQUIRES: the line has an event.
  void add(const registers::ImportLine& line, const std::string& party, const prepare::RowPlan& plan);
  /// Notes the certificate number of a line that is faulty or not selected, so that it does not count as missing.
  void add_uncompared(const std::string& number) { in_file_.insert(number); }
  void add_attestation() { ++attested_; }
  /// Looks up the unsettled entries that no line stands for. If `tables` is empty or fails, the report says so.
  void find_missing(const prepare::TableLookup& tables);

  /// Returns true if no line dates from before the connection. The next two methods then do nothing.
  [[nodiscard]] bool empty() const { return flows_.empty() && undrawn_.empty(); }
  /// Sets "before_connecting".
  void add_to(boost::json::object& report) const;
  void print(std::ostream& out, bool is_dry_run) const;

 private:
  /// Returns false if entries may be missing.
  bool read_missing(const prepare::TableLookup& tables, std::string query);
  void print_undrawn(std::ostream& out) const;

  std::uint64_t matching_ = 0;
  std::uint64_t attested_ = 0;
  std::uint64_t differing_ = 0;
  std::uint64_t recorded_receipts_ = 0;
  std::uint64_t unchecked_prices_ = 0;
  // These three have at most one entry for each line of the file.
  std::map<std::uint64_t, std::string> only_in_file_;    ///< certificate numbers by line
  std::set<std::string> in_file_;                        ///< ids, and the printed numbers of uncompared lines
  std::set<std::pair<std::string, std::string>> flows_;  ///< each party, with "export" or "import"
  std::vector<boost::json::object> only_on_ledger_;      ///< rows of the view `before_connecting`
  /// The values from prepare::UndrawnExports with the "party", by issue date, newest first. At most one for each line.
  std::multimap<std::string, boost::json::object, std::greater<>> undrawn_;
  bool issues_ = false;  ///< true if an export is only in the file
  bool is_ledger_listed_ = false;
};

}  // namespace kimberlite::cli
