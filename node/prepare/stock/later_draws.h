// Makes up for the order of entry. If an entry comes late, allocations with later dates may have taken the lots that
// were its due. It can then take the newer lots that those would have taken. Weights are in hundredths of a carat.
// Not thread-safe.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "node/facts/stock_lot.h"
#include "node/ledger/lookups/origin_set.h"
#include "proto/state/state_reader.h"

namespace kimberlite::prepare {

class LaterDraws {
 public:
  struct Draw {
    std::int32_t receipt_day;
    std::int32_t entry_day;
    std::int64_t weight;
    std::string entry = {};
    std::string lot = {};
    ledger::OriginSet origins = {};  ///< of the entry
  };

  /// `day` is the late entry's date, and `keys` are the state keys of the other entries. Only their draws on lots that
  /// satisfy `fits` count.
  LaterDraws(const StateReader& state, std::int32_t day, const std::set<std::string>& keys,
             const std::function<bool(const facts::StockLot&)>& fits);

  /// Returns how much the entry can take from a lot of `receipt_day`, so that the stock was negative on no day in
  /// between. It counts only the entries that could have taken a lot with these `origins`.
  [[nodiscard]] std::int64_t weight_allowed_from(std::int32_t receipt_day, const ledger::OriginSet& origins = {}) const;
  void take(std::int32_t receipt_day, std::int64_t weight) { draws_.push_back({receipt_day, day_, weight}); }
  /// Returns a later entry's draw on stock that existed on the late entry's date. It prefers a re-export.
  [[nodiscard]] std::optional<Draw> example() const;

 private:
  std::int32_t day_;
  std::vector<Draw> draws_;  ///< Their days are at least `day_`.
};

}  // namespace kimberlite::prepare
