// Finds the exports from before connecting whose goods may still count as opening stock. An attested record and a
// certificate for production take nothing from a lot. The ledger does not know when the stock was counted, so only an
// officer can tell which of them left afterwards. Not thread-safe.
#pragma once

#include <string>
#include <utility>
#include <vector>

#include "kimberlite/v1/event.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "kimberlite/v1/stock.pb.h"
#include "node/prepare/rows/row_plan.h"
#include "node/prepare/warnings/trader_directory.h"
#include "proto/state/state_reader.h"

namespace kimberlite::prepare {

class UndrawnExports {
 public:
  /// Lists the lots and write-offs once, when they are first needed. `list` may be empty.
  explicit UndrawnExports(RecordLister list) : list_(std::move(list)) {}

  /// If the row is such an export, and the write-offs of declared stock whose cause names only it do not cover
  /// its weight, sets these values:
  /// - "opening_lots": the lots that fit its origin, separated by ", ", or "" if they could not be listed;
  /// - "number", "issue_date", and the "carats" that are not written off;
  /// - "unclear_write_offs": the ids and causes of any write-offs that name it among other certificates;
  /// - "write_off_date": the day of connecting, if the rules version has write-offs.
  void mark(const StateReader& state, const std::string& party, const v1::Event& event, RowPlan& plan);

 private:
  void list_once();

  RecordLister list_;  ///< empty once it has been used
  std::vector<v1::LotRecord> lots_;
  std::vector<v1::WriteOffRecord> write_offs_;  ///< only those of declared stock
  bool is_complete_ = false;
};

}  // namespace kimberlite::prepare
