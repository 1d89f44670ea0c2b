// Tests that corrections keep their commitments where they can, and that neither they nor their totals reveal a price.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "node/facts/state_view.h"
#include "node/prepare/corrections/defaults.h"
#include "node/prepare/encryption.h"
#include "node/prepare/warnings/event_check.h"
#include "proto/confidential/prices.h"
#include "tests/unit/confidential/confidential_world.h"
#include "tests/unit/confidential/signed_corrections.h"

namespace kimberlite::ledger {
namespace {

using namespace kimberlite::test;
using testing::HasSubstr;

class CorrectedValues : public testing::Test {
 protected:
  /// Each certificate is worth 1,000 cents times its serial number.
  void export_to(const std::vector<std::string>& importers) {
    for (const std::string& importer : importers) {
      ++serial_;
      export_for(world_, certificate_number("BW", serial_), importer, 1'000 * std::int64_t{serial_});
    }
  }
  void correct_as(const std::string& party, const v1::Event& event) { accept_signed(world_, party, event); }
  void amend(const boost::json::object& fields, const std::string& number = kNumber) {
    correct_as("BW", amend_certificate(world_, number, fields));
  }
  void publish_first_quarter() {
    export_to({"EC", "IN", "AE", "ZA"});
    go_to(world_, "2007-05-01");
    ASSERT_EQ(publish_totals(world_, "BW", "2007Q1", false), "10000 0");
  }
  guidance::FlowDraft second_quarter() {
    go_to(world_, "2007-08-01");
    return draft_of(world_, "BW", "2007Q2", false).value().flows.at(0);
  }

  [[nodiscard]] v1::ConfidentialValue declared(const std::string& number = kNumber) const {
    return world_.state().certificate(number).declared_value();
  }
  [[nodiscard]] std::string seed() const { return keyring_of({"BW"}, world_chain_id()).open(declared()).value().seed; }
  /// Returns the names of the warnings for a signer whose node has the viewing keys of `node`.
  [[nodiscard]] std::string warnings(const std::string& party, const std::string& node, const v1::Event& event) const {
    const Keyring keyring = keyring_of({node}, world_chain_id());
    std::vector<prepare::EventWarning> found;
    prepare::add_price_warnings({RevealedState(world_.state(), keyring.opener()), event, {party, world_.now()}, found});
    std::string names;
    for (const prepare::EventWarning& warning : found) names += warning.name;
    return names;
  }
  static boost::json::object redirect_to(const std::string& importer) {
    return {{"importer", importer}, {"importer_trader", default_trader(importer)}};
  }
  static boost::json::object split(const char* first_usd, const char* second_usd) {
    return {{"usd", "10"},
            {"hs",
             {{{"hs", "710221"}, {"carats", "4000"}, {"usd", first_usd}},
              {{"hs", "710231"}, {"carats", "6000"}, {"usd", second_usd}}}}};
  }

  World world_ = confidential_world();
  std::uint32_t serial_{};
};

TEST_F(CorrectedValues, UnchangedAmountsBookNothing) {
  publish_first_quarter();
  const v1::ConfidentialValue first = declared();
  amend({{"carats", "9000"}});
  amend({{"parcels", 3}, {"value_cents", 1'000}});
  EXPECT_TRUE(is_same_value(declared(), first));
  accept(world_, office_key("EC"), hold(kNumber));
  correct_as("BW", correct(kNumber, kWeight, 1'000));
  EXPECT_EQ(world_.state().certificate(kNumber).weight_centicarats(), kWeight);
  EXPECT_FALSE(world_.state().contains("total/BW-export-2007Q2"));

  accept(world_, office_key("EC"), record_printed(world_, "AO-0000001", "EC"));
  const v1::ConfidentialValue recorded = declared("AO-0000001-EC");
  correct_as("EC", amend_record(world_, "AO-0000001-EC", 5));
  EXPECT_TRUE(is_same_value(declared("AO-0000001-EC"), recorded));
}

TEST_F(CorrectedValues, AReceiptKeepsItsValuesUnlessTheirSumChanges) {
  export_to({"EC"});
  accept(world_, office_key("EC"), confirm_for(kNumber, "EC", 400, kWeight / 2),
         with(supplement(kNumber, 1), {{"id", "D-1"}, {"value_cents", 50}}));
  correct_as("EC", amend_receipt(world_, kNumber, {{"carats", "70"}}));
  correct_as("EC", amend_receipt(world_, kNumber, {{"carats", "80"}, {"value_cents", 450}}));
  EXPECT_EQ(world_.state().certificate(kNumber).received_values_size(), 2);
  correct_as("EC", amend_receipt(world_, kNumber, {{"value_cents", 400}}));
  EXPECT_EQ(seen_by(world_, "BW", kNumber).received_value_cents(), 400);
}

TEST_F(CorrectedValues, AnOfficeThatCannotOpenTheValueKeepsItButCannotPassItOn) {
  export_to({"EC"});
  amend(split("4", "6"));
  const Digest chain_id = world_chain_id();
  const Keyring none(chain_id);
  const auto encrypted = [&](const v1::Event& event) {
    return prepare::encrypt_prices({world_.state(), world_.now(), chain_id.view(), "BW", none.opener()}, event);
  };
  EXPECT_EQ(encrypted(amend_certificate(world_, kNumber, redirect_to("IN"))).error().field, "value_cents");
  v1::CorrectCertificate moved = restatement_of(world_.state().certificate(kNumber));
  moved.mutable_hs_lines()->SwapElements(0, 1);
  EXPECT_THAT(encrypted(make_event(moved)).error().message.text(), HasSubstr("moves a goods line"));
  correct_as("BW", encrypted(amend_certificate(world_, kNumber, {{"parcels", 3}})).value().event);
  EXPECT_EQ(seen_by(world_, "EC", kNumber).hs_lines(1).value_cents(), 600);
}

TEST_F(CorrectedValues, ARedirectKeepsTheSeedButOtherAmountsNeverDo) {
  export_to({"EC"});
  amend(split("4", "6"));
  const std::string first = seed();
  amend(redirect_to("IN"));
  EXPECT_EQ(seed(), first);
  EXPECT_EQ(seen_by(world_, "IN", kNumber).value_cents(), 1'000);
  amend(split("3", "7"));
  EXPECT_NE(seed(), first);
  EXPECT_EQ(seen_by(world_, "EC", kNumber).value_cents(), 0);
}

TEST_F(CorrectedValues, ARestatementSealsTheValueForTheImportersNewKey) {
  export_to({"EC"});
  const std::string commitment = declared().commitment();
  EXPECT_FALSE(world_.submit(office_key("BW"), amend_certificate(world_, kNumber, {})).accepted());
  accept(world_, root("EC"), register_viewing_key("EC", 2));
  amend({});
  EXPECT_EQ(declared().importer_serial(), 2U);
  EXPECT_EQ(declared().commitment(), commitment);
}

TEST_F(CorrectedValues, APendingPriceSurvivesOneRotationButNotTwo) {
  export_to({"EC"});
  accept(world_, office_key("EC"), hold(kNumber));
  accept(world_, office_key("BW"), amend_certificate(world_, kNumber, {{"value_cents", 1'200}}));
  const v1::Event signature = sign_correction(latest_correction(world_, kNumber));
  for (const char* party : {"BW", "EC"}) accept(world_, root(party), register_viewing_key(party, 2));
  world_.advance_days(8);
  World rotated_again = world_;
  accept(rotated_again, root("EC"), register_viewing_key("EC", 3));
  expect_refused(rotated_again, office_key("EC"), signature, Reason::VIEWING_KEY);
  accept(world_, office_key("EC"), signature);
  EXPECT_EQ(seen_by(world_, "EC", kNumber).value_cents(), 1'200);
}

TEST_F(CorrectedValues, EachImporterOpensOnlyThePriceOfItsOwnDeal) {
  export_to({"EC"});
  boost::json::object fields = redirect_to("IN");
  fields["value_cents"] = 1'200;
  amend(fields);
  const auto seen = [&](const std::string& party, const RevealedState::Filter& filter = {}) {
    const Keyring keyring = keyring_of({party}, world_chain_id());
    v1::CorrectionRecord record;
    record.ParseFromString(
        RevealedState(world_.state(), keyring.opener(), filter).get("correction/BW-0000001-C1").value());
    return std::to_string(record.before().certificate().value_cents()) + " " +
           std::to_string(record.after().certificate().value_cents());
  };
  EXPECT_EQ(seen("BW"), "1000 1200");
  EXPECT_EQ(seen("EC"), "1000 0");
  EXPECT_EQ(seen("IN"), "0 1200");
  EXPECT_EQ(seen("AE"), "0 0");
  EXPECT_EQ(seen("BW", [](const v1::CertificateRecord&) { return true; }), "0 0");
}

TEST_F(CorrectedValues, AFalseNodeCannotFillInThePriceOfAnotherShipment) {
  export_to({"EC", "IN"});
  const Keyring keyring = keyring_of({"BW"}, world_chain_id());
  const auto passes = [&](std::int64_t cents, const boost::json::object& typed) {
    const v1::Event completed = amend_certificate(world_, kNumber, {{"value_cents", cents}});
    return prepare::check_filled_price(world_.state(), world_.state(), completed, typed, keyring.opener()).has_value();
  };
  EXPECT_TRUE(passes(1'000, {}));
  EXPECT_FALSE(passes(2'000, {}));
  EXPECT_TRUE(passes(2'000, {{"usd", "20"}}));
  EXPECT_FALSE(passes(2'000, {{"usd", nullptr}}));
  EXPECT_TRUE(passes(2'000, {{"hs", boost::json::parse(R"([{"hs":"710231","usd":"20"}])")}}));
  for (const char* lines : {R"([{"hs":"710231"}])", R"([{"hs":"710231","carats":"0","usd":"0.00"}])"})
    EXPECT_FALSE(passes(2'000, {{"hs", boost::json::parse(lines)}})) << lines;
}

TEST_F(CorrectedValues, AFalseNodeCannotPutAnotherPriceIntoAReceipt) {
  export_to({"EC", "EC"});
  const Keyring keyring = keyring_of({"EC"}, world_chain_id());
  int proofs = 0;
  const facts::StateView proven([&](std::string_view key) {
    ++proofs;
    return world_.state().get(key);
  });
  const auto passes = [&](const std::string& number, const v1::ConfidentialValue& value, std::int64_t cents) {
    v1::CertificateRecord record;
    *record.mutable_declared_value() = value;
    const facts::StateView stated([&](std::string_view) { return record.SerializeAsString(); });
    v1::Event receipt;
    receipt.mutable_receipt_confirm()->set_number(number);
    receipt.mutable_receipt_confirm()->set_value_cents(cents);
    return prepare::check_filled_price(stated, proven, receipt, {}, keyring.opener()).has_value();
  };
  EXPECT_TRUE(passes(kNumber, declared(), 1'000));
  EXPECT_EQ(proofs, 0);
  v1::ConfidentialValue other = declared("BW-0000002");
  EXPECT_FALSE(passes(kNumber, other, 2'000));
  EXPECT_FALSE(passes(kNumber, declared(), 2'000)) << "the node lied only during completion";
  EXPECT_FALSE(passes("BW-0000009", other, 2'000)) << "the node invented the certificate";
  other.set_number(kNumber);
  EXPECT_FALSE(passes(kNumber, other, 2'000));
}

TEST_F(CorrectedValues, WarnAboutAnUnopenedValueAndAPriceInTheReason) {
  export_for(world_, kNumber, "EC", 2'052'427);
  accept(world_, office_key("EC"), arrive(kNumber));
  const v1::Event proposal = amend_certificate(world_, kNumber, {{"usd", "31000"}});
  for (const char* cause : {"was 20,524.27", "20 524,27 au lieu de", "invoice 7 31000", "US$ 5 too low"})
    EXPECT_EQ(warnings("BW", "BW", with(proposal, {{"cause", cause}})), "price_in_text") << cause;
  for (const char* cause : {"the dollars were mistyped", "8,000 ct for 800 on 2007-03-01", "invoice 120524"})
    EXPECT_EQ(warnings("BW", "BW", with(proposal, {{"cause", cause}})), "") << cause;
  EXPECT_EQ(warnings("BW", "AE", with(proposal, {{"cause", "20524"}})), "") << "an outsider cannot test a guess";
  EXPECT_THAT(warnings("EC", "EC", with(hold(kNumber), {{"cause", "not 20,524"}})), HasSubstr("price_in_text"));

  accept(world_, office_key("BW"), proposal);
  const v1::CorrectionRecord pending = latest_correction(world_, kNumber);
  EXPECT_EQ(warnings("EC", "EC", sign_correction(pending)), "");
  EXPECT_EQ(warnings("EC", "AE", sign_correction(pending)), "value_unopened");
  EXPECT_EQ(warnings("EC", "EC", with(reject_correction(pending), {{"cause", "not 31,000"}})), "price_in_text");
  accept(world_, office_key("BW"), amend_certificate(world_, kNumber, {{"parcels", 3}}));
  EXPECT_EQ(warnings("EC", "AE", sign_correction(latest_correction(world_, kNumber))), "");
}

TEST_F(CorrectedValues, CancelledDollarsWaitForEnoughNewCertificates) {
  publish_first_quarter();
  for (const char* number : {"BW-0000001", "BW-0000002"}) correct_as("BW", cancel_shipment(world_, number));
  const guidance::FlowDraft held = second_quarter();
  EXPECT_EQ(held.cents, -3'000);
  EXPECT_THAT(held.reason, HasSubstr("this one has 0, because changes to earlier certificates do not count"));
  export_to({"EC", "IN", "AE", "ZA"});
  go_to(world_, "2007-11-01");
  EXPECT_EQ(publish_totals(world_, "BW", "2007Q3", false), "23000 0");
}

TEST_F(CorrectedValues, TheFirstImporterProvesItsTotalsAfterARedirect) {
  export_to({"EC"});
  accept(world_, office_key("EC"), confirm_for(kNumber, "EC", 900));
  go_to(world_, "2007-05-01");
  correct_as("EC", undo_step(world_, kNumber, "receipt"));
  amend(redirect_to("IN"));
  accept(world_, office_key("IN"), confirm_for(kNumber, "IN", 1'000));
  go_to(world_, "2007-08-01");
  EXPECT_EQ(publish_totals(world_, "EC", "2007Q1"), "0 900");
  EXPECT_EQ(publish_totals(world_, "EC", "2007Q2"), "0 -900");
  EXPECT_EQ(publish_totals(world_, "IN", "2007Q2"), "0 1000");
}

TEST_F(CorrectedValues, NoProofDiffersFromTypedDollarsByACancelledPrice) {
  export_to({"EC", "IN", "AE", "ZA", "EC"});
  go_to(world_, "2007-04-05");
  accept(world_, root("BW"),
         R"({"action":"stats.trade","period":"2007Q1","exports":{"certs":5,"usd":"150"},"imports":{}})");
  correct_as("BW", cancel_shipment(world_, kNumber));
  go_to(world_, "2007-05-01");
  EXPECT_EQ(publish_totals(world_, "BW", "2007Q1", false), "- 0");
  EXPECT_EQ(publish_totals(world_, "BW", "2007Q1", true), "14000 0");
}

TEST_F(CorrectedValues, ChangedValuesDoNotMakeATotalThick) {
  publish_first_quarter();
  amend({{"value_cents", 1'001}});
  export_to({"IN", "AE", "ZA"});
  EXPECT_EQ(second_quarter().status, guidance::FigureStatus::kHeldBack);
}

TEST_F(CorrectedValues, AShipmentThatIsEnteredAgainDoesNotMakeATotalThick) {
  publish_first_quarter();
  correct_as("BW", cancel_shipment(world_, kNumber));
  export_for(world_, "BW-0000777", "EC", 1'000);
  export_to({"IN", "AE", "ZA"});
  EXPECT_EQ(second_quarter().status, guidance::FigureStatus::kHeldBack);
}

TEST_F(CorrectedValues, EveryImporterThatWasNamedKnowsThePrice) {
  export_to({"EC", "IN", "AE", "ZA"});
  go_to(world_, "2007-05-01");
  const auto status = [&] { return draft_of(world_, "BW", "2007Q1", false).value().flows.at(0).status; };
  EXPECT_EQ(status(), guidance::FigureStatus::kProven);
  const World untouched = world_;
  accept(world_, office_key("BW"), amend_certificate(world_, kNumber, redirect_to("IN")));
  accept(world_, office_key("BW"), reject_correction(latest_correction(world_, kNumber)), lost(kNumber),
         replace(world_, "BW-0000777", kNumber, "EC", kWeight, 1'000));
  EXPECT_EQ(status(), guidance::FigureStatus::kHeldBack);
  world_ = untouched;
  amend(redirect_to("IN"));
  amend(redirect_to("EC"), "BW-0000002");
  EXPECT_EQ(status(), guidance::FigureStatus::kHeldBack);
}

}  // namespace
}  // namespace kimberlite::ledger
