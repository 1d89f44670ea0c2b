// Tests the warnings about unusual events. tests/cluster/submitting/guidance_test.cc checks that all clients show them.
#include "node/prepare/warnings/warnings.h"

#include <absl/strings/ascii.h>
#include <absl/strings/str_join.h>
#include <absl/strings/str_replace.h>
#include <gtest/gtest.h>

#include "kimberlite/v1/motions.pb.h"
#include "kimberlite/v1/roll.pb.h"
#include "node/ledger/voting_set.h"
#include "node/prepare/consequences.h"
#include "node/prepare/warnings/event_check.h"
#include "node/prepare/warnings/report_warnings.h"
#include "node/prepare/warnings/territory_warnings.h"
#include "node/prepare/warnings/trader_warnings.h"
#include "proto/text/countries.h"
#include "proto/text/event_json.h"
#include "tests/unit/rules_4/partial_world.h"
#include "tests/world/ledger.h"

namespace kimberlite::prepare {
namespace {

/// Returns the names of the warnings, separated by spaces.
std::string names(const std::vector<EventWarning>& warnings) {
  std::vector<std::string> all;
  for (const EventWarning& warning : warnings) all.emplace_back(warning.name);
  return absl::StrJoin(all, " ");
}

std::string warning_names(const test::World& world, const test::AnyEvent& input, std::optional<Usual> usual = {}) {
  return names(warnings_about(world.state(), input.event, [&](const std::string&) { return usual; }));
}

TEST(Warnings, FlagOutlyingPriceOrWeight) {
  const test::World world = test::new_world();
  constexpr Usual kUsual{.carat_cents = 100'00, .weight_centicarats = 1'000'00};
  const auto issue = [&](std::int64_t carats, std::int64_t dollars) {
    return warning_names(world, test::production(world, "BW-0000001", "EC", carats * 100), std::nullopt) +
           warning_names(
               world,
               test::with(test::production(world, "BW-0000001", "EC", carats * 100), {{"value_cents", dollars * 100}}),
               kUsual);
  };
  EXPECT_EQ(issue(1'000, 100'000), "");
  EXPECT_EQ(issue(1'000, 500'000), "") << "five times the usual price is tolerated";
  EXPECT_EQ(issue(1'000, 500'010), "price");
  EXPECT_EQ(issue(1'000, 20'000), "");
  EXPECT_EQ(issue(1'000, 19'990), "price");
  EXPECT_EQ(issue(10'000, 1'000'000), "weight");
  EXPECT_EQ(issue(100'000, 100'000), "price weight") << "a decimal point is missing";
  EXPECT_EQ(issue(9'999, 999'900), "");
  EXPECT_EQ(issue(1'000, 1'844'674'407'470'955), "price") << "an overflow would give the usual price";
}

TEST(Warnings, FlagReceiptThatDiffersFromDeclaration) {
  test::World world = test::new_world();
  test::certificate_in(world, v1::CERTIFICATE_STATE_SHIPPED);
  const std::int64_t declared = test::kWeight;
  EXPECT_EQ(warning_names(world, test::confirm("BW-0000001", "EC")), "");
  const std::int64_t tolerance = declared / 200;
  for (const std::int64_t weight : {declared - tolerance, declared + tolerance})
    EXPECT_EQ(warning_names(world, test::confirm("BW-0000001", "EC", weight)), "") << "two scales never agree";
  for (const test::AnyEvent& receipt : {test::AnyEvent(test::confirm("BW-0000001", "EC", declared - tolerance - 1)),
                                        test::AnyEvent(test::acknowledge("BW-0000001", declared - tolerance - 1))})
    EXPECT_EQ(warning_names(world, receipt), "less value");
  const v1::Event more = test::acknowledge("BW-0000001", declared + tolerance + 1);
  EXPECT_EQ(warning_names(world, test::with(more, {{"value_cents", test::kValue + 5}})), "more");
  EXPECT_EQ(warning_names(world, test::confirm("BW-0000009", "EC")), "")
      << "the certificate is unknown, so there is no declaration";
}

TEST(Warnings, TellTheOfficeWhatTheImporterReported) {
  const auto before_confirming = [](const v1::Event& report, std::int64_t weight) {
    test::World world = test::new_world();
    test::certificate_in(world, v1::CERTIFICATE_STATE_SHIPPED);
    test::accept(world, test::trader("EC"), report);
    return warnings_about(world.state(), test::confirm(test::kNumber, "EC", weight),
                          [](const std::string&) { return std::nullopt; });
  };
  const v1::Event opened = test::with(test::acknowledge(test::kNumber), {{"seals_intact", false}});
  const v1::Event light = test::acknowledge(test::kNumber, 80'00);
  EXPECT_EQ(names(before_confirming(test::acknowledge(test::kNumber, test::kWeight - 1), test::kWeight)), "");
  EXPECT_EQ(names(before_confirming(opened, test::kWeight)), "") << "the seals are a concern of the certificate";
  EXPECT_EQ(before_confirming(light, test::kWeight).at(0).text,
            "The importing trader reports 80.00 ct, but you are confirming 10000.00 ct.");
  EXPECT_EQ(names(before_confirming(light, 80'00)), "less value");
  EXPECT_EQ(before_confirming(test::with(test::acknowledge(test::kNumber), {{"parcels", 1}}), test::kWeight).at(0).text,
            "The importing trader reports 1 as the number of parcels, but you are confirming 2.");
}

TEST(Warnings, FlagValueOrParcelsFarFromTheDeclarationInEveryReceipt) {
  test::World world = ledger::partial_world();
  test::certificate_in(world, v1::CERTIFICATE_STATE_SHIPPED);
  for (const v1::Event& receipt : {test::confirm(test::kNumber, "EC"), test::acknowledge(test::kNumber),
                                   ledger::record_receipt(world, test::kNumber)}) {
    const auto warned = [&](const boost::json::object& fields) {
      return warning_names(world, test::with(receipt, fields));
    };
    EXPECT_EQ(warned({}), "");
    EXPECT_EQ(warned({{"usd", "1290000.00"}}), "") << "valuers disagree";
    EXPECT_EQ(warned({{"usd", "710000.00"}}), "");
    EXPECT_EQ(warned({{"usd", "1310000.00"}}), "value_differs");
    EXPECT_EQ(warned({{"usd", "690000.00"}}), "value_differs");
    EXPECT_EQ(warned({{"usd", "100000.00"}, {"carats", "1000.00"}}), "less") << "the value follows the weight";
    EXPECT_EQ(warned({{"usd", "10000.00"}, {"carats", "1000.00"}}), "less value_differs");
    EXPECT_EQ(warned({{"parcels", 1}}), "parcels");
    EXPECT_EQ(warned({{"parcels", 3}}), "parcels");
  }
}

TEST(Warnings, FlagAnAcknowledgementThatDoesNotConfirmTheSeals) {
  test::World world = test::new_world();
  const v1::Event silent = test::with(test::acknowledge(test::kNumber), {{"seals_intact", nullptr}});
  EXPECT_EQ(warning_names(world, silent), "seals_unconfirmed") << "also when it is signed offline";
  test::certificate_in(world, v1::CERTIFICATE_STATE_SHIPPED);
  EXPECT_EQ(warning_names(world, silent), "seals_unconfirmed");
}

TEST(Warnings, AddSupplementToEarlierReceipt) {
  test::World world = test::new_world();
  test::certificate_in(world, v1::CERTIFICATE_STATE_SHIPPED);
  constexpr std::int64_t kHalf = test::kWeight / 2;
  test::accept(world, test::office_key("EC"),
               test::with(ledger::confirm_alone(test::kNumber, "EC", kHalf), {{"usd", "500000.00"}, {"parcels", 1}}));
  const auto warned = [&](std::int64_t weight, const char* usd = "500000.00", int parcels = 1) {
    return warning_names(world,
                         test::with(test::supplement(test::kNumber, weight), {{"usd", usd}, {"parcels", parcels}}));
  };
  EXPECT_EQ(warned(kHalf), "");
  EXPECT_EQ(warned(kHalf - 100'00, "490000.00"), "less");
  EXPECT_EQ(warned(kHalf - 100'00), "less value");
  EXPECT_EQ(warned(10 * kHalf), "more value");
  EXPECT_EQ(warned(kHalf, "500000.01"), "value_exceeds");
  EXPECT_EQ(warned(kHalf, "5000000.00"), "value_exceeds value_differs");
  EXPECT_EQ(warned(kHalf, "500000.00", 2), "parcels");
}

std::vector<EventWarning> warnings_for(const test::World& world, const std::string& party, const test::AnyEvent& input,
                                       bool keeps_consignee_name = false) {
  return warnings_about(
      world.state(), input.event, [](const auto&...) { return std::nullopt; },
      SigningParty{party, world.now(), keeps_consignee_name});
}

TEST(Warnings, SayWhichCompaniesACertificateLacks) {
  test::World world = ledger::partial_world();
  const auto issue = [&](const char* importer, const boost::json::object& fields) {
    return test::with(test::production(world, test::kNumber, importer), fields);
  };
  const v1::Event unenrolled = issue("EC", {{"importer_trader", nullptr}});
  const v1::Event unconnected = issue("AO", {{"importer_trader", nullptr}});
  const v1::Event nameless = test::with(unenrolled, {{"exporter_trader", nullptr}});
  EXPECT_EQ(names(warnings_for(world, "BW", issue("EC", {}))), "");
  EXPECT_EQ(names(warnings_for(world, "BW", nameless)), "no_exporter no_importer importer_not_enrolled");
  EXPECT_EQ(names(warnings_for(world, "BW", unenrolled, true)), "importer_not_enrolled");
  EXPECT_EQ(names(warnings_for(world, "BW", unconnected)), "no_importer");
  EXPECT_EQ(names(warnings_for(world, "BW", unconnected, true)), "");

  const v1::Event record = ledger::record_printed(world, "AO-0000123", "IN");
  EXPECT_EQ(names(warnings_for(world, "IN", record)), "");
  EXPECT_EQ(names(warnings_for(world, "IN", test::with(record, {{"importer_trader", nullptr}}))),
            "importer_not_enrolled");

  test::accept(world, test::office_key("BW"), nameless, test::ship(test::kNumber), test::lost(test::kNumber));
  EXPECT_EQ(names(warnings_for(world, "BW", test::replace(world.today(), "BW-0000002", test::kNumber, "EC"))),
            "no_exporter no_importer importer_not_enrolled");
}

TEST(Warnings, FlagMistypedTerritoriesInEveryKindOfEvent) {
  const test::World world = ledger::partial_world();
  const auto warned = [&](const std::string& json) {
    std::vector<EventWarning> warnings;
    add_territory_warnings(
        {world.state(), event_from_json(boost::json::parse(json).as_object()).value(), {"BW", world.now()}, warnings});
    return warnings;
  };
  const std::pair<const char*, bool> events_and_whether_mined[] = {
      {R"({"action":"cert.issue","origin":"@"})", true},
      {R"({"action":"cert.record","origins":["AO","@"]})", true},
      {R"({"action":"participant.admit","code":"KE","stock":[{"origin":"KE"},{"origin":"@"}]})", true},
      {R"({"action":"ban.impose","origin":"@"})", false},
      {R"({"action":"measure.impose","target":"@"})", false},
      {R"({"action":"motion.open","event":{"action":"measure.impose","target":"@"}})", false},
      {R"({"action":"stats.trade","exports_to":[{"partner":"@"},{"partner":"@"}]})", false}};
  for (const auto& entry : events_and_whether_mined) {
    SCOPED_TRACE(entry.first);
    const auto with = [&](const char* code) { return names(warned(absl::StrReplaceAll(entry.first, {{"@", code}}))); };
    EXPECT_EQ(with("XQ"), "unknown_country");
    EXPECT_EQ(with("SA"), entry.second ? "origin_not_participant" : "");
    EXPECT_EQ(with("ZA") + with("AO") + with("Finland"), "");
  }
  EXPECT_EQ(warned(R"({"action":"cert.issue","origin":"SA"})").at(0).values.at("country"), "Saudi Arabia");
  EXPECT_EQ(names(warned(R"({"action":"ban.impose","origin":"EC"})")), "origin_community");
  EXPECT_EQ(names(warned(R"({"action":"cert.issue","importer":"EC"})")), "");
}

TEST(Warnings, KnowEveryCountryButNoNameOfEcuador) {
  int known = 0;
  for (char first = 'A'; first <= 'Z'; ++first)
    for (char second = 'A'; second <= 'Z'; ++second) known += is_known_country(std::string{first, second}) ? 1 : 0;
  EXPECT_EQ(known, 249);
  for (const char* code : {"EU", "UK", "RF", "XX", "SU"}) EXPECT_FALSE(is_known_country(code)) << code;
  for (const char* name : {"Hong Kong", "HKG", "344"}) EXPECT_EQ(country_of(name, {}), (Country{"HK", ""}));
  for (const char* name : {"Ecuador", "ECU", "218", "per"}) EXPECT_FALSE(country_of(name, {})) << name;
}

TEST(Warnings, TellAPossibleNameFromAnUnregisteredPseudonym) {
  const test::World world = ledger::partial_world();
  const auto warned = [&](const char* importer, const char* trader) {
    return warnings_for(world, "BW",
                        test::with(test::production(world, test::kNumber, importer), {{"importer_trader", trader}}));
  };
  EXPECT_EQ(names(warned("AO", "AO-TRADER-07")), "unregistered_trader");
  EXPECT_EQ(names(warned("IN", "IN-TRADER-77")), "") << "the rules refuse it";
  EXPECT_EQ(names(warned("IN", "IN-CODE")), "") << "the record may be hidden from this reader";
  const auto warnings = warned("AO", "Gems24");
  EXPECT_EQ(names(warnings), "possible_name");
  const auto may_sign = [&](const boost::json::object& typed) {
    Advice advice{warnings, {}};
    return !draw_consequences({Way::kCommand, {}, typed}, advice);
  };
  EXPECT_TRUE(may_sign({{"importer_trader", "GEMS24"}}));
  EXPECT_FALSE(may_sign({{"importer_trader", "Gems24"}}));
  EXPECT_FALSE(may_sign({{"importer_name", "GEMS24"}}));
  EXPECT_EQ(trader_pseudonym("Gem trader Ltd"), "Gem trader Ltd");
}

TEST(Warnings, SayWhatTheOfficeOfAnUnenrolledImporterMustGive) {
  for (const v1::ReceiptPolicy policy : {v1::RECEIPT_POLICY_IMPORTER_THEN_AUTHORITY, v1::RECEIPT_POLICY_AUTHORITY_ONLY,
                                         v1::RECEIPT_POLICY_IMPORTER_SUFFICES}) {
    test::World world = ledger::partial_world([&](v1::Genesis& genesis) {
      for (v1::GenesisParticipant& participant : *genesis.mutable_participants()) {
        if (participant.code() != "EC") continue;
        participant.clear_receipt_policies();
        participant.add_receipt_policies()->set_policy(policy);
      }
    });
    const v1::Event issue = test::with(test::production(world, test::kNumber, "EC"), {{"importer_trader", nullptr}});
    const EventWarning warning = warnings_for(world, "BW", issue, true).at(0);
    test::accept(world, test::office_key("BW"), issue, test::ship(test::kNumber));
    const v1::Event receipt = test::confirm(test::kNumber, "EC");
    EXPECT_EQ(warning.text.contains("give a reason"), warning.values.at("needs_reason").as_bool());
    if (warning.values.at("needs_reason").as_bool())
      test::expect_refused(world, test::office_key("EC"), receipt, Reason::ACKNOWLEDGEMENT_MISSING);
    else
      test::accept(world, test::office_key("EC"), receipt);
  }
}

TEST(Warnings, FlagSlipsInMembership) {
  test::World world = ledger::partial_world();
  const auto warned = [&](const test::AnyEvent& event) { return names(warnings_for(world, "EC", event)); };
  const std::string address = ledger::voting_set(world.state()).addresses.at("BW");
  EXPECT_EQ(warned(test::admit("LR")), "");
  EXPECT_EQ(warned(test::with(test::admit("LR"), {{"node_address", absl::AsciiStrToUpper(address)}})), "address_used");
  EXPECT_EQ(warned(test::register_node("second", address)), "address_used");
  EXPECT_EQ(names(warnings_for(world, "BW", test::register_node("second", address))), "") << "it is BW's own";

  const v1::Event connection = test::with(test::admit("AO"), {{"member_states", 3}});
  v1::MotionOpen motion;
  motion.set_event(connection.SerializeAsString());
  EXPECT_EQ(warned(connection), "member_states");
  EXPECT_EQ(warned(motion), "member_states");
  EXPECT_EQ(warned(test::with(connection, {{"member_states", 1}})), "");

  v1::RollApply application;
  EXPECT_EQ(warned(application), "");
  application.set_root_key(std::string(PublicKey::kSize, 'k'));
  EXPECT_EQ(warned(application), "no_proof");

  EXPECT_EQ(warned(test::revoke(test::trader("EC"))), "last_key");
  EXPECT_EQ(warned(test::revoke(test::office_key("EC"))), "");
}

TEST(Warnings, AreSentencesWithTheirFigures) {
  test::World world = test::new_world();
  test::certificate_in(world, v1::CERTIFICATE_STATE_SHIPPED);
  const v1::Event receipt = test::with(test::acknowledge("BW-0000001", test::kWeight - 12345), {{"usd", "987655.00"}});
  const auto warnings = warnings_about(world.state(), receipt, [](const std::string&) { return std::nullopt; });
  EXPECT_EQ(
      boost::json::serialize(warnings_to_json(warnings)),
      R"([{"doubt":"less","values":{"less":"123.45"},"text":"The received weight is 123.45 ct less than declared."}])");
}

TEST(Warnings, FlagWhatAReportLeavesOut) {
  test::World world = test::new_world();
  const auto file = [&](const char* report, const boost::json::object& fields) {
    const v1::Event event = test::with(report, fields);
    std::vector<EventWarning> warnings;
    add_report_warnings({world.state(), event, {"BW", world.now()}, warnings});
    test::accept(world, test::root("BW"), event);
    return names(warnings);
  };
  const char* production = R"({"action":"stats.production","period":"2006H1"})";
  EXPECT_EQ(file(production, {{"carats", "10"}}), "");
  EXPECT_EQ(file(production, {{"usd", "900"}, {"cause", "the value"}}), "no_production");
  EXPECT_EQ(file(production, {{"carats", "10"}, {"cause", "the weight"}}), "replaces_report");
  EXPECT_EQ(file(production, {{"period", "2006H2"}, {"carats", "100"}}), "weight");
  const char* annual = R"({"action":"report.annual","year":2006})";
  EXPECT_EQ(file(annual, {}), "empty_report");
  EXPECT_EQ(file(annual, {{"digest", std::string(64, 'a')}, {"cause", "the text"}}), "replaces_report");
}

TEST(Warnings, CompareATradeReportWithTheLedger) {
  const test::World world = test::new_world(kNewestRulesVersion);
  RepeatFinder finder([](const std::string&) {
    return TableResponse{R"({"rows":[{"flow":"export","certificates":2,"centicarats":12000}]})"};
  });
  const auto warning = [&](const char* period, int certificates, const char* carats) {
    const boost::json::object exports{{"certs", certificates}, {"carats", carats}, {"usd", "9"}};
    const v1::Event report = test::with(R"({"action":"stats.trade"})", {{"period", period}, {"exports", exports}});
    return finder.check(world.state(), {"BW", world.now()}, report).value_or(EventWarning()).text;
  };
  EXPECT_EQ(warning("2007Q2", 2, "120"), "");
  EXPECT_TRUE(warning("2007Q2", 3, "1200").contains("exports of 1200.00 carats, but the ledger has 120.00."));
  EXPECT_EQ(warning("1999Q4", 3, "1200"), "") << "BW had not joined yet";
  EXPECT_NE(warning("1999Q4", 2, "12"), "");
}

TEST(Warnings, UseMediansOfTheImportedRegister) {
  const test::World world = test::new_world();
  std::vector<v1::Event> events;
  for (const std::int64_t dollars : {100, 110, 90, 105, 10})
    events.push_back(test::with(test::production(world, "BW-0000001", "EC", 1'00), {{"value_cents", dollars * 100}}));
  std::vector<const v1::Event*> all;
  for (const v1::Event& event : events) all.push_back(&event);
  EXPECT_EQ(usual_among(all).carat_cents, 100'00);
  EXPECT_EQ(usual_among(all).weight_centicarats, 1'00);
  all.pop_back();
  EXPECT_EQ(usual_among(all).carat_cents, 0) << "four certificates are too few for a median";
}

}  // namespace
}  // namespace kimberlite::prepare
