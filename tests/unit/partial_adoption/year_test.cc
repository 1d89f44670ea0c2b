// Replays the trading year of 2007 with only AE, BW, EC and IN connected, and again with IL connecting in July. The
// script deploy/quickstart/for-partial converts the lines and their expected verdicts without using the ledger's code.
#include <absl/strings/str_cat.h>
#include <absl/strings/str_join.h>
#include <absl/strings/str_split.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <cstdint>
#include <filesystem>
#include <fstream>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "node/ledger/lookups/origin_set.h"
#include "node/tables/rows.h"
#include "proto/rules_features.h"
#include "tests/unit/ledger/frozen_rules.h"
#include "tests/unit/ledger/scenario_runner.h"
#include "tests/unit/tables/year_tables.h"
#include "tests/world/temporary_folder.h"

namespace kimberlite::test {
namespace {

using Counts = std::map<std::string, int>;
using Rows = std::vector<std::string>;

std::string full_year(std::uint32_t rules = kNewestRulesVersion) {
  return absl::StrCat("./for-rules ", rules, " data/scenario-2007.ndjson");
}

bool is_founder(const std::string& code) {
  return code == "AE" || code == "BW" || code == "EC" || code == "IN";
}

v1::Genesis partial_genesis(const Scenario& year, std::uint32_t rules = kNewestRulesVersion) {
  v1::Genesis genesis = scenario_genesis(year, rules);
  for (v1::GenesisParticipant& participant : *genesis.mutable_participants()) {
    if (is_founder(participant.code())) continue;
    participant.set_unconnected(true);
    participant.clear_root_key();
    participant.clear_bodies();
    participant.clear_traders();
    participant.clear_receipt_policies();
  }
  return genesis;
}

/// Plays all lines, expects their verdicts, and returns how often each event was accepted.
Counts play_year(ScenarioRunner& runner, const Scenario& year) {
  Counts accepted;
  for (const ScenarioLine& line : year.lines) {
    runner.prepare(line);
    const std::string verdict = runner.play(line);
    EXPECT_EQ(verdict, line.expected) << "line " << line.sequence << ": " << line.action << " by " << line.actor;
    if (verdict == "accepted") ++accepted[line.action];
  }
  return accepted;
}

/// Describes each shipment that a founder sent or confirmed, without what depends on who is connected.
std::set<std::string> founders_trade(const MemoryState& state) {
  std::set<std::string> trade;
  for (const v1::CertificateRecord& record : state.certificates()) {
    if (!is_founder(record.exporter()) && (!is_founder(record.importer()) || record.received_ms() == 0)) continue;
    const std::string& number = record.printed_number().empty() ? record.number() : record.printed_number();
    trade.insert(absl::StrCat(number, " to ", record.importer(), ": ", record.weight_centicarats(), " for ",
                              record.value_cents(), ", received ", record.received_centicarats(), " for ",
                              record.received_value_cents(), ", drawn ",
                              is_founder(record.importer()) ? record.drawn_centicarats() : 0, ", from ",
                              ledger::origins_of(record).to_string()));
  }
  return trade;
}

/// Counts the founders' confirmed imports and shipped re-exports, and those of them that need a recorded certificate.
Counts count_founders_trade(const MemoryState& state) {
  Counts counts;
  for (const v1::CertificateRecord& record : state.certificates()) {
    if (is_founder(record.importer()) && record.received_ms() != 0) {
      ++counts["imports"];
      if (!record.printed_number().empty()) ++counts["recorded imports"];
    }
    if (!is_founder(record.exporter()) || record.basis() != v1::BASIS_REEXPORT || record.shipped_ms() == 0 ||
        record.state() == v1::CERTIFICATE_STATE_REPLACED)
      continue;
    ++counts["re-exports"];
    std::int64_t drawn = 0;
    bool uses_record = false;
    for (const v1::Source& source : record.sources()) {
      drawn += source.weight_centicarats();
      uses_record = uses_record || (state.contains("certificate/" + source.number()) &&
                                    !state.certificate(source.number()).printed_number().empty());
    }
    EXPECT_EQ(drawn, record.weight_centicarats()) << record.number();
    if (uses_record) ++counts["re-exports of recorded imports"];
  }
  return counts;
}

TEST(PartialYear, GivesTheFoundersTheTradeAndOriginsOfTheFullYear) {
  const Scenario year = converted_scenario(absl::StrCat(full_year(), " | ./for-partial /dev/stdin"));
  ScenarioRunner partial(partial_genesis(year));
  Counts accepted = play_year(partial, year);
  // Of 876 shipments from the others, 862 arrive. Two further certificates repeat a number in another country.
  EXPECT_EQ(accepted["cert.record"], 864);
  EXPECT_EQ(accepted["cert.amend_record"], 6);
  EXPECT_EQ(accepted["receipt.record"], 350);
  EXPECT_EQ(accepted["participant.add_unconnected"], 3);
  expect_frozen_year("year of four governments", partial);

  const MemoryState& state = partial.world().state();
  EXPECT_EQ(
      count_founders_trade(state),
      (Counts{
          {"imports", 1376}, {"recorded imports", 847}, {"re-exports", 803}, {"re-exports of recorded imports", 415}}));
  Rows presented_twice;
  for (const v1::CertificateRecord& record : state.certificates())
    if (record.presented_twice()) presented_twice.push_back(record.number());
  EXPECT_EQ(presented_twice, (Rows{"CD-0003801-AE", "CD-0003801-EC", "ZA-0005201-AE", "ZA-0005201-EC"}));

  ScenarioRunner full(kNewestRulesVersion);
  play_year(full, converted_scenario(full_year()));
  EXPECT_EQ(founders_trade(state), founders_trade(full.world().state()));
}

TEST(PartialYear, EndsInTheFrozenStatesOfVersion4) {
  for (const bool joins : {false, true}) {
    const Scenario year =
        converted_scenario(absl::StrCat(full_year(4), " | ./for-partial", joins ? " --join" : "", " /dev/stdin"));
    ScenarioRunner runner(partial_genesis(year, 4));
    play_year(runner, year);
    // This root was frozen at the time at which write_year_tables() ends.
    if (joins) accept(runner.world(), clock_signer(), advance_clock(*parse_time("2008-03-31T23:59:59Z")));
    expect_frozen_year(joins ? "year with a fifth government" : "year of four governments", runner);
  }
}

/// The year in which IL connects, with its tables.
struct YearWithJoiner {
  YearWithJoiner() {
    write_year_tables(file, runner, [this] { accepted = play_year(runner, year); });
  }

  TemporaryFolder folder;
  std::filesystem::path file = folder.path() / "tables.sqlite";
  Scenario year = converted_scenario(absl::StrCat(full_year(), " | ./for-partial --join /dev/stdin"));
  ScenarioRunner runner{partial_genesis(year)};
  Counts accepted;
};

class FifthParticipant : public testing::Test {
 protected:
  static YearWithJoiner& played() {
    static YearWithJoiner year;
    return year;
  }
  static const MemoryState& state() { return played().runner.world().state(); }

  /// Runs an SQL query and returns its rows, with the cells separated by commas.
  static Rows rows(const std::string& query) {
    tables::Database database = tables::Database::open(played().file, tables::Database::Mode::kRead).value();
    auto statement = database.prepare(query);
    if (!statement) return {statement.error().to_string()};
    Rows all;
    while (statement->step().value()) {
      Rows cells;
      cells.reserve(static_cast<std::size_t>(statement->columns()));
      for (int column = 0; column < statement->columns(); ++column) cells.push_back(statement->text(column));
      all.push_back(absl::StrJoin(cells, ","));
    }
    return all;
  }
};

TEST_F(FifthParticipant, ReceivesAndDeliversWhatWasUnderWay) {
  const std::int64_t connected_ms = state().record<v1::ParticipantRecord>("participant/IL").connected_ms();
  EXPECT_EQ(format_time(TimeMs{connected_ms}), "2007-07-16T07:00:00Z");
  std::map<std::string, std::string> receipts;
  for (const v1::CertificateRecord& record : state().certificates())
    if ((record.exporter() == "IL" || record.importer() == "IL") && record.shipped_ms() < connected_ms &&
        record.received_ms() > connected_ms && record.receipt_vouched_by() != v1::VOUCHER_EXPORTER_ONLY)
      absl::StrAppend(&receipts[absl::StrCat(record.exporter(), " to ", record.importer())], record.number(), " ");
  EXPECT_EQ(receipts["EC to IL"],
            "EC-0002992 EC-0003047 EC-0003078 EC-0003087 EC-0003093 EC-0003104 EC-0003107 EC-0003108 ");
  EXPECT_EQ(receipts["RU to IL"], "RU-0002487-IL ");
  EXPECT_EQ(receipts["IL to EC"], "IL-0003263-EC IL-0003266-EC ");
  EXPECT_EQ(receipts["IL to IN"], "IL-0003265-IN ");
}

TEST_F(FifthParticipant, EndsInTheFrozenState) {
  expect_frozen_year("year with a fifth government", played().runner);
}

TEST_F(FifthParticipant, ReexportsItsOpeningStock) {
  const v1::LotRecord mixed = state().lot("OPEN-IL-MIXED");
  EXPECT_EQ(mixed.weight_centicarats(), 54'252'873);
  EXPECT_EQ(ledger::origins_of(mixed).to_string(), "AO, AU, BW, CD, GH, GN, GY, NA, RU, ZA, ZW, unknown");
  EXPECT_EQ(mixed.drawn_centicarats(), 5'727'891);
}

TEST_F(FifthParticipant, AttestsMostRecordsAndContestsOne) {
  // The two records that remain had no receipt when IL checked them.
  EXPECT_EQ(rows("SELECT vouched_by, contest_at IS NOT NULL, count(*) FROM certificates "
                 "WHERE exporter = 'IL' AND printed_number <> '' GROUP BY 1, 2"),
            (Rows{"exporter,0,37", "importer_only,0,2", "importer_only,1,1"}));
  EXPECT_EQ(rows("SELECT count(*) FROM today WHERE participant = 'IL' AND duty = 'to attest'"), Rows{"2"});
}

TEST_F(FifthParticipant, FreezesTheContestedBalance) {
  // play_year() has checked that the ledger refuses this re-export.
  EXPECT_EQ(std::ranges::count(played().year.lines, "SOURCE_FROZEN", &ScenarioLine::expected), 1);
  EXPECT_EQ(rows("SELECT source, left_centicarats FROM stock WHERE frozen"), Rows{"IL-0003207-IN,83596"});
  EXPECT_EQ(rows("SELECT participant, about, partner FROM today WHERE duty = 'contest to answer'"),
            Rows{"IN,IL-0003207-IN,IL"});
  EXPECT_EQ(rows("SELECT subject FROM anomalies WHERE indicator = 'A34'"), Rows{"IL-0003207-IN"});
}

/// Returns the full year's totals of the founders, and those of IL's first whole quarter, in the form of `flows`.
std::set<std::string> expected_flows() {
  std::ifstream file(data_folder() + "expected-totals.csv");
  std::set<std::string> flows;
  for (std::string line; std::getline(file, line);) {
    std::erase(line, '.');
    const Rows cells = absl::StrSplit(line, ',');
    const auto add = [&](const char* flow, const std::string& participant, const std::string& partner, std::size_t at) {
      const std::string& quarter = cells.at(2);
      if ((!is_founder(participant) && (participant != "IL" || quarter < "2007Q4")) ||
          std::stoll(cells.at(at + 1)) == 0)
        return;
      flows.insert(absl::StrCat(participant, ",", flow, ",", quarter, ",", partner, ",", cells.at(at), ",",
                                std::stoll(cells.at(at + 1)), ",", std::stoll(cells.at(at + 2))));
    };
    add("export", cells.at(0), cells.at(1), 3);
    add("import", cells.at(1), cells.at(0), 6);
  }
  return flows;
}

TEST_F(FifthParticipant, TablesHaveTheTotalsOfTheFullYear) {
  const Rows found = rows(
      "SELECT participant, flow, quarter, partner, certificates, centicarats, cents FROM flows "
      "WHERE participant IN ('AE', 'BW', 'EC', 'IN') OR (participant = 'IL' AND quarter >= '2007Q4')");
  EXPECT_EQ(std::set<std::string>(found.begin(), found.end()), expected_flows());
  EXPECT_EQ(found.size(), 409U);
}

TEST_F(FifthParticipant, PartialTotalsRaiseNoAnomalies) {
  // Short receipts (A17) and round trips (A20) are facts about single shipments, which need no complete totals.
  EXPECT_EQ(rows("SELECT DISTINCT indicator FROM anomalies WHERE subject NOT GLOB '*-*' AND EXISTS "
                 "(SELECT 1 FROM participants WHERE unconnected AND instr(subject, code)) ORDER BY 1"),
            (Rows{"A17", "A20"}));
  // The founders' reports agree with the ledger, except for the error that the scenario plants.
  EXPECT_EQ(rows("SELECT DISTINCT subject, period, value FROM anomalies WHERE indicator = 'A03'"),
            Rows{"AE,2007Q3,140.00"});
}

TEST_F(FifthParticipant, OnlyConnectedParticipantsHaveDuties) {
  EXPECT_EQ(rows("SELECT DISTINCT participant FROM today ORDER BY 1"), (Rows{"AE", "BW", "EC", "IL", "IN"}));
}

}  // namespace
}  // namespace kimberlite::test
