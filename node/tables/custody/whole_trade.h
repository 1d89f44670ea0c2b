// Reads all certificates, lots and notes from the query tables into a graph. Thread-safe, except for the database
// argument.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "node/custody/name_index.h"
#include "node/custody/trade_graph.h"
#include "node/tables/sqlite.h"
#include "proto/base/error.h"

namespace kimberlite::tables {

/// The label of the carats from the area or licence that is followed.
inline constexpr std::string_view kFollowedLabel = "followed";

/// Determines the labels of a graph, and the draws that it has.
struct Followed {
  /// For `kOrigins`, the labels are origins, and certificates draw neither on notes nor on allocated sources.
  enum class Kind { kOrigins, kArea, kLicence } kind = Kind::kOrigins;
  std::string name = {};      ///< The origin, area or licence.
  std::string mined_in = {};  ///< The area's participant, or "" for any.
};

/// What many records have in common. The texts that a kind of record lacks are empty.
struct RecordFacts {
  explicit RecordFacts(std::string_view packed);

  std::string_view kind;     ///< "certificate", "lot", "production" or "purchase". Empty for a mined part.
  std::string_view quarter;  ///< The quarter in which a certificate counts as an export.
  std::string_view exporter;
  std::string_view importer;
  std::string_view state;
  bool is_received{};
  std::string_view participant;  ///< Of a lot or note.
};

struct WholeTrade {
  [[nodiscard]] std::string_view name_of(std::size_t record) const;

  custody::TradeGraph graph;
  custody::NameIndex keys;  ///< Each record's name, followed by a space and a word if a certificate could have it too.
  custody::NameIndex packed_facts;   ///< The arguments for RecordFacts.
  std::vector<std::uint32_t> facts;  ///< For each record, its number in `packed_facts`.
};

/// What is left of each record of a WholeTrade.
struct WholeStock {
  std::vector<std::int64_t> left_centicarats;
  /// Who holds the imports of each participant: itself, or its successor.
  std::map<std::string, std::string, std::less<>> holders;
};

/// Reads the certificates and lots, labelled with their origins. Fails like Statement::step(), with NOT_FOUND if an
/// older release wrote the tables, or with OVERLOADED beyond the limit. REQUIRES: the reader sees all records.
Result<WholeTrade> read_international_trade(Database& database, const custody::TradeLimits& limits = {});

/// Reads the notes and the stock too. Fails like read_international_trade().
Result<std::pair<WholeTrade, WholeStock>> read_trade_and_stock(Database& database, const Followed& followed);

}  // namespace kimberlite::tables
