// Checks that all parts that interpret the ledger agree, on seeded histories and on the files in scenarios/.
// It does not cover dollars, governance, access control or the signatures of proofs. Apart from carats, it cannot find
// a fault that all parts share, unless a scenario states the right answer.
#include "tests/unit/oracle/oracle.h"

#include <absl/strings/str_cat.h>
#include <gtest/gtest.h>

#include <boost/json.hpp>
#include <cstddef>
#include <cstdint>
#include <cstdlib>
#include <exception>
#include <filesystem>
#include <iostream>
#include <set>
#include <string>

#include "kimberlite/v1/envelope.pb.h"
#include "proto/base/civil_time.h"
#include "proto/text/event_json.h"
#include "tests/unit/oracle/comparisons.h"
#include "tests/unit/oracle/report.h"
#include "tests/unit/oracle/scenario.h"
#include "tests/unit/oracle/seeded_history.h"
#include "tests/unit/repairability/offices.h"
#include "tests/world/full_run.h"

namespace kimberlite::oracle {
namespace {

constexpr const char* kScenarios = KIMBERLITE_SOURCE_DIR "/tests/unit/oracle/scenarios/";
constexpr std::uint64_t kRegularSeeds = 7;
constexpr std::uint64_t kFullRunSeeds = 28;
constexpr std::size_t kEventsPerComparison = 4;

void expect_agreement(Report& report) {
  compare_with_browser(report);
  for (const auto& [comparison, details] : report.disagreements) ADD_FAILURE() << comparison << ": " << details;
}

void print_events(const repairability::Offices& offices) {
  int count = 0;
  for (const auto& [at, envelope, changes] : offices.accepted()) {
    boost::json::object line{{"actor", envelope->envelope().participant()}};
    for (const auto& [field, value] : event_to_json(envelope->envelope().events(0))) line[field] = value;
    std::cout << ++count << ' ' << format_time(at) << ' ' << line << '\n';
  }
}

/// Compiling all views takes longer than a history, so most histories compare only the tables behind them.
void play_seed(std::uint64_t seed, std::size_t stride, bool with_views, Report& report) {
  const std::string name = absl::StrCat("KIMBERLITE_ORACLE_SEED=", seed);
  try {
    const repairability::Offices offices = seeded_history(seed);
    Oracle oracle(name, offices, report);
    oracle.follow(stride);
    oracle.compare_ways_of_writing(with_views);
  } catch (const std::exception& error) {
    ADD_FAILURE() << name << ": " << error.what();
  }
}

TEST(Oracle, SeededHistories) {
  Report report;
  if (const char* chosen = std::getenv("KIMBERLITE_ORACLE_SEED")) {
    print_events(seeded_history(std::stoull(chosen)));
    play_seed(std::stoull(chosen), 1, true, report);
    return expect_agreement(report);
  }
  for (std::uint64_t seed = 0; seed < (test::is_full_run() ? kFullRunSeeds : kRegularSeeds); ++seed)
    play_seed(seed, kEventsPerComparison, test::is_full_run() ? seed < kRegularSeeds : seed == 1, report);
  expect_agreement(report);
  std::set<std::string> situations = certificate_comparisons();
  situations.insert({"stock against the model",
                     "flows against the model",
                     "today after rebuilding",
                     "receipt in a later quarter",
                     "delivery in a later quarter",
                     "contested stock",
                     "unattested stock",
                     "report under another tolerance",
                     "report_partial",
                     "report_corrected",
                     "importer_confirmed",
                     "correction_pending",
                     "step_undone",
                     "stock.write_off",
                     "cert.replace",
                     "correct.certificate",
                     "correct.receipt",
                     "rules.begin",
                     "mined carats against the model",
                     "mined parts against the model",
                     "shares against the model",
                     "origin_flows against the model",
                     "mixed with named sources",
                     "mixed with allocated sources",
                     "mixed with an export note",
                     "re-export of mixed production"});
  for (const std::string& situation : situations)
    EXPECT_TRUE(report.reached.contains(situation)) << "no history reached: " << situation;
}

TEST(Oracle, Scenarios) {
  Report report;
  for (const auto& file : std::filesystem::directory_iterator(kScenarios)) play_scenario(file.path(), report);
  expect_agreement(report);
}

TEST(Oracle, FindsAnIndicatorThatIgnoresLaterDeliveries) {
  Report report;
  play_scenario(absl::StrCat(kScenarios, "later_delivery.txt"), report, R"(
      CREATE TEMP VIEW anomalies AS
      SELECT 'A33' AS indicator, key AS subject, 'importer_vs_declared_pct' AS quantity, NULL AS value
      FROM certificates WHERE abs(acknowledgement_weight_centicarats - weight_centicarats) * 200 > weight_centicarats)");
  // The variant is right until the second delivery.
  EXPECT_EQ(report.disagreements["A33 against the concerns"],
            "later_delivery.txt, after event 6: \n  unexpected: A33 ZA-0000001");
}

TEST(Oracle, FindsTablesThatLoseTheMinedPart) {
  Report report;
  play_scenario(absl::StrCat(kScenarios, "mixed_production.txt"), report, R"(
      CREATE TRIGGER lose_mined_part AFTER INSERT ON certificates WHEN NEW.mined_centicarats > 0 BEGIN
        UPDATE certificates SET mined_origin = 'CI', mined_centicarats = mined_centicarats - 100 WHERE key = NEW.key;
      END;
      CREATE TEMP VIEW odd_departures AS
      SELECT exporter, importer, month, centicarats, centicarats AS mined FROM main.odd_departures)");
  for (const char* comparison : {"mined carats", "mined parts", "shares"})
    EXPECT_TRUE(report.disagreements.contains(absl::StrCat(comparison, " against the model"))) << comparison;
}

TEST(Oracle, FindsAFaultInEachOtherPart) {
  Report report;
  play_scenario(absl::StrCat(kScenarios, "frozen_carats.txt"), report, R"(
      -- Only a contest freezes carats.
      CREATE TEMP VIEW stock AS
      SELECT participant, source, left_centicarats, frozen, frozen * frozen_centicarats AS frozen_centicarats FROM main.stock;
      -- An import counts when it is entered.
      CREATE TEMP VIEW imports AS
      SELECT importer, exporter, weight_centicarats, iif(at < '2007-04', '2007Q1', '2007Q2') AS quarter FROM main.imports;
      -- The wrong side must attest, and nobody must answer a contest.
      CREATE TEMP VIEW today AS
      SELECT iif(duty_id = 'to_attest', partner, participant) AS participant, duty_id, about, event, record
      FROM main.today WHERE duty_id <> 'contest_to_answer';
      -- Live writing loses a row.
      CREATE TRIGGER forget BEFORE INSERT ON event_cert_contest BEGIN SELECT raise(IGNORE); END)");
  compare_with_browser(report, "isInUse = () => false;");
  for (const char* comparison :
       {"stock against the model", "exports and imports against the model", "tasks of cert.attest against the rules",
        "tasks of cert.answer_contest against the rules", "event_cert_contest after catching up",
        "event_cert_contest after rebuilding", "browser against the concerns"})
    EXPECT_TRUE(report.disagreements.contains(comparison)) << comparison;
}

}  // namespace
}  // namespace kimberlite::oracle
