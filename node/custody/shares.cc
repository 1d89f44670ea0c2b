#include "node/custody/shares.h"

#include <absl/strings/str_replace.h>
#include <absl/strings/str_split.h>

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "node/ledger/lookups/closed_areas.h"

namespace kimberlite::custody {
namespace {

constexpr std::int64_t kWholeInBasisPoints = 10'000;

struct ShareGroup {
  FineShare share = {};
  std::string origins = {};  ///< Empty unless the shares are by origin.

  void add(const Step& step, FineWeight part) { share.add(part, step.goods.has_allocated_sources); }
};
/// Ordered by name, which decides ties in rounding.
using ShareGroups = std::map<std::string, ShareGroup>;

FineWeight share_brought_by(const Step& step) {
  return step.is_entry ? step.tracked : step.uncovered;
}

bool has_tracked_path(const Step& step) {
  return !step.is_beyond_allocation || step.tracked != 0;
}

/// Returns true if some of the step's carats cannot be followed to an earlier record.
bool ends_at(const Step& step) {
  return has_tracked_path(step) && (step.draws.empty() || step.uncovered != 0);
}

// A declared set stays one group, such as "BW or NA", because the ledger does not record how it divides.
ShareGroups shares_by_origin(const Ancestry& ancestry) {
  ShareGroups groups;
  // The certificate's set can hold more than the entries do: it counts mixed goods of older rules versions as unknown.
  std::set<std::string> missing = absl::StrSplit(ancestry.front().goods.origins, "; ");
  for (const Step& step : ancestry) {
    if (!step.brings_goods()) continue;
    if (!has_tracked_path(step)) {
      // A correction can give an allocated source an origin that the re-export does not declare.
      for (const auto origin : absl::StrSplit(step.goods.origins, "; ")) missing.emplace(origin);
      continue;
    }
    ShareGroup& group = groups[origin_share_name(step.goods.origins)];
    group.add(step, share_brought_by(step));
    group.origins = step.goods.origins;
  }
  for (const auto& [name, group] : groups)
    for (const auto origin : absl::StrSplit(group.origins, "; ")) missing.erase(std::string(origin));
  for (const std::string& origin : missing) groups[origin].origins = origin;
  return groups;
}

std::string voucher_group_of(const Goods& goods) {
  if (goods.has_allocated_sources) return std::string(kAllocatedShare);
  return goods.added.empty() ? goods.vouched_by : std::string(kAddedStockShare);
}

ShareGroups shares_by_voucher(const Ancestry& ancestry) {
  ShareGroups groups;
  for (const Step& step : ancestry)
    if (step.brings_goods() && has_tracked_path(step))
      groups[voucher_group_of(step.goods)].add(step, share_brought_by(step));
  return groups;
}

ShareGroups shares_by_zone(const Ancestry& ancestry) {
  const auto code_of = [](const Step& step) {
    return ledger::area_code(step.note.kind.empty() ? step.goods.exporter : step.note.participant, step.goods.zone);
  };
  std::map<std::string, std::set<std::string>> spellings;
  for (const Step& step : ancestry)
    if (ends_at(step) && !step.goods.zone.empty()) spellings[code_of(step)].insert(step.goods.zone);
  ShareGroups groups;
  for (const Step& step : ancestry)
    if (ends_at(step))
      groups[step.goods.zone.empty() ? std::string(kUnknownShare) : *spellings.at(code_of(step)).begin()].add(
          step, step.uncovered);
  return groups;
}

/// Groups the goods by how far back their records go.
ShareGroups shares_by_reach(const Ancestry& ancestry) {
  ShareGroups groups;
  for (const Step& step : ancestry) {
    if (!ends_at(step)) continue;
    const std::string_view reach = step.note.kind == "production" && !step.note.is_licence_cancelled ? "mine"
                                   : step.goods.origins.ends_with(kUnknownShare)                     ? kUnknownShare
                                   : step.goods.has_allocated_sources                                ? kAllocatedShare
                                                                                                     : "country";
    groups[std::string(reach)].add(step, step.uncovered);
  }
  return groups;
}

void append_shares(std::vector<Share>& all, std::int64_t weight, std::string_view kind, const ShareGroups& groups) {
  std::vector<FineWeight> shares;
  shares.reserve(groups.size());
  for (const auto& [name, group] : groups) shares.push_back(group.share.weight);
  const std::vector<std::int64_t> centicarats = round_to_total(shares, weight);
  for (std::size_t index = 0; index < shares.size(); ++index)
    shares[index] = fraction_of(fine_weight(kWholeInBasisPoints), centicarats[index], weight);
  const std::vector<std::int64_t> basis_points = round_to_total(shares, kWholeInBasisPoints);

  std::map<std::pair<std::int64_t, std::size_t>, Share> sorted;
  for (const auto& [name, group] : groups) {
    const std::size_t index = sorted.size();
    sorted[{-centicarats[index], index}] = {kind,
                                            name,
                                            group.origins,
                                            centicarats[index],
                                            basis_points[index],
                                            group.share.allocated_part_of(centicarats[index])};
  }
  for (auto& [order, share] : sorted) all.push_back(std::move(share));
}

}  // namespace

std::string origin_share_name(std::string_view origins) {
  return absl::StrReplaceAll(std::string(origins), {{"; ", std::string(kOriginSeparator)}});
}

bool share_has_origin(std::string_view name, std::string_view origin) {
  const std::vector<std::string> origins = absl::StrSplit(std::string(name), std::string(kOriginSeparator));
  return std::ranges::contains(origins, origin);
}

std::int64_t FineShare::allocated_part_of(std::int64_t centicarats) const {
  return allocated == weight ? centicarats : std::min(nearest_centicarats(allocated), centicarats);
}

std::vector<Share> shares_of(const Ancestry& ancestry) {
  const std::int64_t weight = ancestry.front().goods.weight_centicarats;
  std::vector<Share> all;
  append_shares(all, weight, "origin", shares_by_origin(ancestry));
  append_shares(all, weight, "voucher", shares_by_voucher(ancestry));
  append_shares(all, weight, "zone", shares_by_zone(ancestry));
  append_shares(all, weight, "reach", shares_by_reach(ancestry));
  return all;
}

}  // namespace kimberlite::custody
