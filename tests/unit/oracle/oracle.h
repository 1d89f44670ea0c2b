// Feeds one history to every part that interprets the ledger, and reports where they disagree. Its functions throw if
// the tables fail. Not thread-safe.
#pragma once

#include <cstddef>
#include <map>
#include <string>
#include <vector>

#include "node/tables/ledger_tables.h"
#include "node/tables/sqlite.h"
#include "proto/state/state_reader.h"
#include "tests/unit/oracle/carat_model.h"
#include "tests/unit/oracle/report.h"
#include "tests/unit/repairability/offices.h"
#include "tests/world/ledger.h"
#include "tests/world/temporary_folder.h"

namespace kimberlite::oracle {

class Oracle {
 public:
  /// REQUIRES: `offices` and `report` outlive this object.
  Oracle(std::string name, const repairability::Offices& offices, Report& report);

  /// Writes each event that the offices have entered since the last call as one block. Compares all answers after every
  /// `stride` blocks, and at the end.
  void follow(std::size_t stride);
  /// Writes the same blocks as a node does that catches up, and as one that rebuilds its tables. Compares the rows of
  /// every table and, if `with_views`, of every view.
  void compare_ways_of_writing(bool with_views);

  /// The connection through which the oracle reads the live tables. A test may break them.
  [[nodiscard]] tables::Database& database() { return database_; }

 private:
  [[nodiscard]] tables::LedgerTables new_tables(const std::string& file) const;
  void add_block(const repairability::AcceptedEnvelope& accepted);
  void compare(bool repeats_all);
  void catch_up(tables::LedgerTables& behind, std::size_t height, StateChanges records,
                tables::LedgerTables::Records records_are) const;

  const std::string name_;
  const repairability::Offices& offices_;
  Report& report_;
  const test::TemporaryFolder folder_;
  test::World world_;  ///< The ledger as of the last block.
  const StateChanges genesis_state_;
  CaratModel model_;
  tables::LedgerTables live_;
  tables::Database database_;
  std::vector<tables::TableBlock> blocks_;
  std::size_t followed_{};                       ///< The number of envelopes in `blocks_`.
  std::map<std::string, std::string> compared_;  ///< Each certificate and its concerns, as they were last compared.
};

/// Runs the browser's verifier on the report's cases. `fault` is JavaScript that breaks the verifier first.
void compare_with_browser(Report& report, const std::string& fault = "");

}  // namespace kimberlite::oracle
