#include "node/custody/reexports.h"

#include <algorithm>
#include <span>
#include <unordered_map>
#include <utility>

#include "node/custody/traversal.h"
#include "node/ledger/lookups/amounts.h"

namespace kimberlite::custody {
namespace {

using StepIndexes = std::unordered_map<std::string, std::size_t>;

Result<StepIndexes> read_generations(RecordSource& source, const ChainLimits& limits, std::vector<Step>& steps) {
  StepIndexes indexes{{steps.front().goods.name, 0}};
  std::vector<std::string> drawn_on;
  if (steps.front().goods.drawn_centicarats > 0) drawn_on.push_back(steps.front().goods.name);
  std::size_t draw_count = 0;
  const auto has_room = [&] { return steps.size() < limits.records && draw_count < limits.draws; };
  const auto add = [&](Goods goods) {
    if (goods.drawn_centicarats > 0) drawn_on.push_back(goods.name);
    draw_count += goods.sources.size();
    indexes.emplace(goods.name, steps.size());
    steps.push_back({.goods = std::move(goods)});
    return has_room();
  };
  while (!drawn_on.empty() && has_room()) {
    TRY_ASSIGN(auto names, source.find_reexports(std::exchange(drawn_on, {}), limits.records));
    std::erase_if(names, [&](const std::string& name) { return indexes.contains(name); });
    TRY(source.read_goods(names, /*needs_origins=*/false, add));
  }
  return indexes;
}

/// An importer can weigh more than the exporter declared, and can then use more than the certificate's weight.
std::int64_t base_centicarats(const Goods& goods) {
  return std::max(goods.weight_centicarats, goods.used_centicarats());
}

/// Visits each step once, after all of its sources, so that their shares are complete.
Result<void> divide_among_reexports(Reexports& reexports) {
  std::vector<Step>& steps = reexports.steps;
  for (std::size_t index = 0; index < steps.size(); ++index) {
    if (index != 0 && steps[index].draws.empty()) return impossible_chain(steps.front().goods.name);
    for (const Step::Draw& draw : steps[index].draws) {
      std::int64_t& unlisted = reexports.unlisted_centicarats[draw.source];
      if (draw.centicarats <= 0 || draw.centicarats > unlisted) return impossible_chain(steps[index].goods.name);
      unlisted -= draw.centicarats;
    }
  }
  const std::int64_t base = base_centicarats(steps.front().goods);
  if (base > ledger::kWeightMaxCenticarats) return impossible_chain(steps.front().goods.name);
  steps.front().share = fine_weight(base);
  const auto order = sources_first(steps.size(), [&](std::size_t index) { return std::span(steps[index].draws); });
  if (!order) return impossible_chain(steps.front().goods.name);
  for (const std::size_t index : *order) {
    Step& step = steps[index];
    for (Step::Draw& draw : step.draws) {
      const Step& drawn_on = steps[draw.source];
      draw.share = fraction_of(drawn_on.share, draw.centicarats, base_centicarats(drawn_on.goods));
      step.share += draw.share;
      draw.is_allocated = step.goods.has_allocated_sources || drawn_on.is_beyond_allocation;
      if (draw.is_allocated) step.is_beyond_allocation = true;
    }
  }
  return {};
}

}  // namespace

const Step& current_certificate(const Ancestry& ancestry) {
  const Step* current = &ancestry.front();
  // An ancestry has no cycles, so the loop ends.
  while (!current->goods.replaced_by.empty()) {
    const Step& successor = ancestry[current->draws.front().source];
    if (successor.goods.vouched_by == kNotTraced) break;
    current = &successor;
  }
  return *current;
}

Result<Reexports> read_reexports(RecordSource& source, const Ancestry& ancestry, const ChainLimits& limits) {
  Reexports reexports;
  reexports.steps.push_back({.goods = current_certificate(ancestry).goods});
  TRY_ASSIGN(const StepIndexes indexes, read_generations(source, limits, reexports.steps));
  for (Step& step : reexports.steps) {
    reexports.unlisted_centicarats.push_back(step.goods.drawn_centicarats);
    for (const auto& [name, centicarats] : std::exchange(step.goods.sources, {}))
      if (const auto found = indexes.find(name); found != indexes.end())
        step.draws.push_back({found->second, centicarats});
  }
  TRY(divide_among_reexports(reexports));
  return reexports;
}

}  // namespace kimberlite::custody
