// Replays the synthetic trading year directly against the rules, without a network, a disk or signatures.
#include <gtest/gtest.h>

#include <cstdlib>
#include <fstream>
#include <map>
#include <set>
#include <sstream>
#include <string>
#include <tuple>
#include <vector>

#include "kimberlite/v1/options.pb.h"
#include "node/ledger/rules_version/rules_version.h"
#include "proto/base/civil_time.h"
#include "proto/messages/event.h"
#include "proto/messages/schema.h"
#include "tests/unit/ledger/carats_oracle.h"
#include "tests/unit/ledger/scenario_file.h"
#include "tests/unit/ledger/scenario_runner.h"
#include "tests/world/ledger.h"
#include "tests/world/naive_map.h"

namespace kimberlite::test {

using namespace ledger;

namespace {

constexpr int kLastOfJanuary = 617;
constexpr int kLastOfTheYear = 8683;
constexpr int kLinesPerRoot = 1'000;
constexpr std::uint64_t kReleasedWorkBytes = 59'018'190;

using Counts = std::map<std::string, int>;

struct Played {
  Counts differing;         ///< Lines with an unexpected verdict, counted by the decision that they depend on.
  Counts acknowledgements;  ///< The verdicts of the inserted acknowledgements.
  int understood = 0;
  Counts not_understood;  ///< Lines that the rules version does not support, counted by event name.
  StateChanges records;
  std::string roots;  ///< "line|state root" after every kLinesPerRoot lines and after the last line.
  std::vector<std::string> carats_differences;
};

/// Determines which motion a line depends on, since rules version 1 cannot apply motions. It uses only the file, never
/// the verdicts: a certificate is marked at issue, and passes its mark on to certificates that draw on it or replace
/// it.
class Dependence {
 public:
  std::string of(const ScenarioLine& line) {
    const v1::Event& event = *line.event;
    if (event.has_measure_impose()) return of_target(event.measure_impose().target());
    if (event.has_measure_lift()) return event.measure_lift().id() == "M-SYN-TG" ? "Togo" : "Ghana";
    if (event.has_certificate_issue()) return mark(line, event.certificate_issue());
    if (event.has_certificate_replace())
      return marks_[event.certificate_replace().number()] = marks_[event.certificate_replace().replaces()];
    return marks_[std::string(event_certificate_number(event))];
  }

 private:
  static std::string of_target(const std::string& target) { return target == "TG" ? "Togo" : ""; }

  std::string mark(const ScenarioLine& line, const v1::CertificateIssue& issue) {
    static const TimeMs kGhanaLifted = parse_time("2007-06-14T17:00:00Z").value();
    std::string& mark = marks_[issue.number()];
    if (line.actor == "GH" && line.time >= kGhanaLifted) mark = "Ghana";
    if (issue.importer() == "TR") mark = "Turkey";
    if (line.actor == "CG") mark = "Congo";
    if (line.actor == "TG" || issue.importer() == "TG") mark = "Togo";
    for (const v1::Source& source : issue.sources())
      if (const auto drawn = marks_.find(source.number()); mark.empty() && drawn != marks_.end()) mark = drawn->second;
    return mark;
  }

  std::map<std::string, std::string> marks_;
};

/// Replays the scenario's lines and collects their verdicts and state roots.
class Player {
 public:
  explicit Player(std::uint32_t rules) : rules_(rules), runner_(rules), oracle_(runner_.genesis()) {
    runner_.accepted = [this](const v1::Event& event) { oracle_.accepted(event); };
  }

  Played play(int last_sequence) && {
    for (const ScenarioLine& line : scenario().lines) {
      if (line.sequence > last_sequence) break;
      if (line.event && required_rules_version(*open_event(*line.event)) <= rules_) {
        runner_.prepare(line);
        play_line(line);
      } else {
        ++played_.not_understood[line.action];
      }
      if (line.sequence % kLinesPerRoot == 0 || line.sequence == last_sequence) note_root(line.sequence);
    }
    played_.records = runner_.world().state().records();
    played_.carats_differences = oracle_.differences(runner_.world().state());
    played_.acknowledgements = runner_.acknowledgements();
    return std::move(played_);
  }

 private:
  void note_root(int sequence) {
    const StateChanges& records = runner_.world().state().records();
    const Digest root = naive_map_root({records.begin(), records.end()});
    played_.roots += std::to_string(sequence) + "|" + root.hex() + "\n";
  }

  void play_line(const ScenarioLine& line) {
    ++played_.understood;
    const std::string dependence = dependence_.of(line);
    const StateChanges before = line.expected == "accepted" ? StateChanges{} : runner_.world().state().records();
    const std::string verdict = runner_.play(line);
    if (verdict != "accepted" && line.expected != "accepted")
      EXPECT_EQ(runner_.world().state().changed_since(before), std::vector<std::string>{}) << line.sequence;
    if (verdict == line.expected) return;
    ++played_.differing[dependence.empty() ? "line " + std::to_string(line.sequence) + ": " + verdict : dependence];
  }

  std::uint32_t rules_;
  ScenarioRunner runner_;
  CaratsOracle oracle_;
  Dependence dependence_;
  Played played_;
};

TEST(Scenario, JanuaryGetsItsVerdicts) {
  const Played january = Player(kDefaultRulesVersion).play(kLastOfJanuary);
  EXPECT_EQ(january.understood, 553);
  EXPECT_EQ(january.not_understood, Counts{});
  EXPECT_EQ(january.differing, Counts{});
  EXPECT_EQ(january.acknowledgements, (Counts{{"accepted", 15}}));
  EXPECT_EQ(january.carats_differences, std::vector<std::string>{});
}

const Played& played_year() {
  static const Played kYear = Player(kDefaultRulesVersion).play(kLastOfTheYear);
  return kYear;
}

const Played& played_year_under_version_1() {
  static const Played kYear = Player(1).play(kLastOfTheYear);
  return kYear;
}

// The year has 8,683 lines: 64 go into the genesis document and 8,619 are events.
TEST(Scenario, TheYearGetsItsVerdicts) {
  const Played& year = played_year();
  EXPECT_EQ(year.understood, 8619);
  EXPECT_EQ(year.not_understood, Counts{});
  EXPECT_EQ(year.differing, Counts{});
  EXPECT_EQ(year.carats_differences, std::vector<std::string>{});
}

// Merges the reviews and decisions of 2007 into the trading year. All lines must still get their expected verdicts, and
// nearly every kind of record must exist at the end.
TEST(Scenario, ReviewsAndDecisionsGetTheirVerdicts) {
  std::vector<ScenarioLine> lines = scenario().lines;
  for (const char* name : {"peers-2007.ndjson", "peers-in-trade-2007.ndjson"}) merge_events(name, lines);
  EXPECT_GT(lines.size(), scenario().lines.size() + 100);
  ScenarioRunner runner(kDefaultRulesVersion);
  for (const ScenarioLine& line : lines) {
    runner.prepare(line);
    EXPECT_EQ(runner.play(line), line.expected) << line.action << " at " << format_time(line.time);
  }
  std::set<std::string> empty;
  for (const RecordKind& kind : record_kinds())
    if (!kind.option->list().empty()) empty.insert(kind.option->list());
  for (const auto& [key, value] : runner.world().state().records())
    if (const RecordKind* kind = record_kind_of_key(key)) empty.erase(kind->option->list());
  // The year has no records of these kinds.
  EXPECT_EQ(empty, (std::set<std::string>{"bans", "candidates", "contacts", "corrections", "documents",
                                          "encrypted-totals", "mergers", "notes", "prefix-requests", "proven-totals",
                                          "recognitions", "territories", "viewing-keys", "write-offs"}));
}

// The work count is part of consensus: builds that count differently would disagree on some blocks. The expected total
// comes from the release that froze rules version 2, and excludes `clock.advance`.
TEST(Scenario, WorkUnderVersion2MatchesItsRelease) {
  std::vector<ScenarioLine> lines = scenario().lines;
  for (const char* name : {"peers-2007.ndjson", "peers-in-trade-2007.ndjson"}) merge_events(name, lines);
  ScenarioRunner runner(2);
  for (const ScenarioLine& line : lines) {
    runner.prepare(line);
    std::ignore = runner.play(line);
  }
  EXPECT_EQ(runner.work_bytes(), kReleasedWorkBytes);
}

// Rules version 1 has no motions, so it supports only 8,312 lines, and 112 of those get a different verdict:
// - Ghana (88): a motion lifts the monitoring of Ghana on 2007-06-14. Here it stays in force, so Ghana's later
//   certificates wait for a co-approval that never comes. They cannot ship, arrive, be confirmed or be re-exported.
// - Turkey (16): a motion admits it on 2007-08-03. Here, exports to it fail with IMPORTER_NOT_PARTICIPANT, and events
//   of its office fail with UNKNOWN_KEY.
// - Togo (7): its suspension on 2007-12-03 fails with NO_ADOPTED_MOTION. The events that it should have blocked are
//   accepted, and its two lifts find no measure.
// - Congo (1): its attempt to issue before readmission fails with UNKNOWN_KEY instead of NOT_A_PARTICIPANT.
TEST(Scenario, YearUnderVersion1) {
  const Played& year = played_year_under_version_1();
  EXPECT_EQ(year.understood, 8312);
  EXPECT_EQ(year.not_understood, (Counts{{"chair.handover", 3},
                                         {"chair.select_vice", 2},
                                         {"motion.close", 8},
                                         {"motion.object", 5},
                                         {"motion.open", 8},
                                         {"motion.withdraw_objection", 2},
                                         {"notice.nonreporting", 4},
                                         {"report.annual", 44},
                                         {"roll.admit", 7},
                                         {"stats.production", 44},
                                         {"stats.trade", 180}}));
  EXPECT_EQ(year.differing, (Counts{{"Congo", 1}, {"Ghana", 88}, {"Togo", 7}, {"Turkey", 16}}));
  EXPECT_EQ(year.acknowledgements, (Counts{{"accepted", 356}, {"NOT_SHIPPED", 3}}));
  EXPECT_EQ(year.carats_differences, std::vector<std::string>{});
}

// Nodes from different builds share one log, so every compiler must produce the same state roots.
TEST(Scenario, StateRootsMatchGoldenVectors) {
  const std::string path = std::string(KIMBERLITE_SOURCE_DIR) + "/tests/data/vectors/state-roots.txt";
  const std::string computed =
      "# State roots of the year in deploy/quickstart/data/scenario-2007.ndjson, by line. One that changes is a change "
      "of the rules.\n"
      "# To write the file anew: KIMBERLITE_WRITE_VECTORS=1 unit_ledger --gtest_filter=Scenario.*\n" +
      played_year_under_version_1().roots;
  if (std::getenv("KIMBERLITE_WRITE_VECTORS") != nullptr) std::ofstream(path, std::ios::binary) << computed;
  std::ostringstream on_file;
  on_file << std::ifstream(path, std::ios::binary).rdbuf();
  EXPECT_EQ(computed, on_file.str());
}

TEST(Scenario, ReplayGivesTheSameState) {
  EXPECT_TRUE(played_year().records == Player(kDefaultRulesVersion).play(kLastOfTheYear).records);
}

}  // namespace
}  // namespace kimberlite::test
