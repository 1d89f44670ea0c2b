// Needless warnings teach officers to ignore real ones. This test replays the sample year with its reviews, and
// assesses each certificate before and after each of its events, and at the end.
#include <gtest/gtest.h>

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "node/facts/concerns/assessor.h"
#include "node/prepare/completion.h"
#include "proto/base/civil_time.h"
#include "proto/messages/event.h"
#include "proto/rules_features.h"
#include "tests/unit/ledger/scenario_runner.h"

namespace kimberlite::prepare {
namespace {

/// The codes of the stops and checks that each certificate has ever had.
using YearWarnings = std::map<std::string, std::set<std::string>>;

void add_year_warnings(const test::World& world, const std::string& number, YearWarnings& warnings) {
  if (!world.state().contains("certificate/" + number)) return;
  const facts::Concerns concerns = facts::Assessor(world.state(), world.now()).of_id(number);
  for (const facts::Concern& concern : concerns.list)
    if (concern.level != facts::ConcernLevel::kNote) warnings[number].emplace(concern.code());
  if (!concerns.missing.empty()) warnings[number].emplace("not fully checked");
}

/// Returns the warnings that the year's planted troubles deserve, from its lines alone. All other certificates are
/// honest, including the replacements and the re-exports of goods whose trouble has ended.
YearWarnings planted_warnings(const std::vector<test::ScenarioLine>& lines) {
  const std::map<std::string, std::string> troubles{{"receipt.hold", "held"},   {"receipt.refuse", "refused"},
                                                    {"cert.lost", "lost"},      {"cert.seize", "seized"},
                                                    {"cert.expire", "expired"}, {"cert.correct", "correction_pending"}};
  // Togo's suspension begins before this certificate has left.
  YearWarnings planted{{"TG-0005406", {"measure_proposed", "trade_barred"}}};
  // India's traders report these short deliveries before an office has seen them.
  for (const char* number : {"AE-0003416", "EC-0003009"}) planted[number] = {"held", "importer_declared"};
  for (const char* number : {"AE-0003485", "CA-0005875", "EC-0002926", "GH-0003927", "TZ-0004405"})
    planted[number] = {"held", "importer_declared", "importer_parcels"};
  std::map<std::string, std::int32_t> awaited_until;
  for (const test::ScenarioLine& line : lines) {
    if (line.expected != "accepted") continue;
    const std::string number = event_certificate_number(*line.event);
    if (troubles.contains(line.action)) planted[number].insert(troubles.at(line.action));
    if (line.action == "cert.issue") awaited_until[number] = line.event->certificate_issue().expiry_day();
    const bool is_in_time = awaited_until.contains(number) && day_of(line.time) <= awaited_until.at(number);
    if (line.action == "cert.void" || line.action == "cert.expire" ||
        (is_in_time && (line.action == "cert.arrive" || line.action == "cert.lost")))
      awaited_until.erase(number);
  }
  for (const auto& [number, day] : awaited_until)
    if (day < day_of(lines.back().time)) planted[number].insert("expired_in_transit");
  return planted;
}

/// Like ScenarioRunner::prepare(), but the trader reports the confirmed parcels, as in an import. The runner's traders
/// always report two, and the frozen state roots depend on that.
void prepare_as_import(test::World& world, const test::ScenarioLine& line) {
  test::accept(world, test::clock_signer(), test::advance_clock(line.time));
  if (line.actor != "IN" || line.action != "receipt.confirm" || line.expected != "accepted") return;
  const v1::ReceiptConfirm& receipt = line.event->receipt_confirm();
  const v1::Event report = test::acknowledge(receipt.number(), receipt.weight_centicarats());
  test::accept(world, test::trader("IN", world.state().certificate(receipt.number()).importer_trader()),
               test::with(report, {{"parcels", receipt.parcels()}}));
}

TEST(ConcernNoise, NoHonestCertificateOfTheSampleYearGetsAStopOrACheck) {
  test::Scenario year = test::converted_scenario(
      "./merge data/scenario-2007.ndjson data/peers-2007.ndjson data/peers-in-trade-2007.ndjson | "
      "./for-rules newest /dev/stdin");
  test::ScenarioRunner runner(kNewestRulesVersion);
  test::World& world = runner.world();
  YearWarnings found;
  for (test::ScenarioLine& line : year.lines) {
    prepare_as_import(world, line);
    // The import fills in the digest of the findings that a team member signs.
    if (line.action == "review.sign") line.event = complete(world.state(), world.now(), {}, *line.event, {}).event;
    const std::string number = event_certificate_number(*line.event);
    add_year_warnings(world, number, found);
    ASSERT_EQ(runner.play(line), line.expected) << "line " << line.sequence;
    add_year_warnings(world, number, found);
  }
  YearWarnings planted = planted_warnings(year.lines);
  int honest = 0;
  for (const v1::CertificateRecord& certificate : world.state().certificates()) {
    const std::string& number = certificate.number();
    add_year_warnings(world, number, found);
    EXPECT_EQ(found[number], planted[number]) << number;
    if (planted[number].empty()) ++honest;
  }
  EXPECT_EQ(honest, 1984);
}

}  // namespace
}  // namespace kimberlite::prepare
