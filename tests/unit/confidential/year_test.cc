// Replays the trading year of 2007 with confidential values, and checks what its published totals prove and reveal.
#include <absl/strings/str_cat.h>
#include <absl/strings/str_split.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <cstdint>
#include <fstream>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "node/ledger/lookups/participants.h"
#include "proto/rules_features.h"
#include "tests/unit/confidential/confidential_world.h"
#include "tests/unit/ledger/scenario_runner.h"

namespace kimberlite::ledger {
namespace {

using namespace kimberlite::test;

/// The year after its last line. The reports of trade are left out, because the tests draft their own.
struct ConfidentialYear {
  ConfidentialYear() {
    v1::Genesis genesis = scenario_genesis(lines, kNewestRulesVersion);
    make_confidential(genesis);
    ScenarioRunner runner(genesis);
    runner.world().applied = [&](const EnvelopePtr& envelope, const StateChanges&) { log += envelope->signed_bytes(); };
    for (const ScenarioLine& line : lines.lines) {
      if (line.action == "stats.trade") continue;
      runner.prepare(line);
      const std::string verdict = runner.play(line);
      EXPECT_EQ(verdict, line.expected) << "line " << line.sequence << ": " << line.action << " by " << line.actor;
      if (verdict != "accepted" || !line.event->has_participant_admit()) continue;
      const std::string& code = line.event->participant_admit().code();
      if (!runner.world().state().contains("viewing-key/" + code))
        accept(runner.world(), root(code), register_viewing_key(code));
    }
    world = runner.world();
    world.applied = {};
    certificates = world.state().certificates();
    for (const auto& [key, value] : world.state().records())
      if (key.starts_with("viewing-key/") &&
          is_member_at(Transaction(world.state()), key.substr(key.size() - 2), world.now()))
        members.push_back(key.substr(key.size() - 2));
  }

  /// Publishes every member's totals for 2007, after checking that the rules refuse each when it is one cent off.
  [[nodiscard]] std::vector<v1::ProvenTotalRecord> publish(bool discloses) const {
    World copy = world;
    for (const std::string& member : members) {
      Keyring keyring(world_chain_id());
      keyring.add_key(viewing_key_of(member));
      for (const char* quarter : {"2007Q1", "2007Q2", "2007Q3", "2007Q4"}) {
        const auto draft =
            guidance::draft_trade_report({copy.state(),
                                          copy.now(),
                                          member,
                                          quarter,
                                          {},
                                          {},
                                          discloses,
                                          [&](const auto&, const auto& value) { return keyring.open(value); },
                                          [&](const auto& visit) -> Result<void> {
                                            std::ranges::for_each(certificates, visit);
                                            return {};
                                          }});
        // A member has no draft for a quarter before its admission.
        if (!draft) EXPECT_EQ(draft.error().reason, Reason::BAD_DATES);
        for (const v1::Event& event : draft ? draft->events : std::vector<v1::Event>()) {
          if (v1::StatsProve proof; event.other().UnpackTo(&proof))
            EXPECT_EQ(copy.submit(root(member), with(proof, {{"value_cents", proof.value_cents() + 1}})).verdict(),
                      "TOTAL_DIFFERS");
          accept(copy, root(member), event);
        }
      }
    }
    std::vector<v1::ProvenTotalRecord> totals;
    for (const auto& [key, value] : copy.state().records())
      if (key.starts_with("proven-total/")) totals.push_back(copy.state().record<v1::ProvenTotalRecord>(key));
    std::erase_if(totals, [](const v1::ProvenTotalRecord& total) { return total.entries() == 0; });
    return totals;
  }

  Scenario lines = converted_scenario("./for-rules newest data/scenario-2007.ndjson");
  World world;
  std::string log;
  std::vector<v1::CertificateRecord> certificates;
  std::vector<std::string> members;
};

const ConfidentialYear& confidential_year() {
  static const ConfidentialYear kYear;
  return kYear;
}

/// Returns the totals of the year if no member holds any back.
const std::vector<v1::ProvenTotalRecord>& disclosed_totals() {
  static const std::vector<v1::ProvenTotalRecord> kTotals = confidential_year().publish(true);
  return kTotals;
}

TEST(ConfidentialYear, ProvesTheExpectedTotals) {
  std::map<std::string, std::int64_t> expected;
  std::ifstream file(data_folder() + "expected-totals.csv");
  for (std::string line; std::getline(file, line);) {
    std::erase(line, '.');
    const std::vector<std::string> cells = absl::StrSplit(line, ',');
    if (!cells.at(2).starts_with("2007")) continue;
    expected[absl::StrCat(cells.at(0), " export ", cells.at(2))] += std::stoll(cells.at(5));
    expected[absl::StrCat(cells.at(1), " import ", cells.at(2))] += std::stoll(cells.at(8));
  }
  std::erase_if(expected, [](const auto& entry) { return entry.second == 0; });
  std::map<std::string, std::int64_t> proven;
  for (const v1::ProvenTotalRecord& total : disclosed_totals()) {
    EXPECT_EQ(total.omitted_entries(), 0U);
    proven[absl::StrCat(total.participant(), total.flow() == v1::TRADE_FLOW_EXPORT ? " export " : " import ",
                        total.period())] = total.value_cents();
  }
  EXPECT_EQ(proven, expected);
  EXPECT_EQ(proven.size(), 214U);
}

/// The coefficients with which one unknown value occurs in the published totals, by the index of the total.
using Occurrences = std::map<std::size_t, int>;

/// Returns how many of the unknowns the totals determine, by Gauss-Jordan elimination modulo a prime.
int count_determined(const std::vector<Occurrences>& unknowns, std::size_t totals) {
  constexpr std::int64_t kPrime = 1'000'003;
  // Unknowns with equal coefficients cannot be told apart, so they share a column.
  std::map<Occurrences, int> columns;
  for (const Occurrences& unknown : unknowns) ++columns[unknown];
  std::vector<std::vector<std::int64_t>> rows(totals, std::vector<std::int64_t>(columns.size()));
  std::vector<int> sharing;
  for (const auto& [occurrences, count] : columns) {
    for (const auto& [row, coefficient] : occurrences) rows[row][sharing.size()] = (coefficient + kPrime) % kPrime;
    sharing.push_back(count);
  }
  const auto is_set = [](std::int64_t cell) { return cell != 0; };
  const auto first_set = [&](const auto& row) {
    return static_cast<std::size_t>(std::ranges::find_if(row, is_set) - row.begin());
  };
  for (const auto& pivot : rows) {
    const std::size_t column = first_set(pivot);
    for (auto& row : rows) {
      if (column == sharing.size() || &row == &pivot || row[column] == 0) continue;
      const std::int64_t factor = kPrime - row[column];
      for (std::size_t at = 0; at < row.size(); ++at) row[at] = (row[at] * pivot[column] + pivot[at] * factor) % kPrime;
    }
  }
  return static_cast<int>(std::ranges::count_if(
      rows, [&](const auto& row) { return std::ranges::count_if(row, is_set) == 1 && sharing[first_set(row)] == 1; }));
}

/// Returns how many foreign values the readers can compute from the totals, each on its own. "" is an observer.
int count_revealed(const std::vector<v1::ProvenTotalRecord>& totals, const std::vector<std::string>& readers) {
  std::map<std::string, std::pair<const v1::CertificateRecord*, Occurrences>> values;
  for (const v1::CertificateRecord& certificate : confidential_year().certificates)
    for (const v1::Booking& booking : certificate.bookings())
      for (std::size_t row = 0; row < totals.size(); ++row) {
        const v1::ProvenTotalRecord& total = totals[row];
        const std::string& side =
            booking.flow() == v1::TRADE_FLOW_EXPORT ? certificate.exporter() : certificate.importer();
        if (total.flow() != booking.flow() || total.participant() != side) continue;
        const auto covers = [&](const std::string& quarter) {
          return quarter >= total.from_period() && quarter <= total.period() ? 1 : 0;
        };
        values[booking.commitment()].first = &certificate;
        if (const int times = covers(booking.period()) - covers(booking.reversed_period()); times != 0)
          values[booking.commitment()].second[row] += times;
      }
  int revealed = 0;
  for (const std::string& reader : readers) {
    std::vector<Occurrences> unknowns;
    for (const auto& [commitment, value] : values)
      if (value.first->exporter() != reader && value.first->importer() != reader) unknowns.push_back(value.second);
    revealed += count_determined(unknowns, totals.size());
  }
  return revealed;
}

TEST(ConfidentialYear, HoldingBackGivesNoGovernmentAForeignPrice) {
  const ConfidentialYear& year = confidential_year();
  const std::vector<v1::ProvenTotalRecord> totals = year.publish(false);
  EXPECT_EQ(totals.size(), 109U);
  EXPECT_EQ(count_revealed(totals, year.members), 0);
  EXPECT_EQ(count_revealed(totals, {""}), 0);
  // The same elimination does find prices if nothing is held back.
  EXPECT_EQ(count_revealed(disclosed_totals(), {""}), 49);
}

std::string varint_of(std::uint64_t number) {
  std::string bytes;
  for (; number >= 0x80; number >>= 7U) bytes += static_cast<char>(number | 0x80U);
  return bytes + static_cast<char>(number);
}

TEST(ConfidentialYear, TheLogHasNoPlaintextPrice) {
  const ConfidentialYear& year = confidential_year();
  int searched = 0;
  for (const ScenarioLine& line : year.lines.lines) {
    if (line.sequence % 10 != 0 || !line.event || !line.event->has_certificate_issue() || line.expected != "accepted")
      continue;
    const v1::CertificateIssue& issue = line.event->certificate_issue();
    // In the encoding, the value follows the weight. Searching for both keeps random bytes from matching.
    const std::string weight = '\x30' + varint_of(static_cast<std::uint64_t>(issue.weight_centicarats()));
    const std::string priced = weight + '\x38' + varint_of(static_cast<std::uint64_t>(issue.value_cents()));
    ASSERT_TRUE(issue.SerializeAsString().contains(priced));
    EXPECT_TRUE(year.log.contains(weight));
    EXPECT_FALSE(year.log.contains(priced)) << issue.number();
    ++searched;
  }
  EXPECT_GT(searched, 150);
}

}  // namespace
}  // namespace kimberlite::ledger
