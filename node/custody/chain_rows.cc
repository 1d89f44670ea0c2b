#include "node/custody/chain_rows.h"

#include <boost/json.hpp>
#include <map>
#include <tuple>
#include <utility>

#include "node/custody/shares.h"

namespace kimberlite::custody {
namespace {

using boost::json::value;

std::string kind_of_step(const Step& step) {
  if (step.note_depth > 0) return step.note.kind;
  if (step.is_mined_part) return "mined_part";
  if (step.goods.vouched_by == kNotTraced) return std::string(kNotTraced);
  return step.goods.state.empty() ? "lot" : "certificate";
}

/// The cells of `custody_links` that describe a link and not its record.
struct LinkCells {
  const char* side;
  const Step* linked = nullptr;
  value drawn_centicarats = nullptr;
  FineWeight share = 0;
  bool is_allocated{};
  value unlisted_centicarats = nullptr;
};

value cell_if(bool is_set, std::int64_t number = 1) {
  return is_set ? value(number) : value();
}

boost::json::array link_row(const Step& step, const LinkCells& link) {
  const Goods& goods = step.goods;
  const Note& note = step.note;
  const std::string kind = kind_of_step(step);
  const std::int64_t weight = step.note_depth > 0 ? note.weight_centicarats : goods.weight_centicarats;
  const auto flag = [&](bool is_set) { return kind == "certificate" ? value(is_set ? 1 : 0) : value(); };
  const bool has_write_offs = goods.written_off_centicarats != 0;
  return {link.side,
          kind,
          goods.name,
          link.linked != nullptr ? kind_of_step(*link.linked) : "",
          link.linked != nullptr ? link.linked->goods.name : "",
          link.drawn_centicarats,
          nearest_centicarats(link.share),
          nearest_centicarats(step.share),
          weight > 0 ? value(weight) : value(),
          link.unlisted_centicarats,
          step.is_entry || goods.has_allocated_sources || link.linked == nullptr ? goods.origins : "",
          goods.vouched_by,
          goods.receipt_vouched_by,
          goods.state,
          goods.exporter,
          goods.importer,
          goods.issue_date,
          goods.printed_number,
          flag(goods.is_contested),
          flag(goods.is_presented_twice),
          step.note_depth > 0 ? note.participant : goods.holder,
          goods.zone,
          note.licence,
          note.licence_kind,
          note.holder,
          note.mined,
          note.licence_revoked,
          note.buyer_signed,
          cell_if(link.is_allocated),
          cell_if(goods.has_allocated_sources),
          cell_if(has_write_offs, goods.drawn_centicarats),
          cell_if(has_write_offs, goods.written_off_centicarats),
          has_write_offs ? value(goods.left_centicarats()) : value(),
          goods.added,
          goods.motion,
          goods.cause,
          goods.ban_exception};
}

}  // namespace

ChainRows share_rows(const Ancestry& ancestry) {
  ChainRows table{
      {"number", "kind", "name", "origins", "centicarats", "basis_points", "method", "allocated_centicarats"}};
  for (const Share& share : shares_of(ancestry))
    table.rows.push_back(boost::json::array{ancestry.front().goods.name, std::string(share.kind), share.name,
                                            share.origins, share.centicarats, share.basis_points,
                                            "in proportion to weight",
                                            cell_if(share.allocated_centicarats != 0, share.allocated_centicarats)});
  return table;
}

ChainRows mining_rows(const Ancestry& ancestry) {
  std::multimap<std::tuple<int, std::string_view, std::string_view>, boost::json::array> sorted;
  const auto add = [&](int depth, const Step& step, std::string_view drawn_by, const value& drawn, FineWeight share,
                       bool is_allocated) {
    const Note& note = step.note;
    sorted.emplace(
        std::tuple(depth, drawn_by, std::string_view(step.goods.name)),
        boost::json::array{depth, depth == 0 ? "certificate" : note.kind, step.goods.name, std::string(drawn_by), drawn,
                           nearest_centicarats(share), note.licence, note.licence_kind, note.holder, step.goods.zone,
                           note.mined, note.licence_revoked, cell_if(is_allocated)});
  };
  for (const Step& step : ancestry) {
    const bool has_export_note = step.is_entry && !step.draws.empty();
    if (has_export_note) add(0, step, "", nullptr, step.share, step.is_beyond_allocation);
    if (!has_export_note && step.note.kind.empty()) continue;
    for (const Step::Draw& draw : step.draws)
      add(step.note_depth + 1, ancestry[draw.source], step.goods.name, draw.centicarats, draw.share, draw.is_allocated);
  }
  ChainRows table{{"depth", "kind", "record", "drawn_by", "drawn_centicarats", "share_centicarats", "licence",
                   "licence_kind", "holder", "zone", "mined", "licence_revoked", "allocated"}};
  for (auto& [order, row] : sorted) table.rows.push_back(std::move(row));
  return table;
}

ChainRows link_rows(const Ancestry& ancestry, const Reexports& reexports) {
  // clang-format off
  ChainRows table{{"side", "kind", "record", "linked_kind", "linked_record", "drawn_centicarats", "share_centicarats",
                   "record_share_centicarats", "weight_centicarats", "unlisted_centicarats", "origins", "vouched_by",
                   "receipt_vouched_by", "state", "exporter", "importer", "issue_date", "printed_number", "contested",
                   "presented_twice", "participant", "zone", "licence", "licence_kind", "holder", "mined",
                   "licence_revoked", "buyer_signed", "allocated", "sources_allocated", "reexported_centicarats",
                   "written_off_centicarats", "left_centicarats", "added", "motion", "cause", "ban_exception"}};
  // clang-format on
  const Step& subject = ancestry.front();
  table.rows.push_back(
      link_row(subject, {"subject", nullptr, nullptr, subject.share, false, reexports.unlisted_centicarats.front()}));
  for (const Step& step : ancestry)
    for (const Step::Draw& draw : step.draws) {
      const value drawn = step.goods.replaced_by.empty() ? value(draw.centicarats) : value();
      table.rows.push_back(link_row(ancestry[draw.source], {"source", &step, drawn, draw.share, draw.is_allocated}));
    }
  for (std::size_t index = 1; index < reexports.steps.size(); ++index)
    for (const Step::Draw& draw : reexports.steps[index].draws)
      table.rows.push_back(
          link_row(reexports.steps[index], {"reexport", &reexports.steps[draw.source], draw.centicarats, draw.share,
                                            draw.is_allocated, reexports.unlisted_centicarats[index]}));
  return table;
}

ChainRows correction_rows(const std::vector<Correction>& corrections) {
  // clang-format off
  ChainRows table{{"kind", "record", "correction", "action", "step", "applied", "signed_by", "cause", "widens",
                   "removed_origins", "before_state", "before_importer", "before_weight_centicarats",
                   "before_received_centicarats", "before_zone", "before_licence",
                   "before_origins", "before_licence_kind", "before_holder", "before_until_date", "before_cancelled",
                   "before_allocated", "before_ship_date", "before_mined_date", "before_revoked",
                   "after_state", "after_importer",
                   "after_weight_centicarats", "after_received_centicarats", "after_zone", "after_licence",
                   "after_origins", "after_licence_kind", "after_holder", "after_until_date", "after_cancelled",
                   "after_allocated", "after_ship_date", "after_mined_date", "after_revoked"}};
  // clang-format on
  const auto weight = [](std::int64_t centicarats) { return centicarats == 0 ? value() : value(centicarats); };
  for (const Correction& one : corrections) {
    boost::json::array row{one.record.kind, one.record.name, one.id,    one.action,         one.step,
                           one.applied,     one.signed_by,   one.cause, one.widens ? 1 : 0, one.removed_origins};
    for (const CorrectedFacts* facts : {&one.before, &one.after})
      row.insert(row.end(),
                 {facts->state, facts->importer, weight(facts->weight_centicarats), weight(facts->received_centicarats),
                  facts->zone, facts->licence, facts->origins, facts->licence_kind, facts->holder, facts->until_date,
                  facts->is_cancelled ? 1 : 0, facts->has_allocated_sources ? 1 : 0, facts->ship_date,
                  facts->mined_date, facts->is_revoked ? 1 : 0});
    table.rows.push_back(std::move(row));
  }
  return table;
}

}  // namespace kimberlite::custody
