// One view of the two kinds of source: a confirmed import, and a lot that its holder declared. Thread-safe if the state
// reader is.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "kimberlite/v1/state.pb.h"
#include "node/ledger/lookups/origin_set.h"
#include "proto/base/types.h"
#include "proto/state/state_reader.h"

namespace kimberlite::facts {

struct StockLot {
  std::string id = {};
  std::string holder = {};  ///< The participant that received or declared it.
  std::string owner = {};   ///< The trader that imported it, or empty.
  /// The date of receipt, in days since 1970-01-01. Declared stock has none, and so sorts first.
  std::optional<std::int32_t> day = {};
  ledger::OriginSet origins = {};
  std::int64_t remaining = 0;  ///< In hundredths of a carat. It is 0 for a certificate that cannot be a source.
  std::int64_t frozen = 0;     ///< The part of `remaining` that awaits the exporter's attestation.
};

/// Returns true if the goods count as the importer's stock. A receipt that only the exporter vouches for adds none.
bool is_stock(const v1::CertificateRecord& import);
/// Returns the remaining weight that the exporter holds up: all of it during a contest, and otherwise the part that
/// awaits its attestation. REQUIRES: is_stock().
std::int64_t undrawable_centicarats(const v1::CertificateRecord& import);

StockLot stock_lot(const v1::CertificateRecord& import);
StockLot stock_lot(const v1::LotRecord& lot);
/// Returns true if `time` is after `day` in every time zone. Before rules version 5, a supplement has only its time of
/// entry, but the entries that draw on it have local dates.
bool is_after_local_day(TimeMs time, std::int32_t day);
/// Returns the times of the import's supplements without a date that were entered after `day`, oldest first.
std::vector<TimeMs> undated_supplements_after(const v1::CertificateRecord& import, std::int32_t day);
/// Returns the lot or certificate with this id, which may be malformed, or nullopt if there is none.
std::optional<StockLot> find_stock_lot(const StateReader& state, const std::string& id);

}  // namespace kimberlite::facts
