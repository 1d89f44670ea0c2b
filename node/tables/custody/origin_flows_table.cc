// Computes the table `origin_flows`.
#include <absl/numeric/int128.h>
#include <absl/strings/str_split.h>

#include <algorithm>
#include <compare>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <utility>

#include "node/custody/origin_flows.h"
#include "node/custody/shares.h"
#include "node/tables/custody/trade_tables.h"
#include "node/tables/custody/whole_trade.h"
#include "node/tables/origins/flow_summary.h"
#include "proto/base/text_normalization.h"

namespace kimberlite::tables {
namespace {

struct FlowRoute {
  std::string quarter;
  std::string exporter;
  std::string importer;

  [[nodiscard]] std::string_view year() const { return std::string_view(quarter).substr(0, 4); }
  auto operator<=>(const FlowRoute&) const = default;
};
/// The number of each route.
using FlowRoutes = std::map<FlowRoute, std::uint32_t>;
/// The first and last quarter of each span in which the ledger has only a part of a participant's trade.
using PartialQuarters = std::multimap<std::string, std::pair<std::string, std::string>>;

/// The flows of a smaller ledger are calculated so quickly that keeping them gains nothing.
constexpr std::size_t kRecordsOfKeptFlowsMin = 20'000;

struct RouteFlows {
  std::vector<std::string> inputs;  ///< The block and the conditions that determine the other members.
  FlowRoutes routes = {};
  custody::OriginFlows flows = {};
  std::map<std::size_t, std::string> presented_twice = {};  ///< The ids of those shipments, by their record.
};

class OriginFlowRows final : public RowSource {
 public:
  /// Keeps the flows whose origin is marked in `is_shown`.
  OriginFlowRows(std::shared_ptr<const RouteFlows> all, const PartialQuarters& partial,
                 const std::vector<bool>& is_shown)
      : all_(std::move(all)) {
    for (const auto& [route, number] : all_->routes) {
      const auto [first, last] = partial.equal_range(route.exporter);
      const bool is_partial = std::any_of(first, last, [&](const auto& span) {
        return span.second.first <= route.quarter && route.quarter <= span.second.second;
      });
      for (const custody::OriginFlow& flow : all_->flows.routes[number])
        if (is_shown[flow.origin]) rows_.push_back({&route, &flow, is_partial});
    }
  }

  [[nodiscard]] std::size_t rows() const override { return rows_.size(); }
  [[nodiscard]] Value value(std::size_t row, std::size_t column) const override {
    const auto& [route, flow, is_partial] = rows_[row];
    const std::string_view origin = all_->flows.origins[flow->origin];
    switch (static_cast<Column>(column)) {
      case Column::kYear:
        return route->year();
      case Column::kQuarter:
        return route->quarter;
      case Column::kExporter:
        return route->exporter;
      case Column::kImporter:
        return route->importer;
      case Column::kOrigin:
        return origin;
      case Column::kCarats:
        return flow->centicarats;
      case Column::kGrouped:
        return origin.contains(custody::kOriginSeparator) ? flow->centicarats : 0;
      case Column::kAllocated:
        return flow->allocated_centicarats;
      case Column::kConfirmed:
        return flow->confirmed_centicarats;
      case Column::kPartial:
        return is_partial ? Value(std::string_view("partial")) : Value();
    }
    return {};
  }

 private:
  /// In the order of origin_flows_table().
  enum class Column {
    kYear,
    kQuarter,
    kExporter,
    kImporter,
    kOrigin,
    kCarats,
    kGrouped,
    kAllocated,
    kConfirmed,
    kPartial
  };
  struct Row {
    const FlowRoute* route;
    const custody::OriginFlow* flow;
    bool is_partial;
  };

  std::shared_ptr<const RouteFlows> all_;
  std::vector<Row> rows_;
};

/// Returns true if SQL would drop the route's rows, so that they need not be computed.
bool excludes_route(const Condition& condition, const FlowRoute& route) {
  std::string_view cell;
  if (condition.column == "year") cell = route.year();
  if (condition.column == "quarter") cell = route.quarter;
  if (condition.column == "exporter") cell = route.exporter;
  if (condition.column == "importer") cell = route.importer;
  if (cell.empty() || cell == condition.value) return false;
  return condition.kind != (cell < condition.value ? Condition::Kind::kTo : Condition::Kind::kFrom);
}

/// Returns the shipment of each record that the query counts, and numbers their routes in `routes`.
std::vector<std::optional<custody::Shipment>> select_shipments(const WholeTrade& trade, const Query& query,
                                                               FlowRoutes& routes) {
  std::vector<std::optional<custody::Shipment>> by_facts(trade.packed_facts.size());
  for (std::size_t number = 0; number < by_facts.size(); ++number) {
    const RecordFacts facts(trade.packed_facts.name(number));
    const FlowRoute route{std::string(facts.quarter), std::string(facts.exporter), std::string(facts.importer)};
    const auto excludes = [&](const Condition& condition) { return excludes_route(condition, route); };
    if (facts.quarter.empty() || std::ranges::any_of(query.conditions, excludes)) continue;
    const auto numbered = routes.try_emplace(route, static_cast<std::uint32_t>(routes.size())).first;
    by_facts[number] = custody::Shipment{numbered->second, facts.is_received};
  }
  std::vector<std::optional<custody::Shipment>> shipments;
  shipments.reserve(trade.facts.size());
  for (const std::uint32_t facts : trade.facts) shipments.push_back(by_facts[facts]);
  return shipments;
}

/// Marks the shipments whose number was presented twice, and returns their ids by record.
Result<std::map<std::size_t, std::string>> mark_presented_twice(
    Database& database, WholeTrade& trade, std::vector<std::optional<custody::Shipment>>& shipments) {
  TRY_ASSIGN(Statement rows, database.prepare("SELECT key FROM main.duplicate_certificates"));
  std::map<std::size_t, std::string> ids;
  auto more = rows.step();
  for (; more && *more; more = rows.step()) {
    const std::size_t record = trade.keys.number_of(rows.text_view(0));
    if (record >= shipments.size()) continue;
    if (auto& shipment = shipments[record]) shipment->is_presented_twice = true;
    ids.emplace(record, rows.text(0));
  }
  TRY(more);
  return ids;
}

/// `is_shown` marks the origins that the query selects.
FlowSummary summarize_flows(const RouteFlows& all, const std::vector<bool>& is_shown) {
  constexpr int kWholeBasisPoints = 10'000;
  std::vector<std::int64_t> by_origin(all.flows.origins.size());
  for (const auto& route : all.flows.routes)
    for (const custody::OriginFlow& flow : route) custody::add_to_flow(by_origin[flow.origin], flow.centicarats);
  FlowSummary summary;
  for (std::size_t origin = 0; origin < by_origin.size(); ++origin) {
    const std::string& name = all.flows.origins[origin];
    custody::add_to_flow(summary.all_centicarats, by_origin[origin]);
    if (name == custody::kUnknownShare)
      custody::add_to_flow(summary.unknown_centicarats, by_origin[origin]);
    else if (custody::share_has_origin(name, custody::kUnknownShare))
      custody::add_to_flow(summary.possibly_unknown_centicarats, by_origin[origin]);
  }
  if (const std::int64_t whole = summary.all_centicarats; whole > 0)
    summary.unknown_basis_points =
        static_cast<std::int64_t>((absl::uint128(summary.unknown_centicarats) * kWholeBasisPoints + whole / 2) / whole);

  std::set<std::string> ids;
  for (const custody::ShippedShare& share : all.flows.presented_twice) {
    if (!is_shown[share.origin]) continue;
    custody::add_to_flow(summary.presented_twice_centicarats, share.centicarats);
    ids.insert(all.presented_twice.at(share.record));
  }
  summary.presented_twice_certificates = static_cast<std::int64_t>(ids.size());
  summary.presented_twice_ids.assign(ids.begin(), ids.end());
  summary.presented_twice_ids.resize(std::min(ids.size(), kFlowSummaryIdsMax));
  return summary;
}

Result<PartialQuarters> read_partial_quarters(Database& database) {
  TRY_ASSIGN(Statement rows, database.prepare("SELECT code, first_partial, last_partial FROM partial_quarters"));
  PartialQuarters quarters;
  auto more = rows.step();
  for (; more && *more; more = rows.step()) quarters.emplace(rows.text(0), std::pair(rows.text(1), rows.text(2)));
  TRY(more);
  return quarters;
}

/// Keeps the last result, because a page's chart, its rows, its CSV and each origin all need the same calculation.
Result<std::shared_ptr<const RouteFlows>> route_flows(Database& database, const Query& query) {
  static std::shared_ptr<const RouteFlows> last;  // compute_trade_rows() admits one thread at a time.
  // While this statement is open, all others read the same block.
  TRY_ASSIGN(Statement block, database.prepare("SELECT chain_id, height FROM tables"));
  TRY(block.step());
  RouteFlows result{{block.text(0), block.text(1)}};
  for (const Condition& condition : query.conditions)
    if (condition.column != "origin")
      result.inputs.insert(result.inputs.end(),
                           {condition.column, std::to_string(static_cast<int>(condition.kind)), condition.value});
  if (last && last->inputs == result.inputs) return last;
  last.reset();
  TRY_ASSIGN(WholeTrade trade, read_international_trade(database));
  auto shipments = select_shipments(trade, query, result.routes);
  TRY_ASSIGN(result.presented_twice, mark_presented_twice(database, trade, shipments));
  TRY_ASSIGN(result.flows, custody::sum_origin_flows(trade.graph, shipments));
  auto shared = std::make_shared<const RouteFlows>(std::move(result));
  if (trade.facts.size() >= kRecordsOfKeptFlowsMin) last = shared;
  return shared;
}

Result<TradeRows> origin_flow_rows(Database& database, const Query& query) {
  std::vector<std::string> origins;
  for (const Condition& condition : query.conditions) {
    if (condition.column != "origin") continue;
    for (const auto text : absl::StrSplit(to_upper_ascii(condition.value), to_upper_ascii(custody::kOriginSeparator))) {
      TRY_ASSIGN(std::string origin, parse_followed_origin(std::string(text)));
      origins.push_back(std::move(origin));
    }
  }
  TRY_ASSIGN(const auto flows, route_flows(database, query));
  TRY_ASSIGN(const PartialQuarters partial, read_partial_quarters(database));
  std::vector<bool> is_shown;
  for (const std::string& name : flows->flows.origins)
    is_shown.push_back(
        std::ranges::all_of(origins, [&](const std::string& one) { return custody::share_has_origin(name, one); }));
  return TradeRows{std::make_unique<OriginFlowRows>(flows, partial, is_shown), summarize_flows(*flows, is_shown)};
}

}  // namespace

const TradeTable& origin_flows_table() {
  static const TradeTable kTable{.name = "origin_flows",
                                 .columns = {{"year", "TEXT"},
                                             {"quarter", "TEXT", 1},
                                             {"exporter", "TEXT", 2},
                                             {"importer", "TEXT", 3},
                                             {"origin", "TEXT", 4},
                                             {"centicarats"},
                                             {"grouped_centicarats"},
                                             {"allocated_centicarats"},
                                             {"confirmed_centicarats"},
                                             {"coverage", "TEXT"}},
                                 .arguments = {"origin"},
                                 .rows = origin_flow_rows};
  return kTable;
}

}  // namespace kimberlite::tables
