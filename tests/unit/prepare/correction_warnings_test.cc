// Tests the warnings about amendments, and about the steps that the rules versions without corrections cannot undo.
#include <gtest/gtest.h>

#include <cstdint>
#include <optional>
#include <string>

#include "node/prepare/warnings/warnings.h"
#include "proto/rules_features.h"
#include "tests/unit/rules_4/partial_world.h"
#include "tests/unit/rules_5/correction_events.h"

namespace kimberlite::prepare {
namespace {

using namespace test;

class MistakeWarnings : public testing::Test {
 protected:
  static constexpr const char* kRecordId = "AO-0000123-IN";

  void receive_printed_under(std::uint32_t rules) {
    world_ = ledger::world_under(rules, ledger::add_unconnected_participants);
    accept(world_, office_key("IN"), ledger::record_printed(world_, "AO-0000123", "IN"),
           ledger::confirm_alone(kRecordId, "IN"));
  }
  std::string names(const std::string& party, const AnyEvent& input) {
    const auto usual = [](const std::string&) { return Usual{0, kWeight}; };
    std::string text;
    for (const EventWarning& warning :
         warnings_about(world_.state(), input.event, usual, SigningParty{party, world_.now()}))
      text.append(text.empty() ? "" : " ").append(warning.name);
    return text;
  }
  v1::CertificateIssue draw(const std::string& number) {
    return reexport(world_, number, "AE", {{kRecordId, 100}}, "AO");
  }

  World world_;
};

TEST_F(MistakeWarnings, FinalStepsWarnOnlyWithoutCorrections) {
  for (std::uint32_t rules = kFirstRulesVersion; rules <= kNewestRulesVersion; ++rules) {
    world_ = new_world(rules);
    const std::string number = certificate_in(world_, v1::CERTIFICATE_STATE_SHIPPED);
    for (const char* action :
         {"receipt.refuse", "cert.lost", "seizure.forfeit", "cert.void", "tech.issue", "cert.close"})
      EXPECT_EQ(names("EC", ledger::event_from({{"action", action}, {"number", number}})),
                rules < 5 ? "final_step" : "")
          << action << rules;
    EXPECT_EQ(names("BW", ship(number)), "");
    const v1::Event receipt = ledger::confirm_alone(number, "EC");
    EXPECT_EQ(names("EC", receipt), "");
    EXPECT_EQ(names("EC", with(receipt, {{"value_cents", 100 * kValue}})), "value_differs") << rules;
  }
}

TEST_F(MistakeWarnings, VoidingWarnsExactlyWhenTheRulesRefuseANewRecord) {
  receive_printed_under(4);
  const v1::Event again = with(ledger::record_printed(world_, "AO-0000123", "IN"), {{"late_cause", "recorded again"}});
  int warned = 0;
  for (int day = 0; day < 100; ++day, world_.advance_days(1)) {
    const bool is_accepted = World(world_).submit(office_key("IN"), {ledger::void_record(kRecordId), again}).accepted();
    EXPECT_EQ(names("IN", ledger::void_record(kRecordId)), is_accepted ? "final_step" : "final_step not_recordable")
        << day;
    warned += is_accepted ? 0 : 1;
  }
  EXPECT_GT(warned, 0);
  EXPECT_LT(warned, 100);
}

TEST_F(MistakeWarnings, OnlyTheFirstDrawUnderVersion4Warns) {
  receive_printed_under(5);
  EXPECT_EQ(names("IN", draw("IN-0000001")), "");
  receive_printed_under(4);
  EXPECT_EQ(names("IN", draw("IN-0000001")), "first_draw");
  accept(world_, office_key("IN"), draw("IN-0000001"));
  EXPECT_EQ(names("IN", draw("IN-0000002")), "");
}

TEST_F(MistakeWarnings, FurtherOriginsWarnOnce) {
  receive_printed_under(5);
  v1::CertificateIssue issue = draw("IN-0000001");
  issue.clear_origin();
  issue.add_origins("AO");
  issue.add_origins("BW");
  EXPECT_EQ(names("IN", issue), "further_origins");
  accept(world_, office_key("IN"), issue);
  EXPECT_EQ(names("IN", amend_certificate(world_, "IN-0000001", {{"parcels", 9}})), "");
  EXPECT_EQ(names("IN", amend_certificate(world_, "IN-0000001", {{"unknown_origin", true}})),
            "unknown_origin further_origins");
}

TEST_F(MistakeWarnings, AmendmentsGetTheWarningsOfNewEntries) {
  receive_printed_under(5);
  const auto amended = [&](const boost::json::object& fields) {
    return names("IN", amend_certificate(world_, kRecordId, fields));
  };
  const auto with_origin = [&](const char* code) { return amended({{"origins", boost::json::array{"AO", code}}}); };
  EXPECT_EQ(with_origin("RU"), "");
  accept(world_, office_key("BW"), production(world_, kNumber, "EC"));
  accept(world_, root("IN"),
         ledger::event_from({{"action", "ban.impose"}, {"origin", "BW"}, {"instrument", "a decree"}}));
  EXPECT_EQ(
      names("BW", amend_certificate(world_, kNumber, {{"importer", "IN"}, {"importer_trader", default_trader("IN")}})),
      "restricted");
  EXPECT_EQ(with_origin("CI"), "restricted");
  EXPECT_EQ(with_origin("QQ"), "unknown_country");
  EXPECT_EQ(amended({{"weight_centicarats", 100 * kWeight}, {"with_receipt", true}}), "weight_changed");
  EXPECT_EQ(amended({{"value_cents", 100 * kValue}}), "value_differs");
  EXPECT_EQ(names("IN", amend_receipt(world_, kRecordId, {{"value_cents", 100 * kValue}})), "value_differs");
  EXPECT_EQ(names("IN", correction_of<v1::CorrectTrader>(world_, kRecordId)), "importer_not_enrolled");
  EXPECT_EQ(names("BW", amend_certificate(world_, kNumber, {{"importer", "AO"}, {"importer_trader", "ACME-GEMS"}})),
            "possible_name");
}

}  // namespace
}  // namespace kimberlite::prepare
