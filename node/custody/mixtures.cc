#include "node/custody/mixtures.h"

#include <absl/numeric/int128.h>

#include <ranges>

#include "node/custody/step.h"
#include "node/ledger/lookups/amounts.h"

namespace kimberlite::custody {
namespace {

/// Adds up the portions of each group, keeping tracked and allocated ones apart.
class PortionSums {
 public:
  explicit PortionSums(const std::vector<std::uint32_t>& groups) {
    std::size_t count = 0;
    for (const std::uint32_t group : groups)
      if (group != kNoGroup) count = std::max<std::size_t>(count, group + 1);
    positions_.resize(2 * count);
    sums_.resize(2 * count);
  }

  void add(const Portion& portion) {
    std::uint32_t& position = position_of(portion);
    if (position != 0) {
      sums_[position - 1].weight += portion.weight;
      return;
    }
    sums_[count_] = portion;
    position = static_cast<std::uint32_t>(++count_);
  }
  void clear() {
    for (const Portion& portion : sums()) position_of(portion) = 0;
    count_ = 0;
  }
  [[nodiscard]] std::span<const Portion> sums() const { return std::span(sums_).first(count_); }

 private:
  std::uint32_t& position_of(const Portion& portion) {
    return positions_[2 * portion.group + (portion.is_allocated ? 1 : 0)];
  }

  std::vector<std::uint32_t> positions_;  ///< Positions in `sums_`, counted from 1.
  std::vector<Portion> sums_;
  std::size_t count_{};
};

/// The binary places of a reach. They leave room for the weights of all records together.
constexpr int kReachPlaces = 56;

/// A record's mixture, which is kept until the last draw on it.
struct KeptMixture {
  /// An upper bound on the fraction of the record that later wanted records get, added up over all of them.
  absl::uint128 reach = 0;
  std::vector<Portion> drawn;
  std::int64_t covered_centicarats{};
  std::uint32_t open_draws{};

  void keep(std::span<const Portion> portions) {
    drawn.assign(portions.begin(), portions.end());
    if (drawn.size() <= kCompletePortionsMax) return;
    const FineWeight least = (fine_weight(1) << (kReachPlaces - kNegligiblePlaces)) / reach;
    std::erase_if(drawn, [least](const Portion& portion) { return portion.weight < least; });
  }
};

/// Returns the open draws and the reach of each record. `order` is the result of sources_first().
std::vector<KeptMixture> plan_mixtures(const TradeGraph& graph, const std::vector<std::size_t>& order,
                                       const std::vector<bool>& is_wanted) {
  std::vector<KeptMixture> kept(graph.records.size());
  for (const std::size_t index : std::views::reverse(order)) {
    KeptMixture& own = kept[index];
    const TradeGraph::Record& record = graph.records[index];
    if (record.draw_count == 0 || (!is_wanted[index] && own.open_draws == 0)) continue;
    // Until here, the reach is a sum of carats. The ones prevent divisions by zero.
    own.reach = own.reach / held_centicarats(record.weight_centicarats, 1, record.used_centicarats()) + 1;
    const absl::uint128 passed_on = own.reach + (absl::uint128{is_wanted[index] ? 1 : 0} << kReachPlaces);
    for (const TradeGraph::Draw& draw : graph.draws_of(index)) {
      kept[draw.source].reach += passed_on * draw.centicarats;
      ++kept[draw.source].open_draws;
    }
  }
  return kept;
}

}  // namespace

Result<void> visit_mixtures(const TradeGraph& graph, const std::vector<std::uint32_t>& groups,
                            const std::vector<bool>& is_wanted, const TradeLimits& limits,
                            const MixtureVisitor& visit) {
  const auto order = sources_first(graph.records.size(), [&](std::size_t index) { return graph.draws_of(index); });
  if (!order) return impossible_chain("a certificate or note");
  std::vector<KeptMixture> kept = plan_mixtures(graph, *order, is_wanted);
  const auto mixture_of = [&](std::size_t index, std::span<const Portion> drawn) {
    return Mixture{graph.records[index], drawn, kept[index].covered_centicarats, groups[graph.records[index].label]};
  };

  PortionSums drawn(groups);
  std::size_t kept_portions = 0;
  std::size_t multiplications = 0;
  for (const std::size_t index : *order) {
    if (!is_wanted[index] && kept[index].open_draws == 0) continue;
    const bool is_allocation = graph.records[index].is_allocation;
    KeptMixture& own = kept[index];
    drawn.clear();
    for (const TradeGraph::Draw& draw : graph.draws_of(index)) {
      KeptMixture& source = kept[draw.source];
      mixture_of(draw.source, source.drawn).divide_draw(draw.centicarats, [&](const Portion& portion) {
        drawn.add({portion.weight, portion.group, portion.is_allocated || is_allocation});
      });
      own.covered_centicarats = std::min(own.covered_centicarats + draw.centicarats, ledger::kWeightMaxCenticarats);
      multiplications += source.drawn.size();
      if (--source.open_draws != 0) continue;
      kept_portions -= source.drawn.capacity();
      source.drawn = std::vector<Portion>();
    }
    if (own.open_draws != 0) own.keep(drawn.sums());
    kept_portions += own.drawn.capacity();
    if (kept_portions * sizeof(Portion) > limits.mixture_bytes)
      return too_many_shares(limits.mixture_bytes, "bytes of memory");
    if (multiplications > limits.multiplications) return too_many_shares(limits.multiplications, "steps");
    if (is_wanted[index]) TRY(visit(index, mixture_of(index, drawn.sums())));
  }
  return {};
}

}  // namespace kimberlite::custody
