// In this program, every error's text is blank (see ../CMakeLists.txt). It also replays the recorded verdicts, so it
// fails if a verdict or a record depends on the wording of an error.
#include "node/ledger/stored_sentences.h"

#include <gtest/gtest.h>

#include <fstream>
#include <map>
#include <string>
#include <string_view>
#include <utility>

#include "tests/unit/rules_4/partial_world.h"
#include "tests/world/ledger.h"

namespace kimberlite::ledger {
namespace {

using Sentences = std::map<std::string, std::string>;

Sentences released_sentences() {
  Sentences sentences;
  std::ifstream file(KIMBERLITE_SOURCE_DIR "/tests/data/vectors/stored-sentences.txt");
  for (std::string line; std::getline(file, line);)
    if (!line.starts_with('#')) sentences.emplace(line.substr(0, line.find('|')), line.substr(line.find('|') + 1));
  return sentences;
}

/// Records a paper for goods mined in AO that was issued three days ago, and returns the cause that the ledger stores
/// for its hold.
std::string stored_cause_of_hold(test::World& world, const std::string& number = "AO-0000001") {
  test::accept(world, test::office_key("EC"),
               test::with(record_printed(world, number, "EC"), {{"origins", boost::json::array{"AO"}}}));
  const v1::CertificateRecord record = world.state().certificates().at(0);
  EXPECT_EQ(record.state(), v1::CERTIFICATE_STATE_HELD);
  return record.history(0).cause();
}

TEST(StoredSentences, TheErrorsOfThisProgramAreBlank) {
  test::World world = test::new_world();
  const std::string number = test::certificate_in(world, v1::CERTIFICATE_STATE_CONFIRMED);
  const Refusal refusal = world.submit(test::office_key("EC"), test::confirm(number, "EC")).refusal.value();
  EXPECT_TRUE(refusal.message.has_own_remedy());
  EXPECT_EQ(refusal.message.text(), "");
}

TEST(StoredSentences, AreWordedAsReleased) {
  using namespace stored_sentences;
  const Sentences today{{"presented_twice", presented_twice()},
                        {"not_a_participant", not_a_participant("AO")},
                        {"barred_from_trade", barred_from_trade("M-1", "AO")},
                        {"origin_embargoed", origin_embargoed("M-1", "AO")},
                        {"exports_restricted", exports_restricted("M-1", "AO")},
                        {"imports_banned", imports_banned("EC", "from AO", "Law 1")},
                        {"goods_of_origin", goods_of_origin("AO")},
                        {"goods_of_exporter", goods_of_exporter("AO")},
                        {"goods_of_unknown_origin", goods_of_unknown_origin()},
                        {"join_causes", join_causes("first", "second")},
                        {"received_as", received_as("AO-0000001-EC")},
                        {"root_key_replaced", root_key_replaced()},
                        {"merged_into", merged_into("EC")},
                        {"mission_declined", mission_declined("no visas")}};
  EXPECT_EQ(today, released_sentences());
}

TEST(StoredSentences, EachHasAVector) {
  constexpr std::string_view kDefinition = "inline std::string ";
  Sentences unmatched = released_sentences();
  std::ifstream header(KIMBERLITE_SOURCE_DIR "/node/ledger/stored_sentences.h");
  for (std::string line; std::getline(header, line);)
    if (line.starts_with(kDefinition))
      EXPECT_EQ(unmatched.erase(line.substr(0, line.find('(')).substr(kDefinition.size())), 1U) << line;
  EXPECT_EQ(unmatched, Sentences());
}

TEST(StoredSentences, AHoldForABanDoesNotQuoteAnError) {
  test::World world = partial_world();
  test::accept(world, test::root("EC"), R"({"action":"ban.impose","origin":"AO","instrument":"Law 1"})");
  world.advance_days(10);
  EXPECT_EQ(stored_cause_of_hold(world), released_sentences().at("imports_banned"));
}

TEST(StoredSentences, AHoldForAnEmbargoedOriginDoesNotQuoteAnError) {
  test::World world = partial_world();
  world.impose("M-1", "AO", v1::MEASURE_KIND_EMBARGO_ORIGIN);
  EXPECT_EQ(stored_cause_of_hold(world, "NA-0000001"), released_sentences().at("origin_embargoed"));
}

TEST(StoredSentences, AHoldForAMeasureDoesNotQuoteAnError) {
  for (const auto& [kind, sentence] : {std::pair{v1::MEASURE_KIND_SUSPENSION, "barred_from_trade"},

                                       std::pair{v1::MEASURE_KIND_MONITORED_EXPORT, "exports_restricted"}}) {
    test::World world = partial_world();
    world.impose("M-1", "AO", kind);
    EXPECT_EQ(stored_cause_of_hold(world), released_sentences().at(sentence));
  }
}

}  // namespace
}  // namespace kimberlite::ledger
