#include "node/custody/ancestry.h"

#include <algorithm>
#include <optional>
#include <ranges>
#include <span>
#include <unordered_map>
#include <unordered_set>
#include <utility>

#include "node/custody/traversal.h"
#include "node/ledger/lookups/amounts.h"
#include "proto/base/decimal.h"

namespace kimberlite::custody {
namespace {

class AncestryReader {
 public:
  AncestryReader(RecordSource& source, const ChainLimits& limits, bool reads_all_origins)
      : source_(source), limits_(limits), reads_all_origins_(reads_all_origins) {}

  Result<Ancestry> read(const std::string& id) {
    TRY(read_certificates(id));
    if (steps_.empty()) return impossible_chain(id);
    link_certificates();
    TRY(read_export_notes());
    TRY(read_trade_notes());
    return std::move(steps_);
  }

 private:
  using Indexes = std::unordered_map<std::string, std::size_t>;

  [[nodiscard]] bool is_full() const { return steps_.size() >= limits_.records || draw_count_ >= limits_.draws; }

  // Each request covers a whole generation, because the tables compute a trader's row filter again for each request.
  Result<void> read_certificates(const std::string& id) {
    std::unordered_set<std::string> requested{id};
    std::vector<std::string> next{id};
    const auto add = [&](Goods goods) {
      // A replacement takes over the sources of the lost certificate.
      if (!goods.replaced_by.empty()) goods.sources = {{goods.replaced_by, 1}};
      for (const auto& [name, centicarats] : goods.sources)
        if (requested.insert(name).second) next.push_back(name);
      draw_count_ += goods.sources.size();
      certificates_.emplace(goods.name, steps_.size());
      const bool is_entry = goods.sources.empty() && goods.mined_centicarats == 0;
      steps_.push_back({.goods = std::move(goods), .is_entry = is_entry});
      return !is_full();
    };
    while (!next.empty() && !is_full())
      TRY(source_.read_goods(std::exchange(next, {}), reads_all_origins_ || steps_.empty(), add));
    return {};
  }

  void link_certificates() {
    for (std::size_t index = 0, count = steps_.size(); index < count; ++index) {
      if (steps_[index].goods.mined_centicarats != 0 && steps_[index].goods.replaced_by.empty()) link_mined_part(index);
      std::optional<std::size_t> not_traced;
      for (const auto& [name, centicarats] : std::exchange(steps_[index].goods.sources, {})) {
        const auto found = certificates_.find(name);
        if (found == certificates_.end() && !not_traced) {
          not_traced = steps_.size();
          Goods hidden{steps_[index].goods.name, steps_[index].goods.origins, std::string(kNotTraced)};
          steps_.push_back({.goods = std::move(hidden), .is_entry = true});
        }
        steps_[index].draws.push_back({found == certificates_.end() ? *not_traced : found->second, centicarats});
      }
    }
  }

  /// The zone and the export note describe only the mined part, so they pass to its step.
  void link_mined_part(std::size_t index) {
    Goods& certificate = steps_[index].goods;
    Goods mined{.name = certificate.name,
                .origins = certificate.mined_origin,
                .vouched_by = certificate.vouched_by,
                .weight_centicarats = certificate.mined_centicarats,
                .is_production = true,
                .zone = std::exchange(certificate.zone, {}),
                .replaces = certificate.replaces,
                .exporter = certificate.exporter};
    steps_[index].draws.push_back({steps_.size(), mined.weight_centicarats});
    steps_.push_back({.goods = std::move(mined), .is_entry = true, .is_mined_part = true});
    ++draw_count_;
  }

  /// Adds draws on notes to a step. Notes that are new to the ancestry are appended, and are read later.
  void link_notes(std::size_t index, const NamedDraws& draws) {
    for (const auto& [name, centicarats] : draws) {
      const auto [note, is_new] = notes_.try_emplace(name, steps_.size());
      if (is_new) steps_.push_back({.goods = {name}, .note_depth = steps_[index].note_depth + 1});
      steps_[index].draws.push_back({note->second, centicarats});
    }
    draw_count_ += draws.size();
  }

  Result<void> read_export_notes() {
    first_note_ = steps_.size();
    for (std::size_t index = 0; index < first_note_ && !is_full(); ++index) {
      if (!steps_[index].is_entry || !steps_[index].goods.is_production) continue;
      TRY_ASSIGN(const NamedDraws draws, read_export_draws(source_, steps_[index].goods, replaced_));
      link_notes(index, draws);
    }
    return {};
  }

  Result<void> read_trade_notes() {
    for (std::size_t index = first_note_; index < steps_.size(); ++index) {
      TRY_ASSIGN(std::optional<Note> note, source_.read_note(steps_[index].goods.name));
      if (!note) continue;
      // The area of a buyer's licence does not tell where the goods were mined.
      if (note->kind == "production") steps_[index].goods.zone = note->area;
      if (!is_full()) link_notes(index, note->sources);
      steps_[index].note = *std::move(note);
    }
    return {};
  }

  RecordSource& source_;
  ChainLimits limits_;
  bool reads_all_origins_;
  Ancestry steps_;
  Indexes certificates_;  ///< Includes the lots. A note may have the same name as either.
  Indexes notes_;
  std::unordered_set<std::string> replaced_;
  std::size_t first_note_{};
  std::size_t draw_count_{};
};

/// Returns the carats that are known to have left each step. An importer can receive, and then use, more than was
/// declared. That does not count for the traced certificate and its replacements, whose declared weight is divided.
std::vector<std::int64_t> taken_centicarats(const Ancestry& steps) {
  std::vector<std::int64_t> taken(steps.size());
  for (const Step& step : steps) {
    if (!step.goods.replaced_by.empty()) continue;
    // A voided certificate's draw is no longer part of its source's total.
    for (const Step::Draw& draw : step.draws)
      taken[draw.source] =
          std::max({taken[draw.source], steps[draw.source].goods.used_centicarats(), draw.centicarats});
  }
  return taken;
}

/// Visits each step once, after all steps that draw on it, so that its share is complete when it is divided.
Result<void> divide_among_sources(Ancestry& steps) {
  const auto order = sources_first(steps.size(), [&](std::size_t index) { return std::span(steps[index].draws); });
  if (!order || order->back() != 0) return impossible_chain(steps.front().goods.name);
  steps.front().share = fine_weight(steps.front().goods.weight_centicarats);
  steps.front().tracked = steps.front().share;
  const std::vector<std::int64_t> taken = taken_centicarats(steps);
  for (const std::size_t index : std::views::reverse(*order)) {
    Step& step = steps[index];
    const auto is_allocation = [&](const Step::Draw& draw) {
      return step.goods.has_allocated_sources && !steps[draw.source].is_mined_part;
    };
    std::int64_t total = 0;
    std::int64_t tracked_total = 0;
    for (const Step::Draw& draw : step.draws) {
      const std::optional<std::int64_t> sum = checked_add(total, draw.centicarats);
      if (!sum || draw.centicarats <= 0) return impossible_chain(step.goods.name);
      total = *sum;
      if (!is_allocation(draw)) tracked_total += draw.centicarats;
    }
    const std::int64_t whole =
        step.goods.replaced_by.empty() ? held_centicarats(step.goods.weight_centicarats, total, taken[index]) : total;
    step.uncovered = tracked_total == 0 ? step.tracked : fraction_of(step.tracked, whole - tracked_total, whole);
    for (Step::Draw& draw : step.draws) {
      draw.share = fraction_of(step.share, draw.centicarats, whole);
      draw.is_allocated = is_allocation(draw) || step.is_beyond_allocation;
      Step& source = steps[draw.source];
      source.share += draw.share;
      if (draw.is_allocated) source.is_beyond_allocation = true;
      if (!is_allocation(draw))
        source.tracked += draw.is_allocated ? fraction_of(step.tracked, draw.centicarats, whole) : draw.share;
    }
  }
  return {};
}

Result<Ancestry> read_and_divide(RecordSource& source, const std::string& id, const ChainLimits& limits,
                                 bool reads_all_origins) {
  TRY_ASSIGN(Ancestry ancestry, AncestryReader(source, limits, reads_all_origins).read(id));
  const std::int64_t weight = ancestry.front().goods.weight_centicarats;
  if (weight <= 0 || weight > ledger::kWeightMaxCenticarats) return impossible_chain(id);
  TRY(divide_among_sources(ancestry));
  return ancestry;
}

}  // namespace

Result<NamedDraws> read_export_draws(RecordSource& source, const Goods& certificate,
                                     std::unordered_set<std::string>& replaced) {
  TRY_ASSIGN(std::optional<NamedDraws> draws, source.read_export_note(certificate.name));
  std::string lost = certificate.replaces;
  for (int step = 0; !draws && !lost.empty() && step < kReplacementsMax; ++step) {
    // A certificate is replaced only once. Forged records could otherwise have one large record read many times.
    if (!replaced.insert(lost).second) return impossible_chain(lost);
    TRY_ASSIGN(draws, source.read_export_note(lost));
    if (draws) break;
    TRY_ASSIGN(lost, source.read_replaced(lost));
  }
  return std::move(draws).value_or(NamedDraws());
}

Result<Ancestry> read_ancestry(RecordSource& source, const std::string& id, const ChainLimits& limits) {
  TRY_ASSIGN(Ancestry ancestry, read_and_divide(source, id, limits, /*reads_all_origins=*/false));
  // The origins of re-exports are long lists, and are needed only for carats that cannot be followed further.
  const auto lacks_origins = [](const Step& step) { return step.brings_goods() && step.goods.origins.empty(); };
  if (std::ranges::none_of(ancestry, lacks_origins)) return ancestry;
  return read_and_divide(source, id, limits, /*reads_all_origins=*/true);
}

}  // namespace kimberlite::custody
