// Follows the stones of an origin, a mining area or a licence forward to every record that has some of them.
// Thread-safe: pure functions.
#pragma once

#include <cstdint>
#include <string_view>
#include <vector>

#include "node/custody/trade_graph.h"
#include "proto/base/error.h"

namespace kimberlite::custody {

/// The sought stones in one record, and what became of them.
struct HeldCarats {
  std::int64_t centicarats{};  ///< Their part of the record's declared weight.
  std::int64_t passed_on_centicarats{};
  std::int64_t written_off_centicarats{};
  std::int64_t left_centicarats{};
};

struct Holding {
  std::uint32_t record{};
  bool is_allocated{};                   ///< True if any of the figures rests on an allocation.
  std::int64_t allocated_centicarats{};  ///< A part of `certain.centicarats`.
  HeldCarats certain = {};               ///< The carats whose label is the sought name.
  HeldCarats possible = {};              ///< The carats whose label lists it among others.
};

/// Returns the wanted records with a share of the carats whose label has the name `sought`, however small that share
/// is. `left_centicarats` has the stock of each record. Fails like visit_mixtures().
Result<std::vector<Holding>> find_holdings(const TradeGraph& graph, std::string_view sought,
                                           const std::vector<bool>& is_wanted,
                                           const std::vector<std::int64_t>& left_centicarats);

}  // namespace kimberlite::custody
