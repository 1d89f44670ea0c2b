#include "tests/unit/oracle/seeded_history.h"

#include <absl/strings/str_cat.h>
#include <absl/strings/str_replace.h>
#include <absl/strings/str_split.h>

#include <algorithm>
#include <array>
#include <fstream>
#include <string>
#include <utility>
#include <vector>

#include "kimberlite/v1/state.pb.h"
#include "proto/base/civil_time.h"
#include "proto/base/decimal.h"
#include "proto/rules_features.h"
#include "tests/unit/hostile_actor/balances.h"
#include "tests/unit/hostile_actor/random_source.h"
#include "tests/unit/oracle/typed_events.h"
#include "tests/unit/repairability/mistakes.h"
#include "tests/unit/repairability/parcels.h"
#include "tests/unit/repairability/repair.h"
#include "tests/unit/repairability/story.h"
#include "tests/unit/rules_4/rules_4_world.h"
#include "tests/world/must.h"

namespace kimberlite::oracle {
namespace {

using repairability::Offices;

constexpr auto kSettings =
    std::to_array<repairability::Setting>({{.rules = kNewestRulesVersion},
                                           {.rules = 4, .upgrades = true},
                                           {.rules = kNewestRulesVersion},
                                           {.rules = 4},
                                           {.rules = kNewestRulesVersion, .is_confidential = true},
                                           {.rules = 3, .upgrades = true},
                                           {.rules = 5, .upgrades = true}});
constexpr int kTroublesPerPeriod = 60;
/// The rules refuse most troubles for most certificates, so each is tried on several.
constexpr int kCertificatesPerTroubleMax = 6;
/// A motion's days, and the notice that a changed parameter needs.
constexpr int kToleranceNoticeDays = 101;

/// Each trouble is a list of events with placeholders.
std::vector<std::string> read_troubles() {
  std::ifstream file(KIMBERLITE_SOURCE_DIR "/tests/unit/oracle/troubles.txt");
  std::vector<std::string> troubles;
  for (std::string line; std::getline(file, line);) {
    if (line.starts_with('{')) troubles.push_back(line);
    if (line.starts_with(' ')) troubles.back() += '\n' + line;
  }
  return troubles;
}

/// Returns false if the rules refuse the trouble's first event.
bool try_trouble(Offices& offices, const std::string& trouble, const v1::CertificateRecord& goods,
                 test::RandomSource& random) {
  const test::World& world = offices.world();
  const std::int64_t weight = goods.weight_centicarats();
  const v1::HistoryLine* step = test::latest_step_line(goods);
  const std::vector<std::pair<std::string, std::string>> placeholders{
      {"$ID", goods.number()},
      {"$PRINTED", goods.number().substr(0, goods.number().find('-', 3))},
      {"$EXPORTER", goods.exporter()},
      {"$IMPORTER", goods.importer()},
      {"$HUB", random.pick<std::string>({"EC", "IN", "AE"})},
      {"$NEW", absl::StrCat(2'000'000 + offices.accepted().size())},
      {"$SERIAL", absl::StrCat(200'000 + offices.accepted().size())},
      {"$NEAR", format_hundredths(weight + random.pick<std::int64_t>(
                                               {0, 1, weight / 300, -weight / 200, -weight / 200 - 1, -weight / 100}))},
      {"$MORE", format_hundredths(weight + weight / 4)},
      {"$HALF", format_hundredths(weight / 2)},
      {"$PART", format_hundredths(weight / 4)},
      {"$RECENTLY", format_date(world.today() - random.below(8))},
      {"$LONG_AGO", format_date(world.today() - 40)},
      {"$STEP", step == nullptr ? "shipment" : test::step_name(*step)}};
  const std::vector<std::string> events = absl::StrSplit(absl::StrReplaceAll(trouble, placeholders), '\n');
  return std::ranges::find_if_not(events, [&](const auto& event) { return enter_typed(offices, event); }) !=
         events.begin();
}

void make_trouble(Offices& offices, test::RandomSource& random) {
  static const std::vector<std::string> kTroubles = read_troubles();
  for (int count = 0; count < kTroublesPerPeriod; ++count) {
    if (random.one_in(6)) offices.begin_day(offices.world().today() + 1);
    std::vector<v1::CertificateRecord> certificates = offices.world().state().certificates();
    std::ranges::sort(certificates, {}, &v1::CertificateRecord::issued_ms);
    const std::string trouble = random.pick(kTroubles);
    for (int tried = 0; tried < kCertificatesPerTroubleMax; ++tried)
      if (try_trouble(offices, trouble, tried == 0 ? random.pick_recent(certificates) : random.pick(certificates),
                      random))
        break;
  }
}

Offices repaired_story(const repairability::Setting& setting, bool is_about_mixing, test::RandomSource& random) {
  for (;;) {
    const repairability::Mistake mistake = random.pick(repairability::all_mistakes());
    if (!can_happen(setting, mistake) || (is_about_mixing && !mistake.is_about_mixing)) continue;
    auto story = play_story(setting, mistake, random.below(1'000'000U));
    if (!story || story->offices.world().state().certificates().empty()) continue;
    repair(story->offices, story->truth, random);
    return std::move(story->offices);
  }
}

}  // namespace

Offices seeded_history(std::uint64_t seed) {
  test::RandomSource random(seed);
  const repairability::Setting& setting = kSettings.at(seed % kSettings.size());
  Offices offices = repaired_story(setting, setting.rules == 5, random);
  const test::World& world = offices.world();
  const int new_tolerance_day = world.today() + kToleranceNoticeDays;
  test::must(offices.decide("EC", ledger::event_from({{"action", "rule.change"},
                                                      {"motion", "MO-TOLERANCE"},
                                                      {"parameter", "tolerance_basis_points"},
                                                      {"value", random.one_in(2) ? 0 : 200},
                                                      {"from", ledger::in_days(world, kToleranceNoticeDays)}})));
  make_trouble(offices, random);
  if (!offices.is_connected(repairability::kJoiner))
    offices.enter({.act = repairability::Act::kConnection, .id = repairability::kJoiner});
  make_trouble(offices, random);
  // The last period straddles the end of a quarter, so that stated dates and times of entry fall on both sides of it.
  int day = new_tolerance_day;
  const auto begins_quarter = [](const std::string& date) {
    return date.ends_with("-01") && std::stoi(date.substr(5, 2)) % 3 == 1;
  };
  while (!begins_quarter(format_date(day + 4))) ++day;
  offices.begin_day(day);
  make_trouble(offices, random);
  return offices;
}

}  // namespace kimberlite::oracle
