// Tests the shares on graphs that are written directly into the tables. The test oracle lists every path, and
// multiplies exact fractions along it.
#include <absl/strings/str_cat.h>
#include <absl/strings/str_split.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <boost/multiprecision/cpp_int.hpp>
#include <map>
#include <optional>
#include <random>
#include <string>
#include <utility>
#include <vector>

#include "node/custody/ancestry.h"
#include "node/custody/mixtures.h"
#include "node/custody/origin_flows.h"
#include "node/ledger/lookups/amounts.h"
#include "node/tables/custody/statements.h"
#include "node/tables/custody/table_records.h"
#include "node/tables/custody/whole_trade.h"
#include "tests/unit/custody/table_lines.h"
#include "tests/unit/tables/handmade_tables.h"
#include "tests/world/events.h"

namespace kimberlite::tables {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;
using Fraction =
    boost::multiprecision::number<boost::multiprecision::cpp_rational_backend, boost::multiprecision::et_off>;

struct GraphNode {
  std::string number;
  std::int64_t weight{};
  std::vector<std::pair<std::size_t, std::int64_t>> draws = {};
  std::map<std::string, std::string> names = {};  ///< For a node without draws, the name of its share of each kind.
};
using Graph = std::vector<GraphNode>;

void follow_every_path(const Graph& graph, std::size_t at, const Fraction& carats, const std::string& kind,
                       std::map<std::string, Fraction>& exact) {
  if (graph[at].draws.empty()) exact[graph[at].names.at(kind)] += carats;
  for (const auto& [source, drawn] : graph[at].draws)
    follow_every_path(graph, source, carats * drawn / graph[at].weight, kind, exact);
}

/// Expects `rounded` to be the best rounding of `exact`: no centicarat would be better placed in another share.
void expect_best_rounding(const std::map<std::string, Fraction>& exact,
                          const std::map<std::string, std::int64_t>& rounded) {
  ASSERT_EQ(rounded.size(), exact.size());
  Fraction total_error = 0;
  for (const auto& [name, share] : exact) {
    const Fraction error = rounded.at(name) - share;
    total_error += error;
    for (const auto& [other, other_share] : exact) {
      const Fraction gap = error - (rounded.at(other) - other_share);
      EXPECT_TRUE(gap < 1 || (gap == 1 && name < other)) << name << " has a centicarat that belongs to " << other;
    }
  }
  EXPECT_TRUE(total_error == 0);
}

class SharesTest : public HandmadeTablesTest {
 protected:
  SharesTest() : HandmadeTablesTest("2008-01-01T00:00:00Z") {
    for (const SchemaObject& object : expected_schema())
      if (object.kind == "trigger") run("DROP TRIGGER " + object.name);
  }

  /// Inserts a certificate. `origins` has the form "BW or NA or unknown".
  void insert(const std::string& number, std::int64_t weight, const std::string& origins,
              const std::vector<test::Draw>& draws = {}, const std::string& voucher = "exporter") {
    std::string sql = absl::StrCat(
        "INSERT INTO certificates (key, number, state, weight_centicarats, vouched_by, unknown_origin) VALUES ('",
        number, "', '", number, "', 'confirmed', ", weight, ", '", voucher, "', ", origins.contains("unknown") ? 1 : 0,
        ");");
    int entry = 0;
    for (const auto code : absl::StrSplit(origins, " or "))
      if (code != "unknown")
        absl::StrAppend(&sql, "INSERT INTO certificates_origins VALUES ('", number, "', ", entry++, ", '", code, "');");
    for (const test::Draw& draw : draws)
      absl::StrAppend(&sql, "INSERT INTO certificates_sources VALUES ('", number, "', ", entry++, ", '", draw.number,
                      "', ", draw.weight_centicarats, ");");
    run(sql);
    if (!draws.empty()) run("UPDATE certificates SET basis = 'reexport' WHERE key = '" + number + "'");
  }

  Graph insert_random_graph(std::uint64_t seed) {
    constexpr std::size_t kEntries = 5;
    constexpr std::size_t kNodes = 13;
    const std::vector<std::string> declared{"AO", "BW", "NA", "RU", "ZA", "BW or NA", "BW or unknown", "unknown"};
    std::mt19937_64 random(seed);
    // Small weights cause many ties, and the largest ones test for overflow.
    const std::uint64_t drawn_max = std::vector<std::uint64_t>{3, 100'000, ledger::kWeightMaxCenticarats / 4}[seed % 3];
    Graph graph;
    std::vector<std::string> origins;
    for (std::size_t index = 0; index < kNodes; ++index) {
      GraphNode node{test::certificate_number("BW", seed * kNodes + index)};
      std::vector<test::Draw> draws;
      for (std::uint64_t count = index < kEntries ? 0 : 1 + random() % 4; count > 0; --count) {
        const std::size_t source = random() % index;
        node.draws.emplace_back(source, 1 + random() % std::min<std::uint64_t>(drawn_max, graph[source].weight));
        draws.push_back({graph[node.draws.back().first].number, node.draws.back().second});
        node.weight += node.draws.back().second;
      }
      if (draws.empty()) {
        node.weight = ledger::kWeightMaxCenticarats;
        node.names["origin"] = declared[random() % declared.size()];
        node.names["voucher"] = random() % 2 == 0 ? "exporter" : "importer_only";
      }
      // The set of a re-export adds no rows if it is part of the union, so that of its first source is enough.
      origins.push_back(draws.empty() ? node.names["origin"] : origins[node.draws.front().first]);
      insert(node.number, node.weight, origins.back(), draws, draws.empty() ? node.names["voucher"] : "exporter");
      graph.push_back(std::move(node));
    }
    return graph;
  }

  Lines shares(const std::string& number, const std::string& kind = "origin") {
    Lines of_kind;
    for (const std::string& line : lines("shares?number=" + number, {"kind", "name", "centicarats", "basis_points"}))
      if (line.starts_with(kind + "|")) of_kind.push_back(line.substr(kind.size() + 1));
    return of_kind;
  }
  Lines lines(const std::string& target, const Lines& columns) {
    return table_lines(*database_, {access::AccessScope::kEverything}, target, columns);
  }

  /// Inserts `levels` pairs of certificates, each of which draws on both of the pair before. Returns the last number.
  std::string insert_ladder(std::uint64_t levels) {
    run("BEGIN");
    const auto number = [](std::uint64_t index) { return test::certificate_number("AE", index); };
    insert(number(0), 400, "BW");
    insert(number(1), 400, "NA");
    for (std::uint64_t index = 2; index < 2 * levels; ++index)
      insert(number(index), 300, "BW or NA", {{number(index / 2 * 2 - 2), 100}, {number(index / 2 * 2 - 1), 200}});
    run("COMMIT");
    return number(2 * levels - 1);
  }
};

class SharedFlowsTest : public SharesTest {
 protected:
  /// Ships each certificate on a route of its own.
  void ship_all() {
    run("UPDATE certificates SET shipped = '2007-01-01', exporter = key, importer = 'IN';"
        "INSERT INTO packed_certificates SELECT * FROM packed_certificates_counted");
  }
  void expect_flows_equal_shares(const std::string& number) {
    Lines expected;
    for (const std::string& share : shares(number))
      if (!share.contains("|0|")) expected.push_back(share.substr(0, share.rfind('|')));
    EXPECT_THAT(lines("origin_flows?limit=1000&exporter=" + number, {"origin", "centicarats"}),
                testing::UnorderedElementsAreArray(expected))
        << number;
  }
};

TEST_F(SharedFlowsTest, TiesAndTheLargestWeightsAreRoundedAlike) {
  Lines numbers{insert_ladder(100)};
  run("BEGIN");
  for (std::uint64_t seed = 0; seed < 45; ++seed) numbers.push_back(insert_random_graph(seed).back().number);
  ship_all();
  for (const std::string& number : numbers) expect_flows_equal_shares(number);
}

TEST_F(SharedFlowsTest, NegligibleTracesChangeNoShare) {
  run("BEGIN");
  Lines mixes{"IN-0"};
  insert(mixes.back(), 1'000'000'000, "AA");
  for (std::size_t step = 1; step < 24 * custody::kCompletePortionsMax; ++step) {
    const std::string origin{static_cast<char>('A' + step / 26), static_cast<char>('A' + step % 26)};
    insert(origin, 400'000'001, origin);
    mixes.push_back(absl::StrCat("IN-", step));
    insert(mixes.back(), 1'000'000'000, origin, {{mixes[step - 1], 599'999'999}, {origin, 400'000'001}});
  }
  ship_all();
  for (std::size_t step = 0; step < mixes.size(); step += 10) expect_flows_equal_shares(mixes[step]);
}

// Each certificate draws on the next row, so every batch names records of the following one.
TEST_F(SharedFlowsTest, LedgerOfSeveralBatchesIsReadWholeForEachBlock) {
  run("UPDATE tables SET chain_id = 'large', height = 1");
  run("WITH RECURSIVE n(i) AS (SELECT 100001 UNION ALL SELECT i + 1 FROM n WHERE i < 130000) "
      "INSERT INTO packed_certificates (issued, number, facts, origins, goods) "
      "SELECT '', i, 'certificate,2007Q1,AE,IN,confirmed,1', iif(i = 130000, 'ZW', NULL), "
      "'7 7 0 0 ' || iif(i = 130000, '', (i + 1) || ' 7') FROM n");
  EXPECT_EQ(lines("origin_flows", {"origin", "centicarats"}), Lines{"ZW|210000"});
  run("UPDATE packed_certificates SET origins = 'BW' WHERE origins = 'ZW'");
  EXPECT_EQ(lines("origin_flows?origin=ZW", {"centicarats"}), Lines{"210000"}) << "kept for the same block";
  run("UPDATE tables SET height = 2");
  EXPECT_EQ(lines("origin_flows?year=2008", {"origin"}), Lines{});
  EXPECT_EQ(lines("origin_flows", {"origin", "centicarats"}), Lines{"BW|210000"});
  run("UPDATE tables SET height = 3; DELETE FROM packed_certificates");
  EXPECT_EQ(lines("origin_flows", {"origin"}), Lines{});
}

TEST_F(SharedFlowsTest, ALimitOrACycleIsAnError) {
  insert_ladder(5);
  ship_all();
  custody::TradeGraph graph = read_international_trade(*database_).value().graph;
  const std::vector<std::optional<custody::Shipment>> all(graph.records.size(), custody::Shipment());
  ASSERT_TRUE(custody::sum_origin_flows(graph, all));
  for (const auto limit : {&custody::TradeLimits::mixture_bytes, &custody::TradeLimits::flow_rows,
                           &custody::TradeLimits::multiplications}) {
    custody::TradeLimits limits;
    limits.*limit = 1;
    EXPECT_EQ(custody::sum_origin_flows(graph, all, limits).error().reason, Reason::OVERLOADED);
  }
  graph.draws.front().source = graph.draws.back().source;
  EXPECT_EQ(custody::sum_origin_flows(graph, all).error().reason, Reason::BAD_REQUEST);
}

TEST_F(SharesTest, MatchExactFractionsOnRandomGraphs) {
  constexpr std::uint64_t kSeeds = 150;
  run("BEGIN");
  for (std::uint64_t seed = 0; seed < kSeeds; ++seed) {
    const Graph graph = insert_random_graph(seed);
    for (const char* kind : {"origin", "voucher"}) {
      SCOPED_TRACE(absl::StrCat("seed ", seed, ", by ", kind));
      std::map<std::string, Fraction> exact;
      follow_every_path(graph, graph.size() - 1, graph.back().weight, kind, exact);
      std::map<std::string, std::int64_t> centicarats;
      std::map<std::string, std::int64_t> basis_points;
      std::map<std::string, Fraction> exact_points;
      for (const std::string& line : shares(graph.back().number, kind)) {
        const Lines cells = absl::StrSplit(line, '|');
        centicarats[cells[0]] = std::stoll(cells[1]);
        basis_points[cells[0]] = std::stoll(cells[2]);
        exact_points[cells[0]] = Fraction(centicarats[cells[0]]) * 10'000 / graph.back().weight;
      }
      expect_best_rounding(exact, centicarats);
      expect_best_rounding(exact_points, basis_points);
    }
  }
}

TEST_F(SharesTest, TheFirstNameWinsATie) {
  for (const std::string code : {"ZA", "BW", "NA"}) insert(code + "-0000001", 100, code);
  insert("AE-0000001", 300, "BW or NA or ZA", {{"ZA-0000001", 100}, {"NA-0000001", 100}, {"BW-0000001", 100}});
  insert("IN-0000001", 101, "BW or NA or ZA", {{"AE-0000001", 101}});
  EXPECT_THAT(shares("IN-0000001"), ElementsAre("BW|34|3367", "NA|34|3366", "ZA|33|3267"));
}

TEST_F(SharesTest, KeepAnOriginWhoseShareRoundsToZero) {
  constexpr std::int64_t kMost = ledger::kWeightMaxCenticarats;
  insert("BW-0000001", kMost, "BW");
  insert("AE-0000000", 1, "RU");
  // Each mixing dilutes the last one by the largest possible factor.
  for (std::uint64_t index = 1; index <= 4; ++index)
    insert(test::certificate_number("AE", index), kMost, "BW or RU",
           {{"BW-0000001", kMost - 1}, {test::certificate_number("AE", index - 1), 1}});
  EXPECT_THAT(shares("AE-0000001"), ElementsAre("BW|99999999999998|10000", "RU|1|0"));
  EXPECT_THAT(shares("AE-0000004"), ElementsAre("BW|99999999999999|10000", "RU|0|0"));
}

TEST_F(SharesTest, DoNotWalkEveryPathAndGoDeeperThanTheSteps) {
  const std::string last = insert_ladder(500);
  EXPECT_THAT(shares(last), ElementsAre("NA|200|6667", "BW|100|3333"));
  const Lines steps = lines("trace?number=" + last, {"depth", "continues"});
  ASSERT_EQ(steps.size(), 1U + 2 * kTraceDepthMax);
  EXPECT_THAT(Lines(steps.begin(), steps.begin() + 3), ElementsAre("-20|1", "-20|1", "-19|0"));
  EXPECT_EQ(lines("trace?number=AE-0000000", {"depth", "continues"}).back(), "20|1");
}

TEST_F(SharesTest, SourcesBeyondTheLimitsAreNotTraced) {
  const std::string last = insert_ladder(10);
  for (const custody::ChainLimits& limits : {custody::ChainLimits{.records = 5}, custody::ChainLimits{.draws = 10}}) {
    TableRecords records(*database_);
    const custody::Ancestry ancestry = custody::read_ancestry(records, last, limits).value();
    custody::FineWeight total = 0;
    for (const custody::Step& step : ancestry) {
      if (!step.is_entry) continue;
      EXPECT_EQ(step.goods.vouched_by, custody::kNotTraced);
      EXPECT_EQ(step.goods.origins, "BW; NA");
      total += step.share;
    }
    EXPECT_EQ(ancestry.size(), 7U);
    EXPECT_EQ(custody::nearest_centicarats(total), 300);
  }
}

/// Follows every path forward from the node `at`, of whose goods the fraction `purity` is traced.
void follow_every_reexport(const Graph& graph, std::size_t at, const Fraction& purity,
                           std::map<std::string, Fraction>& exact) {
  for (std::size_t next = at + 1; next < graph.size(); ++next) {
    std::int64_t drawn_later = 0;
    for (const GraphNode& later : graph)
      for (const auto& [source, drawn] : later.draws) drawn_later += source == next ? drawn : 0;
    for (const auto& [source, drawn] : graph[next].draws) {
      if (source != at) continue;
      exact[graph[next].number] += purity * drawn;
      follow_every_reexport(graph, next, purity * drawn / std::max(graph[next].weight, drawn_later), exact);
    }
  }
}

TEST_F(SharesTest, OfReexportsMatchExactFractionsOnRandomGraphs) {
  run("BEGIN");
  std::size_t compared = 0;
  // Every third seed has weights so large that their sums exceed what a certificate can have.
  for (const std::uint64_t seed : {0, 1, 3, 4, 6, 7, 9, 10, 12, 13, 15, 16}) {
    const Graph graph = insert_random_graph(seed);
    run("UPDATE certificates SET drawn_centicarats = (SELECT sum(centicarats) FROM draws WHERE source = "
        "certificates.key)");
    std::map<std::string, Fraction> exact;
    follow_every_reexport(graph, 0, 1, exact);
    std::map<std::string, std::int64_t> listed;
    for (const std::string& line :
         lines("custody_links?number=" + graph[0].number, {"side", "record", "record_share_centicarats"}))
      if (const Lines cells = absl::StrSplit(line, '|'); cells[0] == "reexport")
        listed[cells[1]] = std::stoll(cells[2]);
    ASSERT_EQ(listed.size(), exact.size()) << seed;
    for (const auto& [number, share] : exact) EXPECT_TRUE(2 * abs(listed.at(number) - share) <= 1) << number;
    compared += exact.size();
  }
  EXPECT_GT(compared, 30U);
}

TEST_F(SharesTest, RejectRecordsThatTheRulesCannotWrite) {
  insert("AE-0000001", 100, "BW", {{"AE-0000002", 100}});
  insert("AE-0000002", 100, "BW", {{"AE-0000001", 100}});
  insert("AE-0000003", 100, "BW", {{"AE-0000001", 100}});
  insert("AE-0000004", 100, "BW", {{"AE-0000005", 0}});
  insert("AE-0000005", ledger::kWeightMaxCenticarats + 1, "BW");
  for (const std::string number : {"AE-0000001", "AE-0000003", "AE-0000004", "AE-0000005"})
    EXPECT_THAT(lines("shares?number=" + number, {}), ElementsAre(HasSubstr("that the rules do not allow"))) << number;
}

TEST_F(SharesTest, ALongTraceHasPages) {
  run("BEGIN");
  insert("BW-0000001", 100'000, "BW");
  for (std::uint64_t index = 1; index <= kRowsMax + 1; ++index)
    insert(test::certificate_number("AE", index), 1, "BW", {{"BW-0000001", 1}});
  const QueryResult first = run_query(*database_, parse_query("trace?number=BW-0000001").value()).value();
  EXPECT_EQ(first.rows.size(), kRowsMax);
  EXPECT_THAT(lines(first.next, {"number"}), ElementsAre("AE-0001000", "AE-0001001"));
}

constexpr const char* kReleasedDrawsView =
    "DROP VIEW draws; CREATE VIEW draws AS SELECT s.key AS number, s.number AS source, s.weight_centicarats AS "
    "centicarats FROM certificates_sources s JOIN certificates c ON c.key = s.key "
    "WHERE c.state NOT IN ('voided', 'expired', 'returned', 'replaced')";

TEST_F(SharesTest, AFileOfAnOlderReleaseCanBeTraced) {
  run(kReleasedDrawsView);
  insert("BW-0000001", 100, "unknown");
  insert("AE-0000001", 100, "unknown", {{"BW-0000001", 100}});
  run("UPDATE certificates SET origin = 'BW'; DROP TABLE certificates_origins; DROP TABLE lots_origins;"
      "CREATE TABLE older AS SELECT key, state, exporter, importer, basis, origin, weight_centicarats, received, "
      "received_centicarats, drawn_centicarats, replaces, replaced_by, zone, issue_date FROM certificates; DROP TABLE "
      "certificates;"
      "PRAGMA legacy_alter_table = ON; ALTER TABLE older RENAME TO certificates");
  EXPECT_THAT(lines("trace?number=AE-0000001", {"number", "origins", "vouched_by", "contested"}),
              ElementsAre("BW-0000001|BW|exporter|0", "AE-0000001|BW|exporter|0"));
  EXPECT_THAT(shares("AE-0000001"), ElementsAre("BW|100|10000"));
}

TEST_F(SharesTest, AFileWithoutTheColumnsOfRulesVersion5CanBeTraced) {
  run(kReleasedDrawsView);
  insert("BW-0000001", 100, "BW");
  insert("AE-0000001", 100, "BW", {{"BW-0000001", 100}});
  for (const auto& [table, columns] :
       {std::pair<std::string, std::string>{
            "certificates",
            "state, exporter, importer, basis, received, received_centicarats, replaces, replaced_by, zone, "
            "issue_date, "
            "vouched_by, receipt_vouched_by, presented_twice, printed_number, contest_at"},
        {"lots", "holder"}})
    run(absl::StrCat(
        "CREATE TABLE older AS SELECT key, origin, unknown_origin, weight_centicarats, drawn_centicarats, ", columns,
        " FROM ", table, "; DROP TABLE ", table, "; PRAGMA legacy_alter_table = ON; ALTER TABLE older RENAME TO ",
        table));
  EXPECT_THAT(lines("trace?number=AE-0000001", {"number", "allocated", "left_centicarats"}),
              ElementsAre("BW-0000001||", "AE-0000001||"));
  EXPECT_THAT(shares("AE-0000001"), ElementsAre("BW|100|10000"));
}

TEST_F(SharesTest, FindsANumberWithOtherLeadingZeros) {
  insert("AO-0000123-IN", 100, "AO");
  insert("NA-00000123-IN", 100, "NA");
  run("UPDATE certificates SET printed_number = replace(key, '-IN', ''); UPDATE network SET rules_number = 5");
  EXPECT_THAT(lines("trace?number=AO-00000123", {"number"}), ElementsAre("AO-0000123-IN"));
  EXPECT_THAT(lines("trace?number=NA-0000123-IN", {"number"}), ElementsAre("NA-00000123-IN"));
}

TEST_F(SharesTest, NoStatementScansAStoredTable) {
  using enum access::AccessScope;
  for (const access::Reader& reader :
       {access::Reader{kEverything}, {kWithoutDollars, "WDC"}, {kOwnParcels, "BW", "T"}}) {
    Database database = open_as(folder_.path() / "tables.sqlite", reader);
    Lines statements{trace_sql(database), goods_sql(database)};
    for (const std::string_view sql :
         {kCertificatesOfNumberSql, kReexportsSql, kReplacedCertificateSql, kExportNoteSourcesSql})
      statements.emplace_back(sql);
    // A trader sees no export notes, so its queries never reach the notes behind them.
    if (reader.scope != kOwnParcels)
      for (const std::string_view sql :
           {kPurchaseSourcesSql, kTradeNoteSql, kCancelledLicenceSql, kExportNoteReleasedSql, kChainCorrectionsSql})
        statements.emplace_back(sql);
    for (const std::string& sql : statements) {
      Statement plan = database.prepare("EXPLAIN QUERY PLAN " + sql).value();
      while (plan.step().value()) {
        const std::string line = plan.text(3);
        EXPECT_FALSE(line.contains("AUTOMATIC")) << line << " in " << sql;
        if (!line.starts_with("SCAN")) continue;
        EXPECT_THAT(
            line, testing::MatchesRegex("SCAN (CONSTANT ROW|same|came|went|steps|reader|own|(json_each|r) VIRTUAL .*)"))
            << sql;
      }
    }
  }
}

}  // namespace
}  // namespace kimberlite::tables
