// Calculates in one pass what every record of the trade consists of. It multiplies the same fractions as ancestry.h,
// but starts at the sources, so that all re-exports share the work for their common ancestors. Thread-safe: pure
// functions.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <limits>
#include <span>
#include <vector>

#include "node/custody/fine_weight.h"
#include "node/custody/trade_graph.h"
#include "node/custody/traversal.h"
#include "proto/base/error.h"

namespace kimberlite::custody {

/// The group of the carats that a calculation ignores.
inline constexpr std::uint32_t kNoGroup = std::numeric_limits<std::uint32_t>::max();

/// Every set of origins that was ever declared stays in mixed goods for ever, in ever smaller traces. A record with
/// more portions than this passes on only those that bring the wanted records 2^-kNegligiblePlaces centicarats or more
/// in total. A re-export that brings them less than that passes on nothing.
inline constexpr std::size_t kCompletePortionsMax = 8;
inline constexpr int kNegligiblePlaces = 24;

/// The carats of one group, either tracked or allocated.
struct Portion {
  FineWeight weight = 0;
  std::uint32_t group{};
  bool is_allocated{};
};

/// What one record consists of. Its functions pass portions to `add`, which may get several of one group.
struct Mixture {
  const TradeGraph::Record& record;
  std::span<const Portion> drawn;      ///< What its draws brought.
  std::int64_t covered_centicarats{};  ///< The sum of its draws.
  std::uint32_t own_group{};           ///< The group of its other carats.

  /// Divides the record's declared weight, as for a traced certificate.
  void divide_weight(const auto& add) const { divide(record.weight_centicarats, 0, add); }
  /// Divides carats that are taken from the record.
  void divide_draw(std::int64_t centicarats, const auto& add) const {
    divide(centicarats, std::max(centicarats, record.used_centicarats()), add);
  }

 private:
  void divide(std::int64_t centicarats, std::int64_t taken, const auto& add) const {
    if (centicarats == 0) return;
    if (covered_centicarats == 0) {
      if (own_group != kNoGroup) add(Portion{fine_weight(centicarats), own_group, record.is_allocation});
      return;
    }
    const std::int64_t held = held_centicarats(record.weight_centicarats, covered_centicarats, taken);
    const Fraction fraction(centicarats, held);
    for (const Portion& portion : drawn) add(Portion{fraction.of(portion.weight), portion.group, portion.is_allocated});
    if (held > covered_centicarats && own_group != kNoGroup)
      add(Portion{fraction.of(fine_weight(held - covered_centicarats)), own_group, record.is_allocation});
  }
};

/// Receives a record's index and its mixture, which is valid only during the call.
using MixtureVisitor = std::function<Result<void>(std::size_t record, const Mixture& mixture)>;

/// Visits each record for which `is_wanted` is true. `groups` has the group of each of the graph's labels, or kNoGroup.
/// Fails with the visitor's errors, with too_many_shares(), or with impossible_chain().
Result<void> visit_mixtures(const TradeGraph& graph, const std::vector<std::uint32_t>& groups,
                            const std::vector<bool>& is_wanted, const TradeLimits& limits, const MixtureVisitor& visit);

}  // namespace kimberlite::custody
