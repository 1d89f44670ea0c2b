// Lists open lots for the allocator, oldest first. It merges pages of the table `stock` with the lots that a dry run
// has changed. Not thread-safe.
#pragma once

#include <boost/json/object.hpp>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <list>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "node/facts/stock_lot.h"
#include "node/ledger/lookups/origin_set.h"
#include "node/prepare/warnings/repeat_finder.h"
#include "proto/base/error.h"
#include "proto/state/state_reader.h"

namespace kimberlite::prepare {

struct LotSearch {
  std::string participant = {};
  bool is_declared = false;                    ///< True for declared stock, and false for imports.
  std::string owner = {};                      ///< Empty for the lots of all traders.
  ledger::OriginSet origins = {};              ///< Includes all origins of each lot, unless it is empty.
  std::set<std::string> skipped_origins = {};  ///< Has no origin of any lot.
  bool skips_frozen = false;                   ///< Omits the lots that are contested or wholly frozen.
  std::int64_t remaining_min = 0;              ///< In hundredths of a carat.

  bool operator==(const LotSearch&) const = default;
};

class StockCandidates {
 public:
  explicit StockCandidates(TableLookup tables) : tables_(std::move(tables)) {}

  /// As in Allocator.
  void require_height(std::uint64_t height);
  void note_changes(const StateChanges& changes);

  /// Returns the first page of any table. Fails like for_each().
  [[nodiscard]] Result<std::vector<boost::json::object>> rows(const std::string& query) const;
  /// Calls `visit` for each lot until it returns false. The lots from the table come without their origins, and those
  /// from a dry run are selected only by kind and owner. Fails with UNAVAILABLE if the tables are unreadable or lag.
  Result<void> for_each(const LotSearch& search, const std::function<bool(const facts::StockLot&)>& visit);
  /// Returns an upper bound on the participant's stock of these origins, in hundredths of a carat. Fails like
  /// for_each().
  [[nodiscard]] Result<std::int64_t> stock_at_most(const std::string& participant,
                                                   const ledger::OriginSet& origins) const;
  /// Returns the hundredths of a carat that supplements added to the import after `day`. Only the tables have the
  /// weights of undated ones, so all its carats count as late if those are unreadable, or are from a dry run.
  [[nodiscard]] std::int64_t added_after(const v1::CertificateRecord& import, std::int32_t day) const;
  /// Returns the state keys of the allocated re-exports and write-offs of the search's owner that were entered from
  /// `day` on, and possibly of older ones. Returns none unless one is dated after `day`. Fails like for_each().
  Result<std::set<std::string>> entries_since(const LotSearch& search, std::int32_t day);
  /// Returns true if the participant certified its own production in the year before `today`, or if that is unknown.
  bool exports_production(const std::string& participant, std::int32_t today);

 private:
  using Position = std::pair<std::optional<std::int32_t>, std::string>;  ///< a lot's date and id
  struct Listing {
    std::list<facts::StockLot> lots = {};
    std::string next = {};  ///< The query for the next page, or empty after the last one.
    std::size_t pages = 0;
  };
  struct Entries {
    std::map<std::int32_t, std::set<std::string>, std::greater<>> keys_by_day;
    std::optional<std::int32_t> listed_from;
  };

  Result<std::list<facts::StockLot>> next_page(const LotSearch& search, Listing& listing);
  void note_lot(facts::StockLot lot);

  TableLookup tables_;
  std::uint64_t height_ = 0;
  /// By their first query. Without this cache, each row of a dry run would fetch all lots that earlier rows used up.
  std::map<std::string, Listing> listings_;
  std::size_t cached_pages_ = 0;
  /// These two have at most one entry for each record that the dry run itself keeps.
  std::map<std::string, std::optional<std::int32_t>> changed_days_;
  std::map<Position, facts::StockLot> changed_open_;
  /// By participant and trader. The empty trader has all entries of its participant.
  std::map<std::pair<std::string, std::string>, Entries> entries_;
  std::map<std::string, bool> exports_production_;  ///< by participant
};

}  // namespace kimberlite::prepare
