#include "node/custody/holdings.h"

#include <array>
#include <cstddef>
#include <optional>
#include <string>

#include "node/custody/mixtures.h"
#include "node/custody/shares.h"

namespace kimberlite::custody {
namespace {

constexpr std::uint32_t kCertainGroup = 0;
constexpr std::uint32_t kPossibleGroup = 1;
using SoughtShares = std::array<FineShare, 2>;

// Each figure is the difference between two running totals. If the stock were divided on its own, a heavier receipt
// would scale the sources up.
std::optional<Holding> holding_in(std::size_t record, const Mixture& mixture, std::int64_t left_centicarats) {
  if (mixture.drawn.empty() && mixture.own_group == kNoGroup) return std::nullopt;
  Holding holding{.record = static_cast<std::uint32_t>(record)};
  bool has_share = false;
  const auto into = [&](SoughtShares& shares) {
    return [&](const Portion& portion) {
      shares.at(portion.group).add(portion.weight, portion.is_allocated);
      has_share = true;
      if (portion.is_allocated) holding.is_allocated = true;
    };
  };
  SoughtShares declared{};
  SoughtShares drawn{};
  SoughtShares used{};
  SoughtShares stocked{};
  mixture.divide_weight(into(declared));
  mixture.divide_draw(mixture.record.drawn_centicarats, into(drawn));
  mixture.divide_draw(mixture.record.used_centicarats(), into(used));
  mixture.divide_draw(mixture.record.used_centicarats() + left_centicarats, into(stocked));
  if (!has_share) return std::nullopt;
  const auto carats_of = [&](std::uint32_t group) {
    const auto in = [&](const SoughtShares& shares) { return nearest_centicarats(shares.at(group).weight); };
    return HeldCarats{in(declared), in(drawn), in(used)-in(drawn), in(stocked)-in(used)};
  };
  holding.certain = carats_of(kCertainGroup);
  holding.possible = carats_of(kPossibleGroup);
  holding.allocated_centicarats = declared[kCertainGroup].allocated_part_of(holding.certain.centicarats);
  return holding;
}

}  // namespace

Result<std::vector<Holding>> find_holdings(const TradeGraph& graph, std::string_view sought,
                                           const std::vector<bool>& is_wanted,
                                           const std::vector<std::int64_t>& left_centicarats) {
  std::vector<std::uint32_t> groups(graph.labels.size(), kNoGroup);
  for (std::size_t label = 0; label < groups.size(); ++label) {
    const std::string name = origin_share_name(graph.labels.name(label));
    if (share_has_origin(name, sought)) groups[label] = name == sought ? kCertainGroup : kPossibleGroup;
  }
  std::vector<Holding> holdings;
  const auto add = [&](std::size_t record, const Mixture& mixture) -> Result<void> {
    if (const auto holding = holding_in(record, mixture, left_centicarats[record])) holdings.push_back(*holding);
    return {};
  };
  TRY(visit_mixtures(graph, groups, is_wanted, {}, add));
  return holdings;
}

}  // namespace kimberlite::custody
