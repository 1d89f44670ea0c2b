// Plays random corrections on a confidential and on a plaintext ledger. The plaintext certificates are the oracle for
// the proven totals and for the view `dollars`. It knows nothing of bookings or of the records of corrections.
#include <absl/strings/str_cat.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <array>
#include <cstdint>
#include <map>
#include <random>
#include <string>
#include <utility>
#include <vector>

#include "node/ledger/certificate/steps.h"
#include "node/ledger/corrections/proposals.h"
#include "node/ledger/reports/period.h"
#include "proto/base/civil_time.h"
#include "proto/base/decimal.h"
#include "tests/unit/confidential/signed_corrections.h"
#include "tests/unit/tables/confidential_trade.h"
#include "tests/unit/tables/ledger_with_tables.h"

namespace kimberlite::tables {
namespace {

using namespace kimberlite::test;

/// Quarters close at their end, so that each change of dollars belongs to the quarter in which it is made.
v1::Genesis promptly_closing_genesis(bool is_confidential) {
  v1::Genesis genesis = small_genesis(4);
  ledger::add_unconnected_participants(genesis);
  if (is_confidential) make_confidential(genesis);
  genesis.set_rules(4);
  genesis.mutable_parameters()->set_receipt_withdrawal_hours(24 * 31);
  genesis.mutable_parameters()->set_late_entry_days(0);
  return genesis;
}

class RandomCorrections {
 public:
  using Lines = std::vector<std::string>;

  /// With `prices_by_weight`, every carat costs a dollar, so a span has the right carats only if they equal its
  /// dollars.
  RandomCorrections(std::uint32_t seed, bool prices_by_weight, std::map<std::string, int>& applied)
      : random_(seed), prices_by_weight_(prices_by_weight), applied_(applied) {}

  void play() {
    for (int step = 0; step < 420; ++step) {
      if (step == 110)
        for (World* world : {&plain_.world, &secret_.world})
          accept(*world, root("EC"), R"({"action":"rules.begin","number":5})");
      if (step % 5 == 0) advance(9);
      if (step % 2 == 1) change_supplement();
      step % 14 == 0 ? add_shipment() : change(plain_.world.state().certificate(numbers_[pick(numbers_.size())]));
    }
    advance(92);
    for (const auto& [side, sum] : trade())
      EXPECT_EQ(secret_.rows("SELECT sum(certificates), sum(centicarats), sum(value_cents) FROM proven_spans WHERE "
                             "participant || '-' || flow = '" +
                             side + "'"),
                Lines{absl::StrCat(sum[0], " ", sum[1], " ", sum[2])})
          << side;
    if (prices_by_weight_)
      EXPECT_EQ(secret_.rows("SELECT key, centicarats, value_cents FROM proven_spans WHERE centicarats <> value_cents"),
                Lines{});
    EXPECT_EQ(secret_.rows("SELECT key FROM checked_totals WHERE unchecked_entries <> recorded_entries"), Lines{});
    EXPECT_GE(dollars_.size(), 4U);
  }

 private:
  /// The certificates, centicarats and cents of each side, such as "BW-export".
  using Trade = std::map<std::string, std::array<std::int64_t, 3>>;

  std::uint32_t pick(std::size_t count) { return static_cast<std::uint32_t>(random_() % count); }
  std::int64_t price_of(std::int64_t weight) { return prices_by_weight_ ? weight : 500 + pick(3); }

  [[nodiscard]] Trade trade() const {
    Trade sums{{"BW-export", {}}, {"EC-import", {}}, {"IN-import", {}}};
    const auto add = [&](const std::string& side, std::int64_t weight, std::int64_t cents) {
      auto& sum = sums.at(side);
      sum = {sum[0] + 1, sum[1] + weight, sum[2] + cents};
    };
    for (const v1::CertificateRecord& one : plain_.world.state().certificates()) {
      if (one.exporter() == "BW" && one.shipped_ms() != 0 && one.replaced_by().empty())
        add("BW-export", one.weight_centicarats(), one.value_cents());
      if (one.received_ms() != 0)
        add(one.importer() + "-import", one.received_centicarats(), one.received_value_cents());
    }
    return sums;
  }

  void advance(int days) {
    World& world = secret_.world;
    const std::string quarter = ledger::quarter_of(world.today());
    const bool ends_quarter = ledger::quarter_of(world.today() + days) != quarter;
    if (ends_quarter) EXPECT_EQ(plain_.rows("SELECT * FROM dollars ORDER BY 1, 2, 3"), dollars_) << "in " << quarter;
    for (LedgerWithTables* played : {&plain_, &secret_}) played->advance_days(days);
    if (!ends_quarter) return;
    const Lines earlier = std::exchange(dollars_, plain_.rows("SELECT * FROM dollars ORDER BY 1, 2, 3"));
    EXPECT_THAT(dollars_, testing::IsSupersetOf(earlier));
    for (const auto& [side, sum] : trade()) {
      const std::string party = side.substr(0, 2);
      for (const v1::Event& event :
           trade_draft_for(world, {world.state(), world.now(), party, quarter, {}, {}, true}).events)
        accept(world, root(party), event);
      EXPECT_EQ(ledger::record_in<v1::ProvenTotalRecord>(world, absl::StrCat(side, "-", quarter)).value_cents(),
                sum[2] - std::exchange(proven_cents_[side], sum[2]))
          << side << " " << quarter;
    }
  }

  /// Submits the event to both ledgers. One correction in eight gets no further signature.
  bool submit(const std::string& party, const AnyEvent& any, const std::string& label = "") {
    if (!plain_.world.submit(office_key(party), any).accepted()) return false;
    accept(secret_.world, office_key(party), any);
    if (ledger::proposes_correction(*open_event(any.event).value().message)) {
      if (pick(8) == 0) return true;
      for (World* world : {&plain_.world, &secret_.world}) sign_if_pending(*world, event_certificate_number(any.event));
    }
    ++applied_[label.empty() ? std::string(event_name(any.event)) : label];
    return true;
  }

  /// Returns an event about a recorded certificate with this price.
  static v1::Event priced(const v1::Event& event, std::int64_t weight, std::int64_t cents) {
    const boost::json::object line{
        {"hs", "710231"}, {"carats", format_hundredths(weight)}, {"usd", format_hundredths(cents)}};
    return with(event, {{"value_cents", cents}, {"hs", boost::json::array{line}}});
  }

  void add_shipment() {
    const bool is_recorded = numbers_.size() % 4 == 1;
    const std::string number = certificate_number(is_recorded ? "AO" : "BW", numbers_.size() + 1);
    numbers_.push_back(is_recorded ? number + "-EC" : number);
    if (is_recorded) {
      ASSERT_TRUE(submit("EC", priced(ledger::record_printed(plain_.world, number, "EC"), kWeight, price_of(kWeight))));
    } else {
      ASSERT_TRUE(submit("BW", production(plain_.world.today(), number, "EC", kWeight, price_of(kWeight))));
      ASSERT_TRUE(submit("BW", ship(number)));
    }
  }

  void change(const v1::CertificateRecord& one) {
    if (pick(2) == 0) return one.received_ms() != 0 ? change_receipt(one) : take_step(one);
    const World& world = plain_.world;
    const std::string& number = one.number();
    const std::string author = one.printed_number().empty() ? "BW" : "EC";
    const std::int64_t weight = kWeight - pick(1'000);
    const std::string other = one.importer() == "EC" ? "IN" : "EC";
    const std::string day = format_date(one.issue_day() + static_cast<int>(pick(60)));
    const std::vector<ledger::CertificateStep> steps = ledger::steps_of(one);
    const std::uint32_t choice = pick(6);
    if (one.state() == v1::CERTIFICATE_STATE_VOIDED) {
      submit(author, amend_certificate(world, number, {{"revive", true}}), "revive");
    } else if (choice == 0 && !steps.empty()) {
      auto undo = correction_of<v1::CorrectUndo>(world, number);
      undo.set_step(steps.back().kind);
      submit(steps.back().entry.by(), undo);
    } else if (choice == 1) {
      submit(author, cancel_shipment(world, number));
    } else if (choice == 2) {
      submit(author,
             amend_certificate(world, number, {{"importer", other}, {"importer_trader", default_trader(other)}}),
             "redirect");
    } else if (choice == 3 && day <= format_date(world.today())) {
      submit(author, amend_certificate(world, number, {{"ship_date", day}}), "ship_date");
    } else if (choice == 4) {
      const std::int64_t cents = price_of(weight);
      submit(author, author == "BW" ? correct(number, weight, cents)
                                    : priced(ledger::amend_record(world, number, weight), weight, cents));
    } else {
      submit(author,
             amend_certificate(world, number,
                               {{"weight_centicarats", weight},
                                {"value_cents", price_of(weight)},
                                {"with_receipt", one.received_ms() != 0 && one.deliveries().empty() && pick(2) == 0}}));
    }
  }

  void take_step(const v1::CertificateRecord& one) {
    const std::string& number = one.number();
    const std::int64_t weight = one.weight_centicarats() / (1 + pick(3));
    const std::uint32_t choice = pick(6);
    if (one.state() == v1::CERTIFICATE_STATE_ISSUED) {
      submit("BW", amend_certificate(plain_.world, number, {{"ship_date", format_date(one.issue_day())}}),
             "ship again");
    } else if (choice < 2 && submit(one.importer(), hold(number))) {
      submit("BW", correct(number, kWeight - 7, price_of(kWeight - 7)));
    } else if (choice == 2 && submit("BW", lost(number))) {
      const std::string next = certificate_number("BW", numbers_.size() + 1);
      if (submit("BW",
                 replace(plain_.world, next, number, one.importer(), one.weight_centicarats(), one.value_cents())))
        numbers_.push_back(next);
    } else {
      submit(one.importer(),
             with(ledger::confirm_alone(number, one.importer(), weight), {{"value_cents", price_of(weight)}}));
    }
  }

  void change_receipt(const v1::CertificateRecord& one) {
    const std::string& number = one.number();
    const std::int64_t weight = 1 + pick(100'000);
    const std::string day = format_date(plain_.world.today() - static_cast<int>(pick(200)));
    const std::uint32_t choice = pick(5);
    if (choice == 0) {
      submit(one.importer(), with(R"({"action":"receipt.withdraw","cause":"a mistake"})", {{"number", number}}));
    } else if (choice == 1) {
      submit(one.importer(), amend_receipt(plain_.world, number, {{"receipt_date", day}}), "receipt_date");
    } else if (choice == 2) {
      // Only plaintext totals can merge the supplements of version 4 while later ones stand.
      const bool has_both_kinds = !one.deliveries().empty() && one.deliveries_size() < one.supplements_size();
      const std::int64_t total = weight + (has_both_kinds ? one.received_centicarats() : 0);
      const std::int64_t cents = prices_by_weight_ ? total : one.received_value_cents() + pick(2);
      submit(one.importer(),
             amend_receipt(plain_.world, number, {{"weight_centicarats", total}, {"value_cents", cents}}));
    } else {
      submit(one.importer(),
             with(supplement(number, weight), {{"id", absl::StrCat("D-", weight)}, {"value_cents", price_of(weight)}}));
    }
  }

  void change_supplement() {
    const v1::CertificateRecord one = plain_.world.state().certificate(numbers_[pick(numbers_.size())]);
    if (one.received_ms() == 0) return;
    const std::int64_t weight = 1 + pick(5'000);
    const boost::json::object figures{{"weight_centicarats", weight}, {"value_cents", price_of(weight)}};
    const std::string day = format_date(plain_.world.today() - static_cast<int>(pick(200)));
    const auto position = static_cast<int>(pick(static_cast<std::size_t>(one.deliveries_size()) + 1));
    const bool keeps_totals = pick(3) == 0;
    if (position == one.deliveries_size() && keeps_totals) {
      boost::json::object part = figures;
      part.insert({{"keep_totals", true}, {"parcels", 1}, {"receipt_date", day}});
      submit(one.importer(), amend_supplement(plain_.world, one.number(), absl::StrCat("P-", weight), part), "split");
      return;
    }
    if (position == one.deliveries_size()) {
      submit(one.importer(),
             with(with(supplement(one.number(), weight), figures),
                  {{"id", absl::StrCat("L-", weight)}, {"receipt_date", day}, {"late_cause", "forgotten"}}),
             "late supplement");
      return;
    }
    const std::array<boost::json::object, 3> changes{figures, boost::json::object{{"receipt_date", day}},
                                                     boost::json::object{{"cancel", true}}};
    const std::uint32_t choice = pick(changes.size());
    submit(one.importer(),
           with(amend_supplement(plain_.world, one.number(), one.deliveries(position).id(), changes.at(choice)),
                {{"keep_totals", keeps_totals}}),
           keeps_totals ? "move" : absl::StrCat("supplement ", choice));
  }

  std::mt19937 random_;
  const bool prices_by_weight_;
  std::map<std::string, int>& applied_;
  LedgerWithTables plain_{promptly_closing_genesis(false)};
  LedgerWithTables secret_{promptly_closing_genesis(true)};
  std::vector<std::string> numbers_;
  std::map<std::string, std::int64_t> proven_cents_;
  Lines dollars_;  ///< The plaintext ledger's view at the start of the quarter.
};

TEST(CorrectedTotals, AreProvableAndNeverChangeInRandomHistories) {
  std::map<std::string, int> applied;
  for (std::uint32_t seed = 1; seed <= 4; ++seed) {
    SCOPED_TRACE(seed);
    RandomCorrections(seed, seed % 2 == 0, applied).play();
  }
  for (const char* name : {"correct.undo",
                           "correct.cancel",
                           "correct.certificate",
                           "correct.receipt",
                           "redirect",
                           "revive",
                           "ship again",
                           "ship_date",
                           "receipt_date",
                           "cert.correct",
                           "cert.amend_record",
                           "cert.replace",
                           "receipt.withdraw",
                           "receipt.supplement",
                           "late supplement",
                           "supplement 0",
                           "supplement 1",
                           "supplement 2",
                           "split",
                           "move"})
    EXPECT_GE(applied[name], 5) << name;
}

TEST(CorrectedTotals, ANewValueLeavesASupplementInItsQuarter) {
  v1::Genesis genesis = small_genesis(kNewestRulesVersion);
  make_confidential(genesis);
  LedgerWithTables played(genesis);
  World& world = played.world;
  accept(world, office_key("BW"), production(world.today(), kNumber, "EC", 5'000, 5'000), ship(kNumber));
  accept(world, office_key("EC"), with(ledger::confirm_alone(kNumber, "EC", 3'000), {{"value_cents", 3'000}}));
  played.advance_days(92);
  accept(world, office_key("EC"), with(supplement(kNumber, 2'000), {{"id", "REST"}, {"value_cents", 2'000}}));
  accept_signed(world, "EC", amend_receipt(world, kNumber, {{"value_cents", 5'100}}));
  played.advance_days(150);
  for (const char* quarter : {"2007Q1", "2007Q2"})
    for (const v1::Event& event :
         trade_draft_for(world, {world.state(), world.now(), "EC", quarter, {}, {}, true}).events)
      accept(world, root("EC"), event);
  EXPECT_THAT(played.rows("SELECT period, centicarats, value_cents FROM proven_spans WHERE flow = 'import' ORDER BY 1"),
              testing::ElementsAre("2007Q1 3000 3100", "2007Q2 2000 2000"));
}

/// Closes the first two quarters, and returns EC's certificates, carats and plaintext or proven cents in each.
std::vector<std::string> imports_of_first_half(LedgerWithTables& played, bool is_confidential) {
  World& world = played.world;
  played.advance_days(150);
  if (!is_confidential)
    return played.rows("SELECT certificates, centicarats, cents FROM flows WHERE flow = 'import' ORDER BY quarter");
  for (const char* quarter : {"2007Q1", "2007Q2"})
    for (const v1::Event& event :
         trade_draft_for(world, {world.state(), world.now(), "EC", quarter, {}, {}, true}).events)
      accept(world, root("EC"), event);
  return played.rows(
      "SELECT certificates, centicarats, proven_cents FROM flows JOIN proven_quarters USING (participant, flow) "
      "WHERE flow = 'import' AND period = quarter AND is_current ORDER BY quarter");
}

TEST(CorrectedTotals, ACorrectedSupplementChangesOnlyItsOwnQuarter) {
  for (const bool is_confidential : {false, true}) {
    v1::Genesis genesis = small_genesis(kNewestRulesVersion);
    if (is_confidential) make_confidential(genesis);
    LedgerWithTables played(genesis);
    World& world = played.world;
    accept(world, office_key("BW"), production(world.today(), kNumber, "EC", 10'000, 10'000), ship(kNumber));
    accept(world, office_key("EC"), with(ledger::confirm_alone(kNumber, "EC", 3'000), {{"value_cents", 3'000}}));
    played.advance_days(92);
    for (const char* id : {"MISTYPED", "MISTAKEN", "MISDATED"})
      accept(world, office_key("EC"), with(supplement(kNumber, 200), {{"id", id}, {"value_cents", 70}}));
    accept_signed(world, "EC", amend_supplement(world, kNumber, "MISTAKEN", {{"cancel", true}}));
    accept_signed(world, "EC", amend_supplement(world, kNumber, "MISTYPED", {{"carats", "20"}, {"value_cents", 900}}));
    accept_signed(world, "EC", amend_supplement(world, kNumber, "MISDATED", {{"receipt_date", "2007-03-31"}}));
    EXPECT_THAT(imports_of_first_half(played, is_confidential), testing::ElementsAre("1 3200 3070", "0 2000 900"));
  }
}

TEST(CorrectedTotals, AReexportedReceiptCanBeSplitIntoItsDeliveries) {
  for (const bool is_confidential : {false, true}) {
    v1::Genesis genesis = small_genesis(kNewestRulesVersion);
    if (is_confidential) make_confidential(genesis);
    LedgerWithTables played(genesis);
    World& world = played.world;
    accept(world, office_key("BW"), production(world.today(), kNumber, "EC", 3'000, 300), ship(kNumber));
    accept(world, office_key("EC"), with(ledger::confirm_alone(kNumber, "EC", 3'000), {{"value_cents", 300}}));
    played.advance_days(92);
    accept(world, office_key("EC"), reexport(world, "EC-0000001", "IN", {{kNumber, 3'000}}, "BW"));
    accept_signed(
        world, "EC",
        amend_supplement(
            world, kNumber, "LATER",
            {{"keep_totals", true}, {"carats", "15"}, {"usd", "2"}, {"parcels", 1}, {"receipt_date", "2007-04-02"}}));
    accept_signed(world, "EC", amend_supplement(world, kNumber, "LATER", {{"keep_totals", true}, {"carats", "20"}}));
    EXPECT_THAT(imports_of_first_half(played, is_confidential), testing::ElementsAre("1 1000 100", "0 2000 200"));
  }
}

TEST(CorrectedTotals, ASupplementEndsWithTheTradersReceipt) {
  for (const bool holds : {false, true}) {
    LedgerWithTables played(small_genesis(kNewestRulesVersion));
    World& world = played.world;
    accept(world, office_key("BW"), production(world, kNumber, "AE"), ship(kNumber));
    accept(world, trader("AE"), acknowledge(kNumber, 3'000));
    accept(world, office_key("AE"), with(supplement(kNumber, 9'000), {{"id", "REST"}}));
    accept_signed(world, "AE", amend_supplement(world, kNumber, "REST", {{"carats", "9"}}));
    played.advance_days(92);
    accept(world, office_key("AE"), holds ? hold(kNumber) : ledger::confirm_alone(kNumber, "AE", 3'900));
    EXPECT_EQ(played.rows("SELECT weight_centicarats FROM imports"), std::vector<std::string>(holds ? 0 : 1, "3900"));
  }
}

TEST(CorrectedTotals, PlaintextDollarsFollowOnlyTheCorrectionsBeforeTheirRowAppears) {
  LedgerWithTables played(small_genesis(kNewestRulesVersion));
  World& world = played.world;
  for (unsigned serial = 1; serial <= 4; ++serial) {
    const std::string number = certificate_number("BW", serial);
    accept(world, office_key("BW"), production(world.today(), number, "EC", kWeight, 100), ship(number));
  }
  played.advance_days(120);
  accept_signed(world, "BW", cancel_shipment(world, "BW-0000002"));
  accept_signed(world, "BW", amend_certificate(world, kNumber, {{"value_cents", 107}}));
  played.advance_days(120);
  accept_signed(world, "BW", cancel_shipment(world, kNumber));
  EXPECT_THAT(played.rows("SELECT quarter, certificates, cents FROM dollars"), testing::ElementsAre("2007Q1 3 307"));
}

}  // namespace
}  // namespace kimberlite::tables
