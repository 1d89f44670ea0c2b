// Checks on seeded histories that cooperating parties can repair every kind of wrong entry with true statements alone,
// so that the ledger agrees with a model of the physical parcels. exclusions.h lists the exceptions.
#include <absl/strings/str_cat.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <cstdint>
#include <map>
#include <memory>
#include <ranges>
#include <set>
#include <stdexcept>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "kimberlite/v1/corrections.pb.h"
#include "kimberlite/v1/envelope.pb.h"
#include "node/ledger/genesis_state.h"
#include "node/tables/ledger_tables.h"
#include "tests/unit/hostile_actor/balances.h"
#include "tests/unit/hostile_actor/event_tools.h"
#include "tests/unit/repairability/comparison.h"
#include "tests/unit/repairability/exclusions.h"
#include "tests/unit/repairability/repair.h"
#include "tests/unit/repairability/story.h"
#include "tests/world/confidential.h"
#include "tests/world/full_run.h"
#include "tests/world/genesis.h"
#include "tests/world/must.h"
#include "tests/world/temporary_folder.h"

namespace kimberlite::repairability {
namespace {

/// The most seeds that are tried to find one story.
constexpr int kSeedsPerStoryMax = 200;
constexpr int kExcludedInARowMax = 5;

/// The stories in which one mistake was made and has left a trace.
class Stories {
 public:
  Stories(const Setting& setting, const Mistake& mistake) : setting_(setting), mistake_(mistake) {
    for (const char letter : absl::StrCat(setting.rules, setting.is_confidential ? "c" : "p", mistake.name))
      seed_ = seed_ * 31 + static_cast<unsigned char>(letter);
  }

  /// Throws if no seed leads to the mistake.
  Story next() {
    for (int count = 0; count < kSeedsPerStoryMax; ++count)
      if (auto story = play_story(setting_, mistake_, ++seed_)) return *std::move(story);
    throw std::runtime_error("no story has the mistake " + mistake_.name);
  }

  /// Returns the next story that no exclusion covers, after its repair, which it expects to succeed.
  Story next_repaired() {
    for (int count = 0; count < kExcludedInARowMax; ++count) {
      Story story = next();
      test::RandomSource random(seed_);
      const auto failures = repair(story.offices, story.truth, random);
      std::string attempts;
      for (const auto& [id, log] : failures)
        if (!is_excluded(story, id, log)) absl::StrAppend(&attempts, "## ", id, " ", log);
      if (!failures.empty() && attempts.empty()) continue;
      expect_true_ledger(story, attempts);
      return story;
    }
    throw std::runtime_error("the exclusions cover too many stories of the mistake " + mistake_.name);
  }

 private:
  void expect_true_ledger(const Story& story, const std::string& attempts) const {
    const std::string wrong = differences(story.offices.world(), story.truth);
    EXPECT_TRUE(wrong.empty()) << mistake_.name << " on " << story.wrong_id << ", seed " << seed_ << "\n"
                               << wrong << "The history:\n"
                               << story.offices.log() << attempts;
    test::Books books;
    books.apply(story.offices.world().state().records());
    EXPECT_EQ(test::check_balances(books), test::Breaches()) << mistake_.name << ", seed " << seed_;
  }

  Setting setting_;
  const Mistake& mistake_;
  std::uint64_t seed_{};
};

const Mistake& mistake_named(const std::string& name) {
  const auto found = std::ranges::find(all_mistakes(), name, &Mistake::name);
  if (found == all_mistakes().end()) throw std::runtime_error("no such mistake: " + name);
  return *found;
}

/// Repairs every kind of mistake `rounds` times. Returns what happened after the mistakes, and the remedies used.
std::set<std::string> expect_all_repaired(const Setting& setting, int rounds = 1) {
  std::set<std::string> seen;
  for (const Mistake& mistake : all_mistakes()) {
    if (!can_happen(setting, mistake)) continue;
    // Stock has no price, and encryption makes a story five times slower.
    if (mistake.is_about_stock() && setting.is_confidential && !test::is_full_run()) continue;
    Stories stories(setting, mistake);
    for (int round = 0; round < (test::is_full_run() ? 20 : rounds); ++round) {
      Story story = stories.next_repaired();
      seen.merge(story.aftermath);
      for (const auto& correction : test::all_records<v1::CorrectionRecord>(story.offices.world()))
        seen.insert({correction.action(), v1::StepKind_Name(correction.step())});
    }
  }
  for (const char* aftermath : {"re-export", "blocked re-export", "blocked step", "closed quarter"})
    EXPECT_TRUE(seen.contains(aftermath)) << aftermath;
  EXPECT_EQ(seen.contains("connection"), !setting.is_simple());
  return seen;
}

TEST(Repairability, EveryMistakeWithPlaintextValues) {
  const std::set<std::string> seen = expect_all_repaired({.rules = kNewestRulesVersion}, 3);
  for (const char* name : {"correct.undo", "correct.cancel", "correct.certificate", "correct.receipt", "correct.trader",
                           "correct.licence", "correct.note", "cert.record", "mistaken expiry", "contest",
                           "correct.write_off", "write-off from a wrong receipt"})
    EXPECT_TRUE(seen.contains(name)) << name;
  for (int step = v1::STEP_KIND_SHIPMENT; step <= v1::StepKind_MAX; ++step)
    EXPECT_TRUE(seen.contains(v1::StepKind_Name(step))) << v1::StepKind_Name(step);
}

TEST(Repairability, EveryMistakeWithConfidentialValues) {
  expect_all_repaired({.rules = kNewestRulesVersion, .is_confidential = true});
}

/// Repairs each mistake about mixed or forgotten production `rounds` times, and counts the kinds of goods it was about.
void repair_production(const Setting& setting, int rounds, std::map<std::string, int>& counts) {
  for (const Mistake& mistake : all_mistakes()) {
    if (!can_happen(setting, mistake) || !(mistake.is_about_mixing || mistake.forgets_export())) continue;
    Stories stories(setting, mistake);
    for (int round = 0; round < (test::is_full_run() ? 20 * rounds : rounds); ++round) {
      const Story story = stories.next_repaired();
      const Item& goods = story.truth.items().at(story.wrong_id);
      const std::string subject = mistake.is_about_mixing ? "wrong parts: " : "forgotten: ";
      for (const auto& [name, holds] :
           std::map<std::string, bool>{{"export note", goods.step(Act::kExportNote) != nullptr},
                                       {"expert", goods.step(Act::kApproval) != nullptr},
                                       {"mixed", goods.first.is_mixed()},
                                       {"allocated", goods.first.is_allocated},
                                       {"received", goods.receipt.weight != 0},
                                       {"re-exported", goods.taken != 0},
                                       {"under version 5", setting.upgrades}})
        counts[subject + name] += holds ? 1 : 0;
    }
  }
}

TEST(Repairability, MixedAndForgottenProduction) {
  std::map<std::string, int> counts;
  repair_production({.rules = kNewestRulesVersion}, 8, counts);
  repair_production({.rules = 5, .upgrades = true}, 8, counts);
  repair_production({.rules = 5, .is_confidential = true, .upgrades = true}, 2, counts);
  for (const auto& [name, count] : counts) {
    EXPECT_GT(count, 0) << name;
    RecordProperty(name, count);
  }
}

/// Returns true if the party did more in these envelopes than a motion can do for it, which is to sign and to undo.
bool needs_own_word(const Offices& repaired, std::size_t first, const std::string& party) {
  return std::ranges::any_of(repaired.accepted() | std::views::drop(first), [&](const AcceptedEnvelope& entry) {
    const std::string_view name = event_name(entry.envelope->envelope().events(0));
    return entry.envelope->envelope().participant() == party && name != "correct.sign" && name != "correct.undo";
  });
}

/// Returns true if the repair takes carats from the party's stock, which closes when it leaves.
bool takes_stock_of(const Offices& repaired, std::size_t first, const std::string& party) {
  test::Books books;
  books.apply(ledger::genesis_state(test::document_of(repaired.genesis())));
  for (std::size_t index = 0; index < repaired.accepted().size(); ++index) {
    test::Books changed;
    changed.apply(*repaired.accepted()[index].changes);
    const auto takes = [&](const auto& earlier, const auto& records, auto holder) {
      return std::ranges::any_of(records, [&](const auto& entry) {
        const auto& [id, record] = entry;
        return index >= first && (record.*holder)() == party && earlier.contains(id) &&
               (record.drawn_centicarats() > earlier.at(id).drawn_centicarats() ||
                record.written_off_centicarats() > earlier.at(id).written_off_centicarats());
      });
    };
    if (takes(books.lots, changed.lots, &v1::LotRecord::holder) ||
        takes(books.certificates, changed.certificates, &v1::CertificateRecord::importer))
      return true;
    books.apply(*repaired.accepted()[index].changes);
  }
  return false;
}

/// Lets a side of the wrong certificate return to paper before the repair. Whatever the offices could have repaired
/// without its stock, they must repair once it is back. If they needed only its signature, they need not wait for it.
void repair_after_departure(const Setting& setting, const Mistake& mistake, std::map<std::string, int>& counts) {
  Stories stories(setting, mistake);
  const Story story = stories.next();
  const Fact paper = read_item(story.offices.world(), story.wrong_id).first;
  Offices together = story.offices;
  if (test::RandomSource random(1); !repair(together, story.truth, random).empty()) return;
  const std::size_t first = story.offices.accepted().size();
  for (const std::string& leaver : {paper.exporter, paper.importer}) {
    if (leaver.empty() || leaver == kJoiner || leaver == "NA" || takes_stock_of(together, first, leaver)) continue;
    Offices offices = story.offices;
    offices.return_to_paper(leaver);
    // Nobody can enter anything between two sides on paper. One side alone closes a certificate for both.
    const bool waits = needs_own_word(together, first, leaver) ||
                       !offices.is_connected(leaver == paper.exporter ? paper.importer : paper.exporter) ||
                       together.log().find("cert.close", story.offices.log().size()) != std::string::npos;
    if (waits) offices.reconnect(leaver);
    test::RandomSource random(1);
    std::string attempts;
    for (const auto& [id, log] : repair(offices, story.truth, random)) absl::StrAppend(&attempts, "## ", id, " ", log);
    EXPECT_EQ(differences(offices.world(), story.truth), "") << mistake.name << "\n" << offices.log() << attempts;
    test::Books books;
    books.apply(offices.world().state().records());
    EXPECT_EQ(test::check_balances(books), test::Breaches()) << mistake.name;
    const bool has_motion = offices.log().find("motion.open", story.offices.log().size()) != std::string::npos;
    ++counts[absl::StrCat(waits ? "back" : "away", has_motion ? ", by motion" : ", without a motion")];
  }
}

TEST(Repairability, MistakesThatOutlastADeparture) {
  const std::vector<Setting> settings{{.rules = kNewestRulesVersion},
                                      {.rules = 5, .upgrades = true},
                                      {.rules = kNewestRulesVersion},
                                      {.rules = 5, .is_confidential = true, .upgrades = true}};
  std::map<std::string, int> counts;
  std::size_t turn = 0;
  for (const Mistake& mistake : all_mistakes())
    for (std::size_t round = 0; round < (test::is_full_run() ? settings.size() : 1); ++round)
      if (const Setting& setting = settings[turn++ % settings.size()]; can_happen(setting, mistake))
        repair_after_departure(setting, mistake, counts);
  for (const char* name : {"away, by motion", "away, without a motion", "back, by motion", "back, without a motion"}) {
    EXPECT_GT(counts[name], 0) << name;
    RecordProperty(name, counts[name]);
  }
}

TEST(Repairability, EveryMistakeOfVersion5AfterUpgrade) {
  expect_all_repaired({.rules = 5, .upgrades = true});
}

TEST(Repairability, EveryMistakeOfVersion4AfterUpgrade) {
  expect_all_repaired({.rules = 4, .upgrades = true});
}

TEST(Repairability, EveryMistakeOfVersion4WithConfidentialValuesAfterUpgrade) {
  expect_all_repaired({.rules = 4, .is_confidential = true, .upgrades = true});
}

TEST(Repairability, EveryMistakeOfVersion3AfterUpgrade) {
  expect_all_repaired({.rules = 3, .upgrades = true});
}

TEST(Repairability, EveryMistakeOfVersion2AfterUpgrade) {
  expect_all_repaired({.rules = 2, .upgrades = true});
}

TEST(Repairability, ModelAgreesWithLedgerWithoutMistake) {
  for (const Setting& setting : {Setting{.rules = 2}, Setting{.rules = 4}, Setting{.rules = kNewestRulesVersion}})
    for (const Mistake& mistake : all_mistakes()) {
      if (mistake.slip != Slip::kWrongEvent || mistake.needs_version_4) continue;
      const Story story = Stories(setting, mistake).next();
      EXPECT_EQ(differences(play_without_mistake(setting, story).world(), story.truth), "") << mistake.name;
    }
}

/// Returns the rows of the statistics and the stock, as the SQL tables of a node with all viewing keys have them.
/// Unless `lists_lots`, it adds up the stock by origin, because a repair of declared stock adds a lot.
std::string statistics_of(const Offices& offices, bool lists_lots) {
  const test::TemporaryFolder folder;
  const auto file = folder.path() / "tables.sqlite";
  auto written = test::must(tables::LedgerTables::open(file, test::world_chain_id()));
  written->use_keyring(std::make_shared<const Keyring>(
      test::keyring_of({"BW", "GH", "EC", "IN", "AE", kJoiner}, test::world_chain_id())));
  test::must(written->add_genesis(ledger::genesis_state(test::document_of(offices.genesis())), test::kGenesisTime));
  std::vector<tables::TableBlock> blocks;
  for (const auto& [at, envelope, changes] : offices.accepted())
    blocks.push_back({Height{blocks.size() + 1}, at, LogIndex{2 * blocks.size()}, {envelope}, changes});
  test::must(written->add(blocks));
  auto database = test::must(tables::Database::open(file, tables::Database::Mode::kRead));
  std::string rows;
  std::vector<const char*> queries{
      "SELECT participant, flow, quarter, partner, certificates, centicarats, cents FROM flows",
      "SELECT participant, year, hs, partner, certificates, centicarats, cents FROM goods",
      "SELECT number, importer, quarter, weight_centicarats, value_cents, state, origins FROM exports",
      "SELECT number, importer, quarter, sum(weight_centicarats), sum(value_cents) FROM imports GROUP BY 1, 2, 3",
      "SELECT exporter, importer, month, sum(mined) FROM odd_departures WHERE mined GROUP BY 1, 2, 3",
      "SELECT participant, origins, owner, sum(left_centicarats) FROM stock WHERE left_centicarats GROUP BY 1, 2, 3"};
  if (lists_lots)
    queries.insert(queries.end(),
                   {"SELECT participant, source, left_centicarats, origins, frozen, owner FROM stock",
                    "SELECT participant, origin, owner, lots, left_centicarats, frozen_centicarats FROM stock_totals"});
  for (const char* query : queries) {
    auto statement = test::must(database->prepare(absl::StrCat(query, " ORDER BY 1, 2, 3, 4")));
    while (*test::must(statement->step())) {
      for (int column = 0; column < statement->columns(); ++column)
        absl::StrAppend(&rows, statement->text(column), ",");
      rows += '\n';
    }
  }
  return rows;
}

TEST(Repairability, TablesEqualThoseOfHistoryWithoutMistake) {
  const std::set<std::string> regular{"certificate: importer",  "certificate: duplicate",
                                      "record: tenfold weight", "record: origin",
                                      "receipt: wrong record",  "supplement: value",
                                      "opening stock: origin",  "mixed production: entered as all mined",
                                      "export: forgotten"};
  const std::vector<Setting> settings{{.rules = kNewestRulesVersion},
                                      {.rules = kNewestRulesVersion, .is_confidential = true},
                                      {.rules = 4, .upgrades = true}};
  std::size_t compared = 0;
  for (const Mistake& mistake : all_mistakes()) {
    if (!test::is_full_run() && !regular.contains(mistake.name)) continue;
    const bool needs_newest = mistake.is_about_stock() || mistake.needs_version_5;
    const Setting& setting = settings[compared++ % (needs_newest ? 1 : settings.size())];
    Stories stories(setting, mistake);
    Story story = stories.next_repaired();
    for (int count = 0; setting.upgrades && count < kSeedsPerStoryMax && has_supplement_in_doubtful_quarter(story);
         ++count)
      story = stories.next_repaired();
    const bool lists_lots = mistake.act != Act::kLot;
    EXPECT_EQ(statistics_of(story.offices, lists_lots), statistics_of(play_without_mistake(setting, story), lists_lots))
        << mistake.name << " on " << story.wrong_id << "\n"
        << story.offices.log();
  }
  EXPECT_GE(compared, regular.size());
}

/// Returns true if, in some story, the remedies of version 4 have this result and those of the newest version succeed.
bool has_story_under_version_4(const std::string& mistake, bool is_repaired) {
  Stories stories({.rules = 4}, mistake_named(mistake));
  test::RandomSource random(1);
  for (int count = 0; count < kSeedsPerStoryMax; ++count) {
    Story story = stories.next();
    // Version 4 can also void a certificate that is not shipped or a record that is not drawn, and enter it again.
    const Item stated = read_item(story.offices.world(), story.wrong_id);
    if (stated.is_certificate() && stated.step(Act::kShipment) == nullptr) continue;
    if (!is_repaired && stated.first.act == Act::kRecord && stated.taken == 0) continue;
    if (repair(story.offices, story.truth, random).empty() != is_repaired) continue;
    story.offices.upgrade();
    repair(story.offices, story.truth, random);
    if (differences(story.offices.world(), story.truth).empty()) return true;
  }
  return false;
}

TEST(RepairabilityUnderVersion4, FailsForCommonMistakes) {
  for (const char* mistake :
       {"certificate: importer", "certificate: importing trader", "re-export: value", "refusal: wrong record",
        "receipt: wrong record", "receipt: value", "record: tenfold weight", "record: omitted origin",
        "production note: tenfold weight", "write-off: omitted", "opening stock: tenfold weight",
        "opening stock: goods arrived while connecting"})
    EXPECT_TRUE(has_story_under_version_4(mistake, false)) << mistake;
}

// This shows that the offices do use the remedies that version 4 has.
TEST(RepairabilityUnderVersion4, SucceedsForSomeMistakesThatAreNoticedEarly) {
  for (const char* mistake : {"production: higher weight", "receipt: value", "record: value", "record: duplicate"})
    EXPECT_TRUE(has_story_under_version_4(mistake, true)) << mistake;
}

}  // namespace
}  // namespace kimberlite::repairability
