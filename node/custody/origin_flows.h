// Adds up the shares by origin of many certificates. Thread-safe: pure functions.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "node/custody/trade_graph.h"
#include "proto/base/error.h"

namespace kimberlite::custody {

struct Shipment {
  std::uint32_t route{};  ///< Shipments with the same route are added up. Routes are numbered from 0.
  bool is_confirmed{};
  bool is_presented_twice{};
};

/// The carats of one origin on one route.
struct OriginFlow {
  std::uint32_t origin{};  ///< An index into OriginFlows::origins.
  std::int64_t centicarats{};
  std::int64_t allocated_centicarats{};
  std::int64_t confirmed_centicarats{};
};

/// The carats of one origin in one shipment.
struct ShippedShare {
  std::size_t record{};    ///< An index into TradeGraph::records.
  std::uint32_t origin{};  ///< An index into OriginFlows::origins.
  std::int64_t centicarats{};
};

struct OriginFlows {
  std::vector<std::string> origins;             ///< The names of the shares, such as "BW or NA", in ascending order.
  std::vector<std::vector<OriginFlow>> routes;  ///< Each route's flows, ordered by origin. None has 0 carats.
  std::vector<ShippedShare> presented_twice;    ///< The shares of the shipments with that mark. `routes` includes them.
};

/// Adds a weight or another total to a total, which stops at a limit instead of overflowing.
void add_to_flow(std::int64_t& total, std::int64_t centicarats);

/// Rounds each shipment's shares as shares_of() does, and adds them up. `shipments` has one entry for each record.
/// Fails like visit_mixtures(). REQUIRES: the labels are origins, and allocations have no draws.
Result<OriginFlows> sum_origin_flows(const TradeGraph& graph, const std::vector<std::optional<Shipment>>& shipments,
                                     const TradeLimits& limits = {});

}  // namespace kimberlite::custody
