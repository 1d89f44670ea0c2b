// Tests the booking of encrypted values, the proof of totals, and the drafts that hold thin totals back.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <array>
#include <map>
#include <random>
#include <string>
#include <vector>

#include "proto/base/encoding.h"
#include "proto/messages/event.h"
#include "tests/unit/confidential/confidential_world.h"
#include "tests/unit/confidential/signed_corrections.h"

namespace kimberlite::ledger {
namespace {

using namespace kimberlite::test;
using testing::HasSubstr;
using testing::Not;

v1::Event withdraw_receipt_of(const std::string& number) {
  return event_from({{"action", "receipt.withdraw"}, {"number", number}, {"cause", "another parcel was weighed"}});
}

v1::StatsProve export_proof(const World& world, const std::string& quarter) {
  v1::StatsProve proof;
  for (const auto draft = draft_of(world, "BW", quarter).value(); const v1::Event& event : draft.events)
    if (event.other().UnpackTo(&proof)) break;
  return proof;
}

TEST(ProvenTotals, NeedTheExactSumOfClosedQuarters) {
  World world = confidential_world();
  export_for(world, kNumber, "EC", 2'052'427);
  export_for(world, "BW-0000002", "IN", 100);
  accept(world, office_key("BW"), production(world, "BW-0000003", "IN"));
  go_to(world, "2007-05-01");
  const v1::StatsProve proof = export_proof(world, "2007Q1");
  EXPECT_EQ(proof.value_cents(), 2'052'527);
  const auto refuses = [&](const boost::json::object& change, Reason reason) {
    expect_refused(world, root("BW"), with(proof, change), reason);
  };
  refuses({{"value_cents", 2'052'526}}, Reason::TOTAL_DIFFERS);
  refuses({{"value_cents", 2'052'528}}, Reason::TOTAL_DIFFERS);
  refuses({{"value_cents", -2'052'527}}, Reason::TOTAL_DIFFERS);
  refuses({{"value_cents", std::numeric_limits<std::int64_t>::min()}}, Reason::BAD_AMOUNT);
  refuses({{"flow", "import"}}, Reason::TOTAL_DIFFERS);
  refuses({{"blind", std::string(64, '0')}}, Reason::TOTAL_DIFFERS);
  std::string high_bit = proof.blind();
  high_bit.back() |= '\x80';
  refuses({{"blind", to_hex(high_bit)}}, Reason::BAD_AMOUNT);
  for (const char* period : {"2007H1", "2007", "0000Q1"}) refuses({{"period", period}}, Reason::BAD_DATES);
  for (const char* first : {"2007Q2", "2001Q1", "x"}) refuses({{"from_period", first}}, Reason::BAD_DATES);
  for (const char* period : {"2007Q2", "9999Q4"}) refuses({{"period", period}}, Reason::PERIOD_NOT_ENDED);
  expect_refused(world, root("ZA"), proof, Reason::TOTAL_DIFFERS);
  expect_refused(world, office_key("BW"), proof, Reason::SIGNER_NOT_AUTHORISED);

  world.set_time(parse_time("2007-04-30T23:59:59.999Z").value());
  expect_refused(world, root("BW"), proof, Reason::PERIOD_NOT_ENDED);
  world.set_time(parse_time("2007-05-01T00:00:00Z").value());
  accept(world, root("BW"), proof);
  EXPECT_EQ(record_in<v1::ProvenTotalRecord>(world, "BW-export-2007Q1").entries(), 2U);
  go_to(world, "2007-08-01");
  refuses({{"from_period", "2007Q1"}, {"period", "2007Q2"}}, Reason::ALREADY_REPORTED);
  go_to(world, "2017-08-01");
  const boost::json::object no_trade{{"from_period", "2007Q2"}, {"value_cents", 0}, {"blind", std::string(64, '0')}};
  expect_refused(world, root("BW"), with(with(proof, no_trade), {{"period", "2017Q2"}}), Reason::BAD_DATES);
  accept(world, root("BW"), with(with(proof, no_trade), {{"period", "2017Q1"}}));
}

TEST(ProvenTotals, DoNotChangeAfterLateEvents) {
  World world = confidential_world(
      [](v1::Genesis& genesis) { genesis.mutable_parameters()->set_receipt_withdrawal_hours(24 * 31); });
  go_to(world, "2007-03-31");
  for (int index = 1; index <= 4; ++index)
    export_for(world, certificate_number("BW", static_cast<unsigned>(index)), "EC", index * 1'000);
  accept(world, office_key("EC"), hold("BW-0000001"), confirm_for("BW-0000002", "EC", 2'000),
         confirm_for("BW-0000003", "EC", 1'400, kWeight / 2));
  accept(world, office_key("BW"), lost("BW-0000004"));
  go_to(world, "2007-05-01");
  EXPECT_EQ(publish_totals(world, "BW", "2007Q1"), "10000 0");
  EXPECT_EQ(publish_totals(world, "EC", "2007Q1"), "0 3400");

  const StateChanges before = world.state().records();
  accept_signed(world, "BW", correct("BW-0000001", kWeight, 900));
  accept(world, office_key("BW"), replace(world, "BW-0000005", "BW-0000004", "EC", kWeight, 4'000));
  accept_signed(world, "EC", withdraw_receipt_of("BW-0000002"));
  accept(world, office_key("EC"), with(supplement("BW-0000003", 1), {{"id", "D-1"}}));
  for (const std::string& key : world.state().changed_since(before)) EXPECT_FALSE(key.ends_with("2007Q1")) << key;
  go_to(world, "2007-08-01");
  EXPECT_EQ(publish_totals(world, "BW", "2007Q2"), "-100 0");
  EXPECT_EQ(publish_totals(world, "EC", "2007Q2"), "0 -1000");
  EXPECT_EQ(seen_by(world, "EC", "BW-0000005").value_cents(), 4'000);
}

TEST(ProvenTotals, AnOpenQuarterTakesItsLateEntriesAndCorrections) {
  World world = confidential_world();
  go_to(world, "2007-03-31");
  export_for(world, kNumber, "EC", 1'000);
  accept(world, office_key("BW"), production(world.today(), "BW-0000002", "EC", kWeight, 20));
  go_to(world, "2007-04-30");
  accept(world, office_key("EC"), hold(kNumber));
  accept_signed(world, "BW", correct(kNumber, kWeight, 900));
  accept(world, office_key("BW"), with(ship("BW-0000002"), {{"ship_date", "2007-03-31"}, {"late_cause", "outage"}}));
  go_to(world, "2007-08-01");
  EXPECT_EQ(publish_totals(world, "BW", "2007Q1"), "920 0");
  EXPECT_EQ(publish_totals(world, "BW", "2007Q2"), "0 0");
}

TEST(ProvenTotals, ALongerTimeForLateEntriesReopensNoProvenQuarter) {
  World world = confidential_world();
  go_to(world, "2007-03-31");
  accept(world, office_key("BW"), production(world.today(), kNumber, "EC", kWeight, 20));
  go_to(world, "2007-05-01");
  EXPECT_EQ(publish_totals(world, "BW", "2007Q1"), "0 0");
  auto network = record_in<v1::NetworkRecord>(world);
  network.mutable_parameters()->set_late_entry_days(60);
  world.state().put("network", network);
  accept(world, office_key("BW"), with(ship(kNumber), {{"ship_date", "2007-03-31"}, {"late_cause", "outage"}}));
  EXPECT_EQ(record_in<v1::TotalRecord>(world, "BW-export-2007Q1").entries(), 0U);
  go_to(world, "2007-09-01");
  EXPECT_EQ(publish_totals(world, "BW", "2007Q2"), "20 0");
}

TEST(ProvenTotals, StateWhatTheyIncludeAndWhatTheyLack) {
  World world = confidential_world();
  export_for(world, kNumber, "AO", 500);
  accept(world, office_key("BW"), with(record_receipt(world, kNumber), {{"value_cents", 500}}),
         record_printed(world, "AO-0000001", "BW"), confirm_for("AO-0000001-BW", "BW", 70));
  connect(world, "AO");
  accept(world, root("AO"), register_viewing_key("AO"));
  go_to(world, "2007-05-01");
  EXPECT_EQ(publish_totals(world, "BW", "2007Q1"), "500 70");
  EXPECT_EQ(record_in<v1::ProvenTotalRecord>(world, "BW-import-2007Q1").recorded_entries(), 1U);
  EXPECT_THAT(draft_of(world, "AO", "2007Q1").value().flows[1].reason, HasSubstr("partial"));
  EXPECT_EQ(draft_of(world, "AO", "2007Q1").value().flows[1].omitted_entries, 1U);
  EXPECT_EQ(publish_totals(world, "AO", "2007Q1"), "0 0");
  EXPECT_EQ(record_in<v1::ProvenTotalRecord>(world, "AO-export-2007Q1").omitted_entries(), 1U);
  EXPECT_EQ(record_in<v1::ProvenTotalRecord>(world, "AO-import-2007Q1").omitted_entries(), 1U);
}

TEST(TradeDrafts, CarryAThinTotalForward) {
  World world = confidential_world();
  std::uint64_t count = 0;
  const auto export_to = [&](const std::vector<std::string>& importers) {
    for (const std::string& importer : importers) export_for(world, certificate_number("BW", ++count), importer, 100);
  };
  export_to({"EC", "EC", "EC", "EC", "IN", "AE"});
  go_to(world, "2007-05-01");
  EXPECT_EQ(draft_of(world, "BW", "2007Q2").error().reason, Reason::PERIOD_NOT_ENDED);
  EXPECT_EQ(publish_totals(world, "BW", "2007Q1", false), "- 0");
  export_to({"IN"});
  go_to(world, "2007-08-01");
  EXPECT_EQ(publish_totals(world, "BW", "2007Q2", false), "700 0");
  export_to({"EC", "IN", "AE", "ZA"});
  go_to(world, "2007-11-01");
  EXPECT_EQ(publish_totals(world, "BW", "2007Q3", false), "400 0");
  std::vector<std::int64_t> reported;
  for (const char* id : {"BW-2007Q1", "BW-2007Q2", "BW-2007Q3"})
    reported.push_back(record_in<v1::StatisticsRecord>(world, id).exported_value_cents());
  EXPECT_EQ(reported, (std::vector<std::int64_t>{0, 0, 400}));

  const guidance::TradeDraft again = draft_of(world, "BW", "2007Q1").value();
  EXPECT_TRUE(again.events.empty());
  EXPECT_EQ(
      guidance::trade_draft_to_json(again).at("flows").at(0),
      boost::json::parse(R"({"flow":"export","status":"proven","from_period":"2007Q1","period":"2007Q2","usd":"7.00",
              "reason":"This total is already on the ledger. The total covers several quarters, so the report for 2007Q1 gives no dollars.",
              "unchecked_entries":0,"omitted_entries":0})"));
}

/// Four governments that trade only with each other. Each has received two shipments from each of the others.
class ClosedCircle : public testing::Test {
 protected:
  void SetUp() override { trade(); }

  void trade() {
    for (const std::string& exporter : circle_)
      for (const std::string& importer : circle_)
        for (int count = 0; count < 2 && exporter != importer; ++count) {
          const std::string number = certificate_number(exporter, ++serial_);
          export_for(world_, number, importer, 1'000);
          accept(world_, office_key(importer), confirm_for(number, importer, 1'000));
        }
  }

  /// Publishes the totals of all but the last government, and returns the draft of the last one's imports.
  guidance::FlowDraft last_imports(bool discloses = false, const std::string& quarter = "2007Q1") {
    go_to(world_, quarter == "2007Q1" ? "2007-05-01" : "2007-08-01");
    for (const std::string& participant : circle_)
      if (participant != circle_.back())
        EXPECT_THAT(publish_totals(world_, participant, quarter, false), Not(HasSubstr("-")));
    const guidance::TradeDraft draft = draft_of(world_, circle_.back(), quarter, discloses).value();
    EXPECT_EQ(draft.flows.at(0).status, guidance::FigureStatus::kProven);
    return draft.flows.at(1);
  }

  const std::vector<std::string> circle_{"BW", "AE", "ZA", "EC"};
  World world_ = confidential_world();
  std::uint64_t serial_{};
};

TEST_F(ClosedCircle, PublishesEveryTotalIfNothingRemains) {
  EXPECT_EQ(last_imports().status, guidance::FigureStatus::kProven);
}

TEST_F(ClosedCircle, HoldsBackTheTotalThatWouldRevealThePriceInTransit) {
  export_for(world_, "BW-0000777", "EC", 765);
  const guidance::FlowDraft held = last_imports();
  EXPECT_EQ(held.status, guidance::FigureStatus::kHeldBack);
  EXPECT_THAT(held.reason, HasSubstr("any reader could calculate the price of BW-0000777"));
  const guidance::FlowDraft disclosed = last_imports(true);
  EXPECT_EQ(disclosed.status, guidance::FigureStatus::kProven);
  EXPECT_THAT(disclosed.reason, HasSubstr("BW-0000777"));
}

TEST_F(ClosedCircle, PublishesIfTwoShipmentsHideEachOther) {
  export_for(world_, "BW-0000777", "ZA", 765);
  export_for(world_, "BW-0000778", "ZA", 432);
  EXPECT_EQ(last_imports().status, guidance::FigureStatus::kProven);
}

TEST_F(ClosedCircle, HoldsBackIfAnotherGovernmentKnowsOneOfTwoPrices) {
  export_for(world_, "BW-0000777", "ZA", 765);
  export_for(world_, "BW-0000778", "IN", 432);
  EXPECT_THAT(last_imports().reason, HasSubstr("IN could calculate the price of BW-0000777"));
}

TEST_F(ClosedCircle, HoldsBackTheOnlyDifferenceBetweenDeclaredAndReceived) {
  export_for(world_, "BW-0000777", "EC", 800);
  accept(world_, office_key("EC"), confirm_for("BW-0000777", "EC", 400, kWeight / 2));
  EXPECT_THAT(last_imports().reason, HasSubstr("BW-0000777"));
}

TEST_F(ClosedCircle, ACancelledShipmentDoesNotLinkTwoQuarters) {
  for (const char* number : {"BW-0000701", "BW-0000702"}) export_for(world_, number, "IN", 432);
  for (const char* number : {"ZA-0000701", "ZA-0000702"}) export_for(world_, number, "GH", 432);
  export_for(world_, "BW-0000703", "EC", 321);
  export_for(world_, "BW-0000704", "EC", 322);
  accept(world_, office_key("EC"), confirm_for("BW-0000703", "EC", 321), confirm_for("BW-0000704", "EC", 322));
  last_imports();
  publish_totals(world_, "EC", "2007Q1");
  for (const char* number : {"BW-0000703", "BW-0000704"}) {
    accept_signed(world_, "EC", undo_step(world_, number, "receipt"));
    accept_signed(world_, "BW", cancel_shipment(world_, number));
  }
  trade();
  export_for(world_, "BW-0000777", "EC", 765);
  EXPECT_THAT(last_imports(false, "2007Q2").reason, HasSubstr("could calculate the price of BW-0000777"));
}

TEST(TradeDrafts, DoNotHideAPriceBehindSmallCorrections) {
  // Under version 4, each correction encrypts its value again.
  World world = confidential_world([](v1::Genesis& genesis) { genesis.set_rules(4); });
  const std::vector<std::string> importers{"EC", "IN", "AE", "ZA"};
  for (std::size_t index = 0; index < importers.size(); ++index) {
    export_for(world, certificate_number("BW", index + 1), importers[index], 100);
    accept(world, office_key(importers[index]), hold(certificate_number("BW", index + 1)));
  }
  go_to(world, "2007-05-01");
  EXPECT_EQ(publish_totals(world, "BW", "2007Q1", false), "400 0");
  for (std::size_t index = 0; index < importers.size(); ++index)
    accept(world, office_key("BW"), correct(certificate_number("BW", index + 1), kWeight - 1, 100));
  export_for(world, "BW-0000777", "EC", 765);
  go_to(world, "2007-08-01");
  const guidance::FlowDraft exports = draft_of(world, "BW", "2007Q2", false).value().flows.at(0);
  EXPECT_EQ(exports.cents, 765);
  EXPECT_EQ(exports.status, guidance::FigureStatus::kHeldBack);
  EXPECT_THAT(exports.reason, HasSubstr("changes to earlier certificates do not count"));
  EXPECT_THAT(draft_of(world, "BW", "2007Q2").value().flows.at(0).reason, HasSubstr("the price of BW-0000777"));
}

TEST(TradeDrafts, NeverSpanAQuarterWhoseDollarsAreReported) {
  World world = confidential_world();
  export_for(world, kNumber, "EC", 5);
  go_to(world, "2007-05-01");
  std::uint64_t count = 1;
  for (const char* importer : {"EC", "IN", "AE", "ZA"})
    export_for(world, certificate_number("BW", ++count), importer, 100);
  go_to(world, "2007-08-01");
  accept(world, root("BW"),
         R"({"action":"stats.trade","period":"2007Q2","exports":{"certs":4,"usd":"4.00"},"imports":{}})");
  EXPECT_EQ(publish_totals(world, "BW", "2007Q2", false), "400 0");
}

TEST(TradeDrafts, LeaveOutAQuarterWithAValueThatDoesNotOpen) {
  World world = confidential_world([](v1::Genesis& genesis) { genesis.set_rules(5); });
  v1::CertificateIssue negative = production(world.today(), kNumber, "AE", kWeight, 0);
  const Recipients both{{viewing_key_of("BW").public_key(), 1}, {viewing_key_of("AE").public_key(), 1}};
  *negative.mutable_encrypted_value() =
      encrypt_value(world_chain_id().view(), kNumber, std::array<std::int64_t, 1>{-2'000'000}, new_value_seed(), both);
  accept(world, office_key("BW"), negative, ship(kNumber));
  v1::Event repeat = confirm_for(kNumber, "AE", 0);
  *repeat.mutable_receipt_confirm()->mutable_encrypted_value() = negative.encrypted_value();
  accept(world, office_key("AE"), repeat);
  go_to(world, "2007-05-01");
  EXPECT_THAT(draft_of(world, "AE", "2007Q1").value().flows[1].reason, HasSubstr("BW-0000001 cannot be decrypted"));
  EXPECT_THAT(draft_of(world, "AE", "2007Q1").value().flows[1].reason, HasSubstr("correction, and publish 2007Q2"));
  EXPECT_EQ(publish_totals(world, "AE", "2007Q1"), "0 -");
  export_for(world, "BW-0000002", "AE", 30);
  accept(world, office_key("AE"), confirm_for("BW-0000002", "AE", 30));
  go_to(world, "2007-08-01");
  EXPECT_EQ(publish_totals(world, "AE", "2007Q2"), "0 30");
  EXPECT_THAT(draft_of(world, "AE", "2007Q1").value().flows[1].reason, HasSubstr("from your own records"));
}

/// Returns a random event about one of BW's certificates to `importer`, and its signer.
std::pair<Signer, v1::Event> random_trade_event(std::mt19937& random, const World& world, const std::string& importer,
                                                std::uint64_t& newest, int step) {
  const std::string number = certificate_number("BW", newest - random() % 3);
  const auto cents = static_cast<std::int64_t>(random() % 2 == 0 ? 500 : 1 + random() % 1'000);
  const std::int64_t weight = random() % 2 == 0 ? kWeight : kWeight / 2;
  const std::int64_t declared =
      world.state().contains("certificate/" + number) ? world.state().certificate(number).value_cents() : 1;
  const Signer exporter = office_key("BW");
  const Signer office = office_key(importer);
  switch (random() % 12) {
    case 0:
      return {exporter,
              event_of(production(world.today(), certificate_number("BW", ++newest), importer, kWeight, cents))};
    case 1:
    case 2:
      return {exporter, ship(number)};
    case 3:
      return {office, hold(number)};
    case 4:
      return {exporter, correct(number, kWeight, cents)};
    case 5:
    case 6:
      return {office, confirm_for(number, importer, cents, weight)};
    case 7:
      return {office, withdraw_receipt_of(number)};
    case 8:
      return {office, with(supplement(number, 10), {{"id", "D-" + std::to_string(step)}, {"value_cents", cents}})};
    case 9:
      return {trader(importer), with(acknowledge(number, weight), {{"value_cents", declared}})};
    case 10:
      return {exporter, lost(number)};
    default:
      return {exporter, replace(world, certificate_number("BW", ++newest), number, importer, kWeight, declared)};
  }
}

// A plaintext ledger with the same events is the oracle. It knows nothing of commitments or bookings.
// tests/unit/tables/corrected_totals_test.cc does the same with the corrections of version 5.
TEST(ProvenTotals, AddUpToThePlaintextLedgerInRandomHistories) {
  std::map<std::string, int> accepted;
  for (std::uint32_t seed = 1; seed <= 6; ++seed) {
    SCOPED_TRACE(seed);
    std::mt19937 random(seed);
    const auto settings = [seed](v1::Genesis& genesis) {
      genesis.set_rules(4);
      genesis.mutable_parameters()->set_receipt_withdrawal_hours(24 * 31);
      genesis.mutable_parameters()->set_late_entry_days(seed % 3 == 0 ? 30 : 0);
      for (v1::GenesisParticipant& participant : *genesis.mutable_participants())
        if (participant.code() == "EC" && seed % 2 == 0)
          participant.mutable_receipt_policies(0)->set_policy(v1::RECEIPT_POLICY_IMPORTER_SUFFICES);
    };
    World secret = confidential_world(settings);
    World plain = partial_world(settings);
    std::uint64_t newest = 3;
    for (int step = 0; step < 500; ++step) {
      const auto [signer, event] = random_trade_event(random, plain, "EC", newest, step);
      const StateChanges before = secret.state().records();
      const bool is_accepted = plain.submit(signer, event).accepted();
      ASSERT_EQ(secret.submit(signer, event).accepted(), is_accepted) << event.DebugString();
      if (is_accepted) ++accepted[std::string(event_name(event))];
      for (const std::string& key : secret.state().changed_since(before)) {
        v1::TotalRecord total;
        if (key.starts_with("total/") && before.contains(key) && total.ParseFromString(before.at(key)))
          EXPECT_FALSE(total.proven()) << key;
      }
      const int days = static_cast<int>(random() % 4);
      for (World* world : {&secret, &plain}) world->advance_days(days);
      if (step == 250)
        for (const char* party : {"BW", "EC"}) publish_totals(secret, party, "2007Q3");
    }
    go_to(secret, "2010-06-01");
    for (const char* party : {"BW", "EC"}) publish_totals(secret, party, "2010Q1");
    std::array<std::int64_t, 2> expected{};
    for (const v1::CertificateRecord& record : plain.state().certificates()) {
      if (record.shipped_ms() != 0 && record.replaced_by().empty()) expected[0] += record.value_cents();
      expected[1] += record.received_value_cents();
    }
    const auto proven = [&](const std::string& side) {
      return record_in<v1::ProvenTotalRecord>(secret, side + "-2007Q3").value_cents() +
             record_in<v1::ProvenTotalRecord>(secret, side + "-2010Q1").value_cents();
    };
    EXPECT_EQ((std::array{proven("BW-export"), proven("EC-import")}), expected);
  }
  for (const char* name :
       {"cert.correct", "cert.replace", "receipt.withdraw", "receipt.supplement", "receipt.acknowledge"})
    EXPECT_GE(accepted[name], 5) << name;
}

}  // namespace
}  // namespace kimberlite::ledger
