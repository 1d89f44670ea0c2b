// Computes the table `holdings`.
#include <algorithm>
#include <cstdint>
#include <map>
#include <string>
#include <unordered_set>
#include <utility>
#include <vector>

#include "node/custody/ancestry.h"
#include "node/custody/holdings.h"
#include "node/facts/phase.h"
#include "node/tables/custody/table_records.h"
#include "node/tables/custody/trade_tables.h"
#include "node/tables/custody/whole_trade.h"
#include "node/tables/sql_shorthands.h"
#include "proto/base/formats.h"

namespace kimberlite::tables {
namespace {

class HoldingRows final : public RowSource {
 public:
  HoldingRows(WholeTrade trade, WholeStock stock) : trade_(std::move(trade)), stock_(std::move(stock)) {
    for (std::size_t number = 0; number < trade_.packed_facts.size(); ++number) {
      RecordFacts& facts = facts_.emplace_back(trade_.packed_facts.name(number));
      const auto holder = stock_.holders.find(facts.importer);
      if (facts.is_received && holder != stock_.holders.end()) facts.participant = holder->second;
    }
  }

  /// Finds the rows. Call it once.
  Result<void> find(Database& database, const Followed& followed) {
    std::map<std::string_view, bool> by_state;
    std::vector<bool> is_in_use;
    for (const std::uint32_t number : trade_.facts) {
      const auto [known, is_new] = by_state.try_emplace(facts_[number].state);
      if (is_new)
        known->second = !facts::is_in_phase(known->first, {facts::kUnused, facts::kReturned, facts::kReplaced});
      is_in_use.push_back(known->second && !facts_[number].kind.empty());
    }
    TRY(mark_unreleased(database, is_in_use));
    const bool follows_origin = followed.kind == Followed::Kind::kOrigins;
    const std::string_view label = follows_origin ? followed.name : kFollowedLabel;
    TRY_ASSIGN(holdings_, custody::find_holdings(trade_.graph, label, is_in_use, stock_.left_centicarats));
    if (follows_origin) TRY(add_undeclaring_allocations(database, is_in_use));
    trade_.graph.draws = std::vector<custody::TradeGraph::Draw>();  // A download can keep the rows for minutes.
    std::map<std::string_view, std::vector<Row>> by_kind;
    for (const custody::Holding& holding : holdings_)
      by_kind[facts_[trade_.facts[holding.record]].kind].push_back({trade_.name_of(holding.record), &holding});
    for (auto& [kind, of_kind] : by_kind) {
      std::ranges::sort(of_kind, {}, &Row::name);
      rows_.insert(rows_.end(), of_kind.begin(), of_kind.end());
    }
    return {};
  }

  [[nodiscard]] std::size_t rows() const override { return rows_.size(); }
  [[nodiscard]] Value value(std::size_t row, std::size_t column) const override {
    const custody::Holding& holding = *rows_[row].holding;
    const RecordFacts& facts = facts_[trade_.facts[holding.record]];
    const auto text = [](std::string_view cell) { return cell.empty() ? Value() : Value(cell); };
    switch (static_cast<Column>(column)) {
      case Column::kKind:
        return facts.kind;
      case Column::kRecord:
        return rows_[row].name;
      case Column::kState:
        return text(facts.state);
      case Column::kExporter:
        return text(facts.exporter);
      case Column::kImporter:
        return text(facts.importer);
      case Column::kQuarter:
        return text(facts.quarter);
      case Column::kParticipant:
        return text(facts.participant);
      case Column::kWeight:
        return trade_.graph.records[holding.record].weight_centicarats;
      case Column::kCarats:
        return holding.certain.centicarats;
      case Column::kAllocatedCarats:
        return holding.allocated_centicarats;
      case Column::kPassedOn:
        return holding.certain.passed_on_centicarats;
      case Column::kWrittenOff:
        return holding.certain.written_off_centicarats;
      case Column::kLeft:
        return holding.certain.left_centicarats;
      case Column::kPossible:
        return holding.possible.centicarats;
      case Column::kPossibleWrittenOff:
        return holding.possible.written_off_centicarats;
      case Column::kPossibleLeft:
        return holding.possible.left_centicarats;
      case Column::kAllocated:
        return std::int64_t{holding.is_allocated ? 1 : 0};
      case Column::kInStock:
        return std::int64_t{stock_.left_centicarats[holding.record] > 0 ? 1 : 0};
    }
    return {};
  }

 private:
  /// In the order of holdings_table().
  enum class Column {
    kKind,
    kRecord,
    kState,
    kExporter,
    kImporter,
    kQuarter,
    kParticipant,
    kWeight,
    kCarats,
    kAllocatedCarats,
    kPassedOn,
    kWrittenOff,
    kLeft,
    kPossible,
    kPossibleWrittenOff,
    kPossibleLeft,
    kAllocated,
    kInStock
  };
  struct Row {
    std::string_view name;
    const custody::Holding* holding;
  };

  /// A certificate that has ended keeps the carats of its export note until they are released.
  Result<void> mark_unreleased(Database& database, std::vector<bool>& is_in_use) {
    constexpr const char* kSql = R"(
        SELECT key, replaces FROM certificates WHERE state IN states_in(unused, returned)
          AND (replaces IS NOT NULL OR key IN (SELECT key FROM export_notes)))";
    TRY_ASSIGN(Statement ended, database.prepare(expand_shorthands(kSql)));
    TableRecords records(database);
    for (;;) {
      TRY_ASSIGN(const bool has_row, ended.step());
      if (!has_row) return {};
      const custody::Goods goods{.name = ended.text(0), .replaces = ended.text(1)};
      std::unordered_set<std::string> replaced;
      TRY_ASSIGN(const custody::NamedDraws draws, custody::read_export_draws(records, goods, replaced));
      const std::uint32_t record = trade_.keys.number_of(goods.name);
      if (record >= is_in_use.size()) return custody::impossible_chain(goods.name);
      if (!draws.empty()) is_in_use[record] = true;
    }
  }

  /// An allocation has only the origins that it declares. If it drew on the stones without declaring their origin, it
  /// gets a row without carats, which shows where they went.
  Result<void> add_undeclaring_allocations(Database& database, const std::vector<bool>& is_in_use) {
    std::vector<bool> has_stones(is_in_use.size());
    for (const custody::Holding& holding : holdings_) has_stones[holding.record] = true;
    for (std::uint32_t record = 0; record < is_in_use.size(); ++record) {
      if (!is_in_use[record] || has_stones[record] || !trade_.graph.records[record].is_allocation) continue;
      TRY_ASSIGN(const bool drew_stones, draws_on_any(database, record, has_stones));
      if (drew_stones) holdings_.push_back({.record = record, .is_allocated = true});
    }
    return {};
  }

  /// The graph of an origin lacks the draws of allocations, so this reads them from the tables.
  Result<bool> draws_on_any(Database& database, std::uint32_t record, const std::vector<bool>& is_sought) {
    TRY_ASSIGN(auto sources, database.prepare_cached("SELECT number FROM certificates_sources WHERE key = ?"));
    sources.bind(0, trade_.name_of(record));
    for (;;) {
      TRY_ASSIGN(const bool has_row, sources.step());
      if (!has_row) return false;
      const std::uint32_t source = trade_.keys.number_of(sources.text_view(0));
      if (source >= is_sought.size()) return custody::impossible_chain(sources.text(0));
      if (is_sought[source]) return true;
    }
  }

  WholeTrade trade_;
  WholeStock stock_;
  std::vector<RecordFacts> facts_;
  std::vector<custody::Holding> holdings_;
  std::vector<Row> rows_;
};

/// An empty result for a mistyped area or licence would suggest that its stones are nowhere.
Result<void> require_followed(Database& database, const Condition& subject) {
  TRY_ASSIGN(Statement found,
             database.prepare(subject.column == "licence"
                                  ? "SELECT 1 FROM licences WHERE key = ?1"
                                  : "SELECT 1 FROM licences WHERE same_area(participant, area, ?1) UNION ALL "
                                    "SELECT 1 FROM closed_areas_closures WHERE same_area(key, zone, ?1) UNION ALL "
                                    "SELECT 1 FROM certificates WHERE same_area(exporter, zone, ?1)"));
  TRY_ASSIGN(const bool exists, found.bind(0, subject.value).step());
  if (exists) return {};
  return fail(Reason::NOT_FOUND, subject.column,
              "no record names the " + subject.column + " " + quoted_excerpt(subject.value),
              subject.column == "licence" ? "Check its spelling and its capital letters." : "Check its spelling.");
}

Result<Followed> followed_by(Database& database, const Query& query) {
  std::vector<Condition> subjects;
  std::vector<Condition> places;
  for (const Condition& condition : query.conditions)
    if (is_trade_argument(query, condition)) (condition.column == "mined_in" ? places : subjects).push_back(condition);
  if (subjects.size() != 1)
    return fail(Reason::BAD_REQUEST, "origin", "the table holdings follows one origin, mining area or licence",
                "Give exactly one of the conditions origin, area and licence, such as origin=ZW.");
  const Condition& subject = subjects.front();
  if (places.size() > (subject.column == "area" ? 1U : 0U))
    return fail(Reason::BAD_REQUEST, "mined_in", "names the participant of a mining area",
                "Give it at most once, and only with the condition area.");
  if (subject.column == "origin") {
    TRY_ASSIGN(std::string origin, parse_followed_origin(subject.value));
    return Followed{Followed::Kind::kOrigins, std::move(origin)};
  }
  TRY(require_followed(database, subject));
  if (subject.column == "licence") return Followed{Followed::Kind::kLicence, subject.value};
  if (places.empty()) return Followed{Followed::Kind::kArea, subject.value};
  TRY(explain_empty_result(database, query.table, computed_column("participant"), places.front()));
  return Followed{Followed::Kind::kArea, subject.value, places.front().value};
}

Result<TradeRows> holding_rows(Database& database, const Query& query) {
  TRY_ASSIGN(const Followed followed, followed_by(database, query));
  TRY_ASSIGN(auto read, read_trade_and_stock(database, followed));
  auto rows = std::make_unique<HoldingRows>(std::move(read.first), std::move(read.second));
  TRY(rows->find(database, followed));
  return TradeRows{std::move(rows)};
}

}  // namespace

const TradeTable& holdings_table() {
  static const TradeTable kTable{.name = "holdings",
                                 .columns = {{"kind", "TEXT", 1},
                                             {"record", "TEXT", 2},
                                             {"state", "TEXT"},
                                             {"exporter", "TEXT"},
                                             {"importer", "TEXT"},
                                             {"quarter", "TEXT"},
                                             {"participant", "TEXT"},
                                             {"weight_centicarats"},
                                             {"centicarats"},
                                             {"allocated_centicarats"},
                                             {"passed_on_centicarats"},
                                             {"written_off_centicarats"},
                                             {"left_centicarats"},
                                             {"possible_centicarats"},
                                             {"possible_written_off_centicarats"},
                                             {"possible_left_centicarats"},
                                             {"allocated"},
                                             {"in_stock"}},
                                 .arguments = {"origin", "area", "licence", "mined_in"},
                                 .rows = holding_rows};
  return kTable;
}

}  // namespace kimberlite::tables
