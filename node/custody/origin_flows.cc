#include "node/custody/origin_flows.h"

#include <algorithm>
#include <bit>
#include <cstddef>
#include <limits>
#include <utility>

#include "node/custody/mixtures.h"
#include "node/custody/shares.h"

namespace kimberlite::custody {
namespace {

/// Totals stop here, so that many certificates of the largest weight cannot overflow them.
constexpr std::int64_t kFlowMaxCenticarats = std::numeric_limits<std::int64_t>::max() / 2;

/// Adds shipments to their routes. It reuses its lists, because allocating them would take longer than filling them.
class FlowAdder {
 public:
  explicit FlowAdder(std::size_t origin_count) : by_origin_(origin_count), present_(origin_count / kBits + 1) {}

  void add(const Mixture& mixture, bool is_confirmed, std::vector<OriginFlow>& flows) {
    divide(mixture);
    const std::vector<std::int64_t> rounded = round_to_total(shares_, mixture.record.weight_centicarats);
    auto flow = flows.begin();
    for (std::size_t index = 0; index < origins_.size(); ++index) {
      const std::uint32_t origin = origins_[index];
      const FineShare share = std::exchange(by_origin_[origin], {});
      if (rounded[index] == 0) continue;
      while (flow != flows.end() && flow->origin < origin) ++flow;
      if (flow == flows.end() || flow->origin != origin) {
        flow = flows.insert(flow, {.origin = origin});
        ++flow_count_;
      }
      add_to_flow(flow->centicarats, rounded[index]);
      if (share.allocated != 0) add_to_flow(flow->allocated_centicarats, share.allocated_part_of(rounded[index]));
      if (is_confirmed) add_to_flow(flow->confirmed_centicarats, rounded[index]);
    }
  }
  [[nodiscard]] std::size_t flow_count() const { return flow_count_; }

 private:
  static constexpr std::uint32_t kBits = 64;

  /// Lists the shares in the order of their names, which decides ties in rounding.
  void divide(const Mixture& mixture) {
    mixture.divide_weight([this](const Portion& portion) {
      by_origin_[portion.group].add(portion.weight, portion.is_allocated);
      present_[portion.group / kBits] |= std::uint64_t{1} << (portion.group % kBits);
    });
    origins_.clear();
    shares_.clear();
    // Among n shares, a remainder below 1/n is never rounded up. The factor 2 is a margin for the losses of division.
    const FineWeight least = fine_weight(1) / (2 * (mixture.drawn.size() + 1));
    for (std::uint32_t word = 0; word < present_.size(); ++word)
      for (std::uint64_t bits = std::exchange(present_[word], 0); bits != 0; bits &= bits - 1) {
        const std::uint32_t origin = word * kBits + static_cast<std::uint32_t>(std::countr_zero(bits));
        if (by_origin_[origin].weight < least) {
          by_origin_[origin] = {};
          continue;
        }
        origins_.push_back(origin);
        shares_.push_back(by_origin_[origin].weight);
      }
  }

  std::vector<FineShare> by_origin_;
  std::vector<std::uint64_t> present_;  ///< One bit for each origin, which saves sorting them.
  std::vector<std::uint32_t> origins_;
  std::vector<FineWeight> shares_;
  std::size_t flow_count_{};
};

}  // namespace

void add_to_flow(std::int64_t& total, std::int64_t centicarats) {
  total = std::min(total + centicarats, kFlowMaxCenticarats);
}

Result<OriginFlows> sum_origin_flows(const TradeGraph& graph, const std::vector<std::optional<Shipment>>& shipments,
                                     const TradeLimits& limits) {
  OriginFlows flows;
  std::vector<std::uint32_t> groups(graph.labels.size());
  // Either separator sorts before every letter, so lists of origins are in the same order as their names.
  for (const std::uint32_t label : graph.labels.sorted()) {
    groups[label] = static_cast<std::uint32_t>(flows.origins.size());
    flows.origins.push_back(origin_share_name(graph.labels.name(label)));
  }
  std::vector<bool> is_shipment;
  is_shipment.reserve(shipments.size());
  for (const std::optional<Shipment>& shipment : shipments) is_shipment.push_back(shipment.has_value());
  FlowAdder adder(groups.size());
  const auto add = [&](std::size_t record, const Mixture& mixture) -> Result<void> {
    const Shipment& shipment = shipments[record].value();
    if (shipment.route >= flows.routes.size()) flows.routes.resize(shipment.route + 1);
    adder.add(mixture, shipment.is_confirmed, flows.routes[shipment.route]);
    if (shipment.is_presented_twice) {
      std::vector<OriginFlow> own;
      adder.add(mixture, shipment.is_confirmed, own);
      for (const OriginFlow& flow : own) flows.presented_twice.push_back({record, flow.origin, flow.centicarats});
    }
    if (adder.flow_count() > limits.flow_rows) return too_many_shares(limits.flow_rows, "rows");
    return {};
  };
  TRY(visit_mixtures(graph, groups, is_shipment, limits, add));
  return flows;
}

}  // namespace kimberlite::custody
