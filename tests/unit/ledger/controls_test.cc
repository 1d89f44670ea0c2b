// Tests internal controls: licences and notes trace carats from the mine to the certificate, and no carat is sold or
// exported twice.
#include "node/ledger/controls/controls.h"

#include <gtest/gtest.h>

#include <map>
#include <random>
#include <string>
#include <utility>
#include <vector>

#include "proto/base/decimal.h"
#include "tests/world/ledger.h"

namespace kimberlite::ledger {
namespace {

using namespace kimberlite::test;

using Sources = std::vector<std::pair<std::string, std::int64_t>>;

v1::Event licence(const World& world, const std::string& id, const std::string& kind) {
  return with(R"({"action":"licence.grant"})",
              {{"id", id}, {"kind", kind}, {"holder", "holder of " + id}, {"until_day", world.today() + 100}});
}

v1::Event revocation(const std::string& id) {
  return with(R"({"action":"licence.revoke","cause":"sold stones of others"})", {{"id", id}});
}

v1::Event mined(const World& world, const std::string& id, const std::string& by, std::int64_t centicarats) {
  return with(R"({"action":"production.note"})",
              {{"id", id}, {"licence", by}, {"weight_centicarats", centicarats}, {"mined_day", world.today()}});
}

boost::json::array drawn_from(const Sources& sources) {
  boost::json::array draws;
  for (const auto& [note, centicarats] : sources)
    draws.push_back({{"note", note}, {"carats", format_hundredths(centicarats)}});
  return draws;
}

v1::Event bought(const std::string& id, const std::string& by, const Sources& sources) {
  return with(R"({"action":"purchase.note"})", {{"id", id}, {"licence", by}, {"sources", drawn_from(sources)}});
}

v1::Event signed_by_buyer(const std::string& id) {
  return with(R"({"action":"purchase.sign"})", {{"id", id}});
}

v1::Event exported(const std::string& number, const Sources& sources) {
  return with(R"({"action":"export.note"})", {{"number", number}, {"sources", drawn_from(sources)}});
}

v1::Event released(const std::string& number) {
  return with(R"({"action":"export.release"})", {{"number", number}});
}

/// Returns a world in which BW has licensed a digger, a buyer and an exporter, and 500 carats have been mined.
World mining_world() {
  World world(small_genesis(2));
  accept(world, office_key("BW"), licence(world, "BW-L-1", "digger"), licence(world, "BW-L-2", "buyer"));
  accept(world, office_key("BW"), licence(world, "BW-L-3", "exporter"), mined(world, "BW-P-1", "BW-L-1", 50'000));
  return world;
}

std::int64_t drawn(const World& world, const std::string& note) {
  return world.state().record<v1::TradeNoteRecord>("trade-note/" + note).drawn_centicarats();
}

TEST(Controls, NotesHaveAWeightLimitFromVersion4) {
  constexpr std::int64_t kLargest = 99'999'999'999'999;
  for (const std::uint32_t rules : {3U, 4U}) {
    World world(small_genesis(rules));
    const Signer office = office_key("BW");
    accept(world, office, licence(world, "BW-L-1", "digger"), licence(world, "BW-L-2", "buyer"),
           mined(world, "BW-P-1", "BW-L-1", kLargest), mined(world, "BW-P-2", "BW-L-1", 1));
    for (const v1::Event& event : {mined(world, "BW-P-3", "BW-L-1", kLargest + 1),
                                   bought("BW-B-1", "BW-L-2", {{"BW-P-1", kLargest}, {"BW-P-2", 1}})})
      if (rules == 3)
        accept(world, office, event);
      else
        expect_refused(world, office, event, Reason::BAD_AMOUNT);
  }
}

TEST(Controls, NotesRequireValidLicence) {
  World world = mining_world();
  expect_refused(world, root("BW"), licence(world, "BW-L-4", "mine"), Reason::SIGNER_NOT_AUTHORISED);
  expect_refused(world, office_key("BW"), licence(world, "BW-L-1", "mine"), Reason::EXISTS_ALREADY);
  expect_refused(world, office_key("ZA"), revocation("BW-L-1"), Reason::WRONG_PARTY);
  expect_refused(world, office_key("BW"), mined(world, "BW-P-1", "BW-L-1", 1), Reason::EXISTS_ALREADY);
  expect_refused(world, office_key("BW"), mined(world, "BW-P-2", "BW-L-9", 1), Reason::NOT_FOUND);
  expect_refused(world, office_key("BW"), mined(world, "BW-P-2", "BW-L-2", 1), Reason::WRONG_STATE);
  expect_refused(world, office_key("BW"), mined(world, "BW-P-2", "BW-L-1", 0), Reason::BAD_AMOUNT);
  accept(world, office_key("BW"), revocation("BW-L-1"));
  expect_refused(world, office_key("BW"), revocation("BW-L-1"), Reason::WRONG_STATE);
  expect_refused(world, office_key("BW"), mined(world, "BW-P-2", "BW-L-1", 1), Reason::WRONG_STATE);
  world.advance_days(101);
  expect_refused(world, office_key("BW"), bought("BW-B-1", "BW-L-2", {{"BW-P-1", 1}}), Reason::WRONG_STATE);
}

TEST(Controls, PurchasesCannotExceedMinedWeight) {
  World world = mining_world();
  expect_refused(world, office_key("BW"), bought("BW-B-1", "BW-L-2", {}), Reason::BAD_AMOUNT);
  expect_refused(world, office_key("BW"), bought("BW-B-1", "BW-L-2", {{"BW-P-9", 1}}), Reason::NOT_FOUND);
  expect_refused(world, office_key("BW"), bought("BW-B-1", "BW-L-2", {{"BW-P-1", 50'001}}), Reason::SOURCE_OVERDRAWN);
  expect_refused(world, office_key("BW"), bought("BW-B-1", "BW-L-2", {{"BW-P-1", 30'000}, {"BW-P-1", 20'001}}),
                 Reason::SOURCE_OVERDRAWN);
  accept(world, office_key("BW"), bought("BW-B-1", "BW-L-2", {{"BW-P-1", 30'000}}));
  expect_refused(world, office_key("BW"), bought("BW-B-2", "BW-L-3", {{"BW-P-1", 20'001}}), Reason::SOURCE_OVERDRAWN);
  accept(world, office_key("BW"), bought("BW-B-2", "BW-L-3", {{"BW-P-1", 20'000}, {"BW-B-1", 30'000}}));
  EXPECT_EQ(drawn(world, "BW-P-1"), 50'000);
}

TEST(Controls, BuyerSignatureCanBeRequired) {
  World world = mining_world();
  accept(world, office_key("BW"), with(licence(world, "BW-L-5", "buyer"), {{"holder", default_trader("BW")}}));
  accept(world, office_key("BW"), bought("BW-B-1", "BW-L-5", {{"BW-P-1", 10'000}}));
  accept(world, office_key("BW"), bought("BW-B-2", "BW-L-3", {{"BW-B-1", 1'000}}));
  accept(world, root("BW"),
         with(R"({"action":"controls.require","buyers_sign":true})", {{"from_ms", world.now().value + 1}}));
  world.advance_days(1);

  accept(world, office_key("BW"), bought("BW-B-3", "BW-L-5", {{"BW-P-1", 10'000}}));
  accept(world, office_key("BW"), bought("BW-B-4", "BW-L-3", {{"BW-B-1", 1'000}}));
  expect_refused(world, office_key("BW"), bought("BW-B-5", "BW-L-3", {{"BW-B-3", 1'000}}), Reason::WRONG_STATE);
  expect_refused(world, trader("BW"), signed_by_buyer("BW-B-9"), Reason::NOT_FOUND);
  expect_refused(world, trader("BW"), signed_by_buyer("BW-B-4"), Reason::SIGNER_NOT_AUTHORISED);
  expect_refused(world, trader("ZA"), signed_by_buyer("BW-B-3"), Reason::SIGNER_NOT_AUTHORISED);
  expect_refused(world, office_key("BW"), signed_by_buyer("BW-B-3"), Reason::SIGNER_NOT_AUTHORISED);
  accept(world, trader("BW"), signed_by_buyer("BW-B-3"));
  expect_refused(world, trader("BW"), signed_by_buyer("BW-B-3"), Reason::WRONG_STATE);
  accept(world, office_key("BW"), bought("BW-B-5", "BW-L-3", {{"BW-B-3", 1'000}}));
}

TEST(Controls, ExportNoteCanBeRequiredForShipment) {
  World world = mining_world();
  const v1::CertificateIssue issue = production(world, "BW-0000001", "EC");
  const std::int64_t carats = issue.weight_centicarats();
  accept(world, office_key("BW"), mined(world, "BW-P-2", "BW-L-1", carats), issue);
  const v1::Event require = with(R"({"action":"controls.require"})", {{"from_ms", world.now().value}});
  expect_refused(world, office_key("BW"), require, Reason::SIGNER_NOT_AUTHORISED);
  accept(world, root("BW"), require);
  expect_refused(world, office_key("BW"), ship("BW-0000001"), Reason::NOT_FOUND);
  expect_refused(world, office_key("BW"), exported("BW-0000001", {{"BW-P-2", carats - 1}}), Reason::SOURCES_NOT_EQUAL);
  EXPECT_EQ(drawn(world, "BW-P-2"), 0);
  accept(world, office_key("BW"), exported("BW-0000001", {{"BW-P-2", carats}}));
  expect_refused(world, office_key("BW"), exported("BW-0000001", {{"BW-P-1", carats}}), Reason::EXISTS_ALREADY);
  accept(world, office_key("BW"), ship("BW-0000001"));
  expect_refused(world, office_key("BW"), released("BW-0000001"), Reason::WRONG_STATE);
}

TEST(Controls, VoidedCertificateReleasesCaratsOnce) {
  World world = mining_world();
  const v1::CertificateIssue issue = production(world, "BW-0000001", "EC");
  const std::int64_t carats = issue.weight_centicarats();
  accept(world, office_key("BW"), mined(world, "BW-P-2", "BW-L-1", carats), issue);
  accept(world, office_key("BW"), exported("BW-0000001", {{"BW-P-2", carats}}), void_certificate("BW-0000001"));
  accept(world, office_key("BW"), released("BW-0000001"));
  EXPECT_EQ(drawn(world, "BW-P-2"), 0);
  expect_refused(world, office_key("BW"), released("BW-0000001"), Reason::WRONG_STATE);
}

TEST(Controls, GoodsThatCameBackCanBeExportedAgain) {
  World world = mining_world();
  const v1::CertificateIssue issue = production(world, "BW-0000001", "EC");
  accept(world, office_key("BW"), mined(world, "BW-P-2", "BW-L-1", issue.weight_centicarats()), issue);
  accept(world, office_key("BW"), exported("BW-0000001", {{"BW-P-2", issue.weight_centicarats()}}), ship("BW-0000001"));
  accept(world, office_key("BW"), lost("BW-0000001"), replace(world, "BW-0000002", "BW-0000001", "EC"));
  accept(world, office_key("EC"), refuse("BW-0000002"));
  expect_refused(world, office_key("BW"), released("BW-0000002"), Reason::WRONG_STATE);
  accept(world, office_key("EC"), technical_issue("BW-0000002", "EC-T000001"));
  accept(world, office_key("BW"), technical_close("BW-0000002", "EC-T000001"), released("BW-0000002"));
  EXPECT_EQ(drawn(world, "BW-P-2"), 0);
  expect_refused(world, office_key("BW"), released("BW-0000002"), Reason::WRONG_STATE);
}

v1::Event conviction(const World& world, const std::string& trader) {
  return with(R"({"action":"conviction.notice","id":"CV-BW-1","offence":"exported without a certificate"})",
              {{"name_digest", digest_of('n')}, {"trader", trader}, {"judged_day", world.today()}});
}

constexpr const char* kQuash = R"({"action":"conviction.quash","id":"CV-BW-1","cause":"another man of that name"})";

TEST(Controls, ConvictionsAreReportedAndQuashed) {
  World world = mining_world();
  expect_refused(world, office_key("BW"), conviction(world, ""), Reason::SIGNER_NOT_AUTHORISED);
  expect_refused(world, root("BW"), conviction(world, "NOBODY"), Reason::UNKNOWN_TRADER);
  accept(world, root("BW"), conviction(world, default_trader("BW")));
  expect_refused(world, root("BW"), conviction(world, ""), Reason::EXISTS_ALREADY);
  expect_refused(world, root("ZA"), kQuash, Reason::WRONG_PARTY);
  accept(world, root("BW"), kQuash);
  expect_refused(world, root("BW"), kQuash, Reason::WRONG_STATE);
}

v1::Event closed(const std::string& zone) {
  return with(R"({"action":"area.close","cause":"held by rebels"})", {{"zone", zone}});
}

v1::Event opened(const std::string& zone) {
  return with(R"({"action":"area.open","cause":"the police is back"})", {{"zone", zone}});
}

TEST(Controls, NothingIsCertifiedFromAClosedArea) {
  World world = mining_world();
  const auto mined_in = [&](const std::string& number, const std::string& zone) {
    return with(production(world, number, "EC"), {{"zone", zone}});
  };
  accept(world, office_key("BW"), with(licence(world, "BW-L-4", "digger"), {{"area", "BW-ORAPA"}}));
  accept(world, office_key("BW"), mined_in("BW-0000001", "BW-ORAPA"));

  expect_refused(world, office_key("BW"), closed("BW-ORAPA"), Reason::SIGNER_NOT_AUTHORISED);
  accept(world, root("BW"), closed("BW-ORAPA"));
  expect_refused(world, root("BW"), closed("BW-ORAPA"), Reason::EXISTS_ALREADY);
  expect_refused(world, office_key("BW"), ship("BW-0000001"), Reason::ZONE_NOT_ALLOWED);
  expect_refused(world, office_key("BW"), mined_in("BW-0000002", "BW-ORAPA"), Reason::ZONE_NOT_ALLOWED);
  expect_refused(world, office_key("BW"), mined_in("BW-0000002", ""), Reason::ZONE_NOT_ALLOWED);
  expect_refused(world, office_key("BW"), mined(world, "BW-P-2", "BW-L-4", 1), Reason::ZONE_NOT_ALLOWED);
  accept(world, office_key("BW"), mined_in("BW-0000002", "BW-JWANENG"));

  expect_refused(world, root("BW"), opened("BW-JWANENG"), Reason::NOT_FOUND);
  accept(world, root("BW"), opened("BW-ORAPA"));
  accept(world, office_key("BW"), ship("BW-0000001"), mined_in("BW-0000003", ""), mined(world, "BW-P-2", "BW-L-4", 1));
}

/// Returns true if each note's drawn weight equals the sum of the draws on it, and does not exceed the note's weight.
bool carats_are_conserved(const World& world) {
  std::map<std::string, std::int64_t> taken;
  std::map<std::string, std::int64_t> recorded;
  const auto take = [&](const auto& sources) {
    for (const v1::NoteDraw& source : sources) taken[source.note()] += source.weight_centicarats();
  };
  for (const auto& [key, value] : world.state().records()) {
    if (key.starts_with("trade-note/")) {
      const auto note = world.state().record<v1::TradeNoteRecord>(key);
      take(note.sources());
      taken[note.id()] += 0;
      recorded[note.id()] = note.drawn_centicarats();
      if (note.drawn_centicarats() > note.weight_centicarats()) return false;
    } else if (key.starts_with("export-note/")) {
      const auto note = world.state().record<v1::ExportNoteRecord>(key);
      if (note.released_ms() == 0) take(note.sources());
    }
  }
  return taken == recorded;
}

TEST(Controls, RandomHistoriesConserveCarats) {
  World world = mining_world();
  std::mt19937_64 random(7);
  const auto upto = [&](std::int64_t most) {
    return static_cast<std::int64_t>(random() % static_cast<std::uint64_t>(most)) + 1;
  };
  const auto note = [&] { return (random() % 2 == 0 ? "BW-P-" : "BW-B-") + std::to_string(upto(12)); };
  const auto number = [&] { return "BW-000000" + std::to_string(upto(9)); };
  std::map<std::string, int> accepted;
  const auto play = [&](const std::string& name, const AnyEvent& source_event) {
    if (world.submit(office_key("BW"), source_event).accepted()) ++accepted[name];
  };
  constexpr int kSteps = 3'000;
  for (int step = 0; step < kSteps; ++step) {
    const std::string own = std::to_string(upto(12));
    switch (random() % 6) {
      case 0:
        play("mined", mined(world, "BW-P-" + own, "BW-L-1", upto(3'000'000)));
        break;
      case 1:
        play("bought", bought("BW-B-" + own, "BW-L-2", {{note(), upto(500'000)}, {note(), upto(500'000)}}));
        break;
      case 2:
        play("issued", event_of(production(world, number(), "EC")));
        break;
      case 3: {
        const std::string exports = number();
        const std::int64_t carats = production(world, exports, "EC").weight_centicarats();
        const std::int64_t part = upto(carats - 1);
        play("exported", exported(exports, {{note(), part}, {note(), carats - part}}));
        break;
      }
      case 4:
        if (random() % 8 == 0) play("voided", void_certificate(number()));
        break;
      default:
        play("released", released(number()));
    }
    ASSERT_TRUE(carats_are_conserved(world)) << "step " << step;
  }
  EXPECT_EQ(accepted.size(), 6U) << "every kind of event is accepted at least once";
  auto altered = world.state().record<v1::TradeNoteRecord>("trade-note/BW-P-1");
  altered.set_drawn_centicarats(altered.drawn_centicarats() + 1);
  world.state().put("trade-note/BW-P-1", altered);
  EXPECT_FALSE(carats_are_conserved(world)) << "the check detects a missing carat";
}

}  // namespace
}  // namespace kimberlite::ledger
