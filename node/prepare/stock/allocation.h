// The result of choosing the sources of a re-export or a write-off, and its wording. Weights are in hundredths of a
// carat. Thread-safe: value types and pure functions.
#pragma once

#include <boost/json/object.hpp>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "node/facts/concerns/concern.h"
#include "node/facts/stock_lot.h"
#include "node/prepare/warnings/warnings.h"
#include "proto/base/error.h"

namespace kimberlite::prepare {

/// An allocation lists at most this many lots that it left out.
inline constexpr std::size_t kLeftOutLotsMax = 20;

inline constexpr std::string_view kOwnProduction = "own_production";

struct AllocatedLot {
  facts::StockLot lot;
  std::int64_t taken = 0;                   ///< 0 if the lot was left out, because it has a stop or is frozen.
  std::optional<facts::Concern> stop = {};  ///< Its first stop.
};

struct Allocation {
  std::vector<AllocatedLot> lots = {};  ///< In the order in which they were considered.
  std::int64_t taken = 0;
  /// The usable carats and lots that were counted. If the trader's own lots suffice, only those are.
  std::int64_t matching = 0;
  std::size_t matching_lots = 0;
  std::int64_t excluded = 0;      ///< The stopped and frozen carats that were counted.
  bool has_more = false;          ///< True if the three figures above are lower bounds.
  bool skips_small_lots = false;  ///< True if a re-export passed over small lots, to fit the limit on its sources.
  std::int64_t shortfall = 0;
  std::string producer = {};  ///< The signer's code if the goods may be its own production, which is not in stock.
  /// Why the event got no sources, and must not be signed: SOURCE_OVERDRAWN for a shortfall, TOO_COSTLY if it needs too
  /// many lots, or UNAVAILABLE if the tables are unreadable or lag. The field is named as in JSON.
  std::optional<Error> refusal = {};
};

/// Returns the sentences that tell a participant how to treat the stones that it mined.
std::string own_production_advice(const std::string& party);

/// Returns the warnings "lots_left_out", "small_lots_skipped" and kOwnProduction, as far as they apply.
std::vector<EventWarning> warnings_about(const Allocation& allocation);

/// Returns the value of the key "allocation" in the response of /v1/complete.
boost::json::object to_json(const Allocation& allocation);

}  // namespace kimberlite::prepare
