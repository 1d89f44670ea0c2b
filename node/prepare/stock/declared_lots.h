// Decides whether the goods of a shipment may already be part of its importer's declared stock. A lot does not name the
// shipments that it came from, so only dates and origins can rule that out. The view `shipments_in_declared_stock` is
// the only copy of this rule, and a test compares the two. Not thread-safe.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "kimberlite/v1/state.pb.h"
#include "node/ledger/context.h"
#include "node/ledger/lookups/origin_set.h"
#include "node/prepare/warnings/trader_directory.h"

namespace kimberlite::prepare {

/// A ledger with more declared lots than this is treated as if they could not be listed.
inline constexpr std::size_t kDeclaredLotsMax = 100'000;

/// Returns true if the lot's holder declared it when it last joined the ledger.
bool is_opening_lot(const ledger::Transaction& records, const v1::LotRecord& lot);
/// Returns the day on which the participant's opening stock entered the ledger, or 0 if the state does not show it.
std::int32_t opening_day(const ledger::Context& context, const std::string& participant);

class DeclaredLots {
 public:
  DeclaredLots() = default;
  /// Lists the lots once, when they are first needed. `list` may be empty.
  explicit DeclaredLots(RecordLister list) : list_(std::move(list)) {}

  /// Returns the names of the importer's lots that may include the goods. There are none unless the goods left before
  /// the day on which it joined the ledger. `arrival_day` replaces the day on which they left, unless it is 0. Returns
  /// nullopt if the answer depends on lots that could not be listed.
  std::optional<std::vector<std::string>> that_may_hold(const ledger::Context& context,
                                                        const v1::CertificateRecord& certificate,
                                                        std::int32_t arrival_day = 0);

 private:
  RecordLister list_;  ///< empty once it has been used
  std::vector<v1::LotRecord> lots_;
  bool is_complete_ = false;
};

/// Returns true if the lot and the goods have an origin in common, or if either has an unknown part.
bool may_share_origin(const v1::LotRecord& lot, const ledger::OriginSet& goods);

}  // namespace kimberlite::prepare
