// Chooses lots for one weight, in the order that allocator.h describes. Not thread-safe.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>

#include "kimberlite/v1/state.pb.h"
#include "node/facts/stock_lot.h"
#include "node/ledger/lookups/origin_set.h"
#include "node/prepare/stock/allocation.h"
#include "node/prepare/stock/candidates.h"
#include "node/prepare/warnings/warnings.h"
#include "proto/state/state_reader.h"

namespace kimberlite::prepare {

/// One allocation considers at most this many matching lots.
inline constexpr std::size_t kConsideredLotsMax = 5'000;

struct StockDemand {
  std::int64_t weight = 0;  ///< In hundredths of a carat.
  std::int32_t day = 0;     ///< The entry's date.
  std::string trader = {};
  ledger::OriginSet origins = {};  ///< Empty if any lot fits.
  bool is_write_off = false;       ///< Unlike a certificate, a write-off can be entered in parts.
  bool takes_imports = true;
  std::optional<v1::CertificateRecord> corrected = {};  ///< The re-export before its correction.
  std::map<std::string, std::int64_t> fixed = {};       ///< The weights that the user chose for some lots, by id.
  std::map<std::string, std::int64_t> reserved = {};    ///< The weights that must stay in some lots, by id.
  /// The part of `reserved` that other late entries take from later lots, by date of receipt.
  std::map<std::int32_t, std::int64_t> taken_later = {};
  std::size_t further_lots = 0;  ///< As in Allocator::allocate().
  /// True if `day` is the office's current day. Every lot has then arrived, even one that was dated in another time
  /// zone.
  bool is_today = false;
  std::string mined_origin = {};  ///< Set if the weight is the imported part of mixed production.
};

/// REQUIRES: the weight, the trader and the origins are well-formed.
Allocation choose_lots(const StateReader& state, const SigningParty& signer, const StockDemand& demand,
                       StockCandidates& candidates);

/// Returns true if choose_lots() could take the carats that return to this lot.
bool would_take(const StateReader& state, const SigningParty& signer, const StockDemand& demand,
                const facts::StockLot& lot);

}  // namespace kimberlite::prepare
