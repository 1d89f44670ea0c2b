#include "node/custody/mixtures.h"

#include <absl/numeric/int128.h>

#include <ranges>
#include <utility>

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
    weights_.resize(2 * count);
    is_used_.resize(2 * count);
    used_.resize(2 * count + 1);
    sums_.resize(2 * count);
  }

  // This is the innermost loop of the flows. It has no branch, because none could be predicted, and it needs all
  // registers.
  [[gnu::noinline]] void add_draw(const Mixture& source, std::int64_t centicarats, bool is_allocation) {
    std::size_t count = count_;
    source.divide_draw(centicarats, [&count, weights = weights_.data(), used = used_.data(), is_used = is_used_.data(),
                                     allocation = static_cast<std::uint32_t>(is_allocation)](const Portion& portion) {
      const std::uint32_t slot = 2 * portion.group + (static_cast<std::uint32_t>(portion.is_allocated) | allocation);
      weights[slot] += portion.weight;
      used[count] = slot;
      count += 1U - std::exchange(is_used[slot], 1U);
    });
    count_ = count;
  }

  /// Returns the sums that are at least `least`, and starts again. They are valid until the next call.
  std::span<const Portion> take(FineWeight least) {
    std::size_t taken = 0;
    for (const std::uint32_t slot : std::span(used_).first(std::exchange(count_, 0))) {
      if (weights_[slot] >= least) {
        Portion& sum = sums_[taken++];
        sum.weight = weights_[slot];
        sum.group = slot / 2;
        sum.is_allocated = slot % 2 != 0;
      }
      weights_[slot] = 0;
      is_used_[slot] = 0;
    }
    return std::span(sums_).first(taken);
  }
  [[nodiscard]] std::size_t size() const { return count_; }

 private:
  // Each group has two slots. The odd one is for its allocated carats.
  std::vector<FineWeight> weights_;
  std::vector<std::uint32_t> is_used_;
  std::vector<std::uint32_t> used_;  ///< Its first `count_` elements are the slots in use.
  std::vector<Portion> sums_;
  std::size_t count_{};
};

/// The binary places of a reach. They leave room for the weights of all records together.
constexpr int kReachPlaces = 56;

/// A record's mixture, which is kept until the last draw on it.
struct KeptMixture {
  /// An upper bound on the fraction of the record that the wanted records get, added up over all of them.
  absl::uint128 reach = 0;
  std::vector<Portion> drawn;
  std::int64_t covered_centicarats{};
  std::uint32_t open_draws{};
  bool is_negligible{};  ///< If so, it passes nothing on, and its ancestors need not be visited for it.

  /// Returns the weight below which a portion is negligible, if the record has this many.
  [[nodiscard]] FineWeight least_of(std::size_t portions) const {
    return portions <= kCompletePortionsMax ? 0 : (fine_weight(1) << (kReachPlaces - kNegligiblePlaces)) / reach;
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
    // Until the division, the reach is a sum of carats. The ones prevent divisions by zero.
    own.is_negligible = !is_wanted[index] && own.reach < absl::uint128{1} << (kReachPlaces - kNegligiblePlaces);
    if (own.is_negligible) continue;
    own.reach = own.reach / held_centicarats(record.weight_centicarats, 1, record.used_centicarats()) + 1;
    own.reach += absl::uint128{is_wanted[index] ? 1 : 0} << kReachPlaces;
    for (const TradeGraph::Draw& draw : graph.draws_of(index)) {
      kept[draw.source].reach += own.reach * draw.centicarats;
      ++kept[draw.source].open_draws;
    }
  }
  return kept;
}

/// Mixing mostly waits for memory, and records are mostly visited in the order of their indexes.
[[gnu::always_inline]] inline void prefetch_sources(const TradeGraph& graph, const std::vector<KeptMixture>& kept,
                                                    std::size_t next) {
  constexpr std::size_t kRecordsAhead = 4;
  constexpr std::size_t kPrefetchedPortionsMax = 32;
  if (next + kRecordsAhead >= kept.size()) return;
  for (const TradeGraph::Draw& draw : graph.draws_of(next + kRecordsAhead)) {
    __builtin_prefetch(&kept[draw.source].drawn);
    __builtin_prefetch(&graph.records[draw.source]);
  }
  for (const TradeGraph::Draw& draw : graph.draws_of(next))
    for (std::size_t at = 0; at < std::min(kept[draw.source].drawn.size(), kPrefetchedPortionsMax); at += 2)
      __builtin_prefetch(&kept[draw.source].drawn[at]);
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
    if (kept[index].is_negligible || (!is_wanted[index] && kept[index].open_draws == 0)) continue;
    KeptMixture& own = kept[index];
    prefetch_sources(graph, kept, index + 1);
    for (const TradeGraph::Draw& draw : graph.draws_of(index)) {
      KeptMixture& source = kept[draw.source];
      const bool is_allocation = graph.records[index].is_allocation && !graph.records[draw.source].is_mined_part;
      if (!source.is_negligible) drawn.add_draw(mixture_of(draw.source, source.drawn), draw.centicarats, is_allocation);
      own.covered_centicarats = std::min(own.covered_centicarats + draw.centicarats, ledger::kWeightMaxCenticarats);
      multiplications += source.drawn.size();
      if (--source.open_draws != 0) continue;
      kept_portions -= source.drawn.capacity();
      source.drawn = std::vector<Portion>();
    }
    const std::span<const Portion> portions = drawn.take(own.least_of(drawn.size()));
    if (own.open_draws != 0) own.drawn.assign(portions.begin(), portions.end());
    kept_portions += own.drawn.capacity();
    if (kept_portions * sizeof(Portion) > limits.mixture_bytes)
      return too_many_shares(limits.mixture_bytes, "bytes of memory");
    if (multiplications > limits.multiplications) return too_many_shares(limits.multiplications, "steps");
    if (is_wanted[index]) TRY(visit(index, mixture_of(index, portions)));
  }
  return {};
}

}  // namespace kimberlite::custody
