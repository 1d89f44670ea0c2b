// Tests completion, warnings, repeated events and offered actions on a network with confidential values.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "kimberlite/v1/reviews.pb.h"
#include "node/guidance/actions.h"
#include "node/prepare/request/completion_request.h"
#include "proto/base/encoding.h"
#include "proto/messages/event.h"
#include "proto/messages/strict.h"
#include "proto/text/event_json.h"
#include "tests/unit/prepare/world_status.h"
#include "tests/unit/rules_4/partial_world.h"
#include "tests/unit/rules_5/correction_events.h"
#include "tests/world/confidential.h"

namespace kimberlite::prepare::confidential_values {
namespace {

namespace json = boost::json;
using namespace test;
using testing::Contains;
using testing::Not;

class ConfidentialCompletion : public testing::Test {
 protected:
  void SetUp() override { accept(world_, office_key("BW"), production(world_, kNumber, "IN"), ship(kNumber)); }

  /// Dry-runs the events for a sender that opens the values of India, if `opens` is set and `may_open` passes.
  json::array completed(const Signer& signer, const json::array& events, bool opens = true,
                        RevealedState::Filter may_open = {}) {
    const json::object body{{"key", signer.public_key().hex()},
                            {"day", format_date(world_.today())},
                            {"try", true},
                            {"batch", is_batch_},
                            {"events", events}};
    CompletionContext context{.state = world_.state(), .status = WorldStatus{world_.now()}, .genesis_time = {}};
    context.lookups.usual = [](const std::string&) { return Usual{.carat_cents = 10'000}; };
    if (opens) context.open = keyring_.opener();
    context.may_open = std::move(may_open);
    const CompletionRequest request = parse_completion_request(json::serialize(body)).value();
    return complete_events(context, request).value().at("events").as_array();
  }
  json::object entry(const Signer& signer, const json::object& event, bool opens = true) {
    return completed(signer, json::array{event}, opens).at(0).as_object();
  }
  static json::object receipt(json::object fields = {}) {
    fields.insert({{"action", "receipt.confirm"},
                   {"number", kNumber},
                   {"carats", "10000.00"},
                   {"cause", "the trader is absent"}});
    return fields;
  }
  [[nodiscard]] std::string declared_commitment() const {
    return to_hex(world_.state().certificate(kNumber).declared_value().commitment());
  }
  static std::string commitment_in(const json::object& result) {
    return text_at(result.at("event").at("encrypted_value").as_object(), "commitment");
  }

  World world_ = ledger::partial_world(make_confidential);
  const Keyring keyring_ = keyring_of({"IN"}, world_chain_id());
  bool is_batch_ = false;
};

TEST_F(ConfidentialCompletion, ARowNamesItsRemedyAndIsNotDoneWhileItsCorrectionIsPending) {
  const auto row_by = [&](const char* party, const json::object& event) {
    const json::object body{{"key", office_key(party).public_key().hex()},
                            {"day", format_date(world_.today())},
                            {"try", true},
                            {"events", json::array{event}},
                            {"rows", json::parse("[{}]")}};
    CompletionContext context{.state = world_.state(), .status = WorldStatus{world_.now()}, .genesis_time = {}};
    context.open = keyring_.opener();
    return complete_events(context, parse_completion_request(json::serialize(body)).value()).value().at("events").at(0);
  };
  accept(world_, office_key("IN"), ledger::confirm_alone(kNumber, "IN"));
  EXPECT_EQ(row_by("IN", receipt({{"carats", "9.00"}})).at_pointer("/plan/values/remedy"), "correct.receipt");
  const json::object change{
      {"action", "correct.certificate"}, {"number", kNumber}, {"usd", "900000.00"}, {"cause", "typing error"}};
  EXPECT_EQ(row_by("BW", change).at_pointer("/plan/why"), "needs_signatures");
  accept(world_, office_key("BW"), amend_certificate(world_, kNumber, {{"usd", "900000.00"}}));
  EXPECT_EQ(row_by("BW", change).at_pointer("/plan/why"), "pending");
  accept(world_, office_key("IN"), sign_correction(latest_correction(world_, kNumber)));
  EXPECT_EQ(row_by("BW", change).at("on_ledger"), true);
  json::object other = change;
  other["usd"] = "800000.00";
  EXPECT_EQ(row_by("BW", other).at_pointer("/plan/why"), "needs_signatures");
}

TEST_F(ConfidentialCompletion, RepeatsTheDeclaredValueInAReceipt) {
  const json::object result = entry(office_key("IN"), receipt());
  EXPECT_EQ(result.at("plaintext").at("usd"), "1000000.00");
  EXPECT_FALSE(result.at("event").as_object().contains("usd"));
  EXPECT_EQ(commitment_in(result), declared_commitment());
  EXPECT_EQ(text_at(result, "seed"), to_hex(keyring_.open(world_.state().certificate(kNumber).declared_value())->seed));
  EXPECT_FALSE(result.contains("refusal"));

  const json::object again = entry(office_key("IN"), result.at("event").as_object());
  EXPECT_EQ(again.at("event"), result.at("event")) << "an encrypted event passes through";
  EXPECT_FALSE(again.contains("seed") || again.contains("refusal")) << again;
  accept(world_, office_key("IN"), event_from_json(result.at("event").as_object()).value());
}

TEST_F(ConfidentialCompletion, ReturnsTheEncryptedBytesOnlyOfAnEventThatShouldBeSigned) {
  EXPECT_FALSE(entry(office_key("IN"), receipt(), false).contains("bytes")) << "the value cannot be encrypted";
  EXPECT_FALSE(entry(office_key("BW"), receipt()).contains("bytes")) << "the rules refuse the exporter";

  const json::object result = entry(office_key("IN"), receipt({{"usd", "1000000.00"}}));
  v1::Event event;
  ASSERT_TRUE(parse_strict(from_hex(text_at(result, "bytes")).value(), event));
  EXPECT_EQ(event_to_json(event), result.at("event"));
  EXPECT_EQ(event.receipt_confirm().value_cents(), 0);

  accept(world_, office_key("IN"), event);
  EXPECT_FALSE(entry(office_key("IN"), result.at("event").as_object()).contains("bytes")) << "it is on the ledger";
}

TEST_F(ConfidentialCompletion, ABatchLeavesOutADeliveryWhoseValueItCannotCompare) {
  const json::object first = entry(office_key("IN"), receipt({{"carats", "6000.00"}, {"usd", "600000.00"}}));
  accept(world_, office_key("IN"), event_from_json(first.at("event").as_object()).value());
  const json::object rest{{"action", "receipt.supplement"},
                          {"number", kNumber},
                          {"id", "REST"},
                          {"carats", "4000.00"},
                          {"usd", "400000.00"},
                          {"parcels", 1}};
  EXPECT_EQ(entry(office_key("IN"), rest, false).at("stops"), json::array());
  is_batch_ = true;
  EXPECT_EQ(entry(office_key("IN"), rest).at("stops"), json::array());
  EXPECT_EQ(entry(office_key("IN"), rest, false).at("stops"), json::parse(R"(["unopened"])"));
}

TEST_F(ConfidentialCompletion, AsksForAValueThatItCannotOpen) {
  const json::object bare = entry(office_key("IN"), receipt({{"carats", "9000.00"}}), false);
  EXPECT_EQ(bare.at("refusal").at("field"), "usd");
  EXPECT_EQ(bare.at("plaintext").at("parcels"), 2);
  EXPECT_EQ(bare.at("doubts").as_array().size(), 1U) << "only the weight differs: " << bare;
  const json::object typed = entry(office_key("IN"), receipt({{"usd", "1000000.00"}}), false);
  EXPECT_NE(commitment_in(typed), declared_commitment());
  ASSERT_EQ(typed.at("doubts").as_array().size(), 1U) << typed;
  EXPECT_EQ(typed.at("doubts").at(0).at("doubt"), "unopened") << "the value could not be compared";

  json::object correction{{"action", "cert.correct"}, {"number", kNumber}, {"cause", "a typing error"}};
  EXPECT_EQ(entry(office_key("BW"), correction, false).at("doubts"), json::array()) << "unknown is not US$ 0";
  correction["usd"] = "5.00";
  const json::object corrected = entry(office_key("BW"), correction, false);
  EXPECT_EQ(corrected.at("plaintext").at("hs").at(0).at("usd"), "5.00");
  EXPECT_EQ(corrected.at("doubts").at(0).at("doubt"), "price");
}

TEST_F(ConfidentialCompletion, WarnsOfAReceivedValueFarFromTheDeclaredOne) {
  const json::object mistyped = entry(office_key("IN"), receipt({{"usd", "100000000.00"}}));
  ASSERT_EQ(mistyped.at("doubts").as_array().size(), 1U) << mistyped;
  EXPECT_EQ(mistyped.at("doubts").at(0).at("values"), json::parse(R"({"usd":"100000000.00","declared":"1000000.00"})"));
  EXPECT_EQ(entry(office_key("IN"), receipt({{"usd", "1100000.00"}})).at("doubts"), json::array());

  const json::array results =
      completed(office_key("IN"),
                {receipt({{"carats", "5000.00"}, {"usd", "500000.00"}, {"parcels", 1}}),
                 event_to_json(with(supplement(kNumber, kWeight / 2), {{"usd", "5000000.00"}, {"id", "S-1"}}))});
  EXPECT_THAT(json::serialize(results.at(1).at("doubts")), testing::HasSubstr("The received value is US$ 5500000.00"));
}

TEST_F(ConfidentialCompletion, NeverReturnsAPlaintextPriceToSign) {
  json::object issue = event_to_json(event_of(production(world_, "BW-0000002", "IN")));
  issue["usd"] = "7.00";
  const json::object refused = entry(office_key("BW"), issue);
  EXPECT_EQ(refused.at("refusal").at("reason"), "HS_SUM_MISMATCH");
  EXPECT_FALSE(json::serialize(refused.at("event")).contains("usd"));

  const json::object dropped =
      entry(trader("IN"), {{"action", "receipt.acknowledge"}, {"number", kNumber}, {"usd", "7.00"}});
  EXPECT_EQ(dropped.at("dropped"), "usd");
  EXPECT_FALSE(dropped.at("event").as_object().contains("usd"));
}

TEST_F(ConfidentialCompletion, OpensTheValuesOfEarlierEventsInTheRequest) {
  const json::array results = completed(
      office_key("IN"),
      {event_to_json(ledger::record_printed(world_, "AO-0000123", "IN")), receipt({{"number", "AO-0000123"}})}, false);
  EXPECT_EQ(commitment_in(results.at(1).as_object()), commitment_in(results.at(0).as_object()));
  EXPECT_FALSE(results.at(1).as_object().contains("refusal"));
}

TEST_F(ConfidentialCompletion, ComparesARepeatedEventByTheOpenedValue) {
  const json::object same = event_to_json(event_of(production(world_, kNumber, "IN")));
  const json::object cheaper = event_to_json(event_of(production(world_.today(), kNumber, "IN", kWeight, kValue - 1)));
  const json::object lighter = event_to_json(event_of(production(world_, kNumber, "IN", kWeight - 1)));
  const auto is_repeated = [&](const json::object& event, bool opens) {
    return entry(office_key("BW"), event, opens).contains("on_ledger");
  };
  const auto encrypted = [&](const json::object& event) {
    return entry(office_key("BW"), event).at("event").as_object();
  };
  for (const bool opens : {true, false}) {
    EXPECT_TRUE(is_repeated(same, opens));
    EXPECT_TRUE(is_repeated(encrypted(same), opens));
    EXPECT_EQ(is_repeated(cheaper, opens), !opens);
    EXPECT_EQ(is_repeated(encrypted(cheaper), opens), !opens);
    EXPECT_FALSE(is_repeated(lighter, opens));
  }
}

// On a public log, a trader may dry-run events with an office's key.
TEST_F(ConfidentialCompletion, ADryRunDoesNotNameATraderOnACertificate) {
  const json::object record =
      event_to_json(with(ledger::record_printed(world_, "AO-0000123", "IN"), {{"importer_trader", nullptr}}));
  accept(world_, office_key("IN"), event_from_json(record).value());
  json::object copy = record;
  copy.erase("usd");
  copy.at("hs").at(0).as_object().erase("usd");
  copy["encrypted_value"] = message_to_json(world_.state().certificate("AO-0000123-IN").declared_value());
  copy["importer_trader"] = "IN-TRADER-01";
  const json::array events{event_to_json(ledger::void_record("AO-0000123-IN")), copy,
                           receipt({{"number", "AO-0000123"}})};
  const auto names_trader = [](const v1::CertificateRecord& one) { return one.importer_trader() == "IN-TRADER-01"; };

  EXPECT_TRUE(json::serialize(completed(office_key("IN"), events)).contains("1000000.00"));
  EXPECT_FALSE(json::serialize(completed(office_key("IN"), events, true, names_trader)).contains("1000000.00"));
  EXPECT_TRUE(
      json::serialize(completed(office_key("IN"), json::array{receipt()}, true, names_trader)).contains("1000000.00"));
}

std::vector<std::string> offered_events(const World& world, const Signer& signer, const std::string& record) {
  std::vector<std::string> names;
  for (const guidance::Action& action :
       guidance::actions_on(world.state(), {world.now(), Epoch{1}}, record, signer.public_key()))
    names.emplace_back(action.event->name);
  return names;
}

TEST_F(ConfidentialCompletion, PlansTheRowsOfARegisterInOrder) {
  const json::object record = event_to_json(ledger::record_printed(world_, "AO-0000123", "IN"));
  const json::object event = receipt({{"number", "AO-0000123"}, {"usd", record.at("usd")}});
  json::object lighter = record;
  lighter["carats"] = "60.00";
  const json::array rows{json::object{{"record", record}},
                         json::object{{"record", lighter}, {"has_declared_weight", true}}};
  const json::object body{{"key", office_key("IN").public_key().hex()},
                          {"day", format_date(world_.today())},
                          {"try", true},
                          {"events", json::array{event, event}},
                          {"rows", rows}};
  const CompletionContext context{.state = world_.state(), .status = WorldStatus{world_.now()}, .genesis_time = {}};
  const json::object response =
      complete_events(context, parse_completion_request(json::serialize(body)).value()).value();
  const json::object& first = response.at("events").at(0).as_object();
  EXPECT_EQ(first.at("plan").at("step"), "record");
  EXPECT_FALSE(first.contains("refusal")) << first;
  EXPECT_FALSE(first.at("record").at("event").as_object().contains("usd"));
  const json::object& second = response.at("events").at(1).as_object();
  EXPECT_EQ(second.at("plan"), json::parse(R"({"step":"reject","class":"changed","why":"contradicts",)"
                                           R"("values":{"id":"AO-0000123-IN","remedy":"correct.certificate"},)"
                                           R"("differences":[{"field":"declared_carats","row":"60.00","ledger":")" +
                                           text_at(record, "carats") + R"("}]})"));
  EXPECT_EQ(second.at("refusal").at("field"), "declared_carats");
  EXPECT_FALSE(second.at("event").as_object().contains("usd"));
}

TEST_F(ConfidentialCompletion, ReviewsACorrectionWithOnlyThePricesThatTheSenderOpens) {
  const json::object event{{"action", "correct.certificate"}, {"number", kNumber}, {"usd", "5"}, {"cause", "typo"}};
  EXPECT_EQ(json_text(entry(office_key("BW"), event).at("correction").at("changes")), "usd 1000000.00 5.00");
  EXPECT_EQ(json_text(entry(office_key("BW"), event, false).at("correction").at("changes")), "usd confidential 5.00");
}

TEST_F(ConfidentialCompletion, KeepsAClearedDetailWhenItsResultIsCompletedAgain) {
  const json::object first =
      entry(office_key("BW"),
            {{"action", "correct.certificate"}, {"number", kNumber}, {"importer_trader", ""}, {"cause", "typo"}});
  EXPECT_EQ(first.at("correction").at("changes").at(0).at("field"), "importer_trader");
  EXPECT_EQ(entry(office_key("BW"), first.at("event").as_object()).at("bytes"), first.at("bytes"));
}

TEST_F(ConfidentialCompletion, ComparesARowsPriceOnlyForAReaderWhoCanOpenIt) {
  const auto entry = [&](const char* usd, const ValueOpener& open) {
    const json::object body{{"key", office_key("IN").public_key().hex()},
                            {"day", format_date(world_.today())},
                            {"try", true},
                            {"events", json::array{receipt({{"usd", "5.00"}})}},
                            {"rows", json::array{json::object{{"stated", json::object{{"usd", usd}}}}}}};
    const CompletionContext context{
        .state = world_.state(), .status = WorldStatus{world_.now()}, .genesis_time = {}, .open = open};
    return complete_events(context, parse_completion_request(json::serialize(body)).value()).value().at("events").at(0);
  };
  for (const char* usd : {"7.00", "1000000.00"}) {
    const json::value blind = entry(usd, {});
    EXPECT_EQ(blind.at("plan"), json::parse(R"({"step":"send","class":"new","uncompared":["usd"]})"));
    EXPECT_FALSE(json::serialize(blind).contains("1000000"));
  }
  EXPECT_EQ(entry("1000000.00", keyring_.opener()).at("plan"), json::parse(R"({"step":"send","class":"new"})"));
  const json::object refused = entry("7.00", keyring_.opener()).as_object();
  EXPECT_EQ(refused.at("plan").at("differences"),
            json::parse(R"([{"field":"declared_usd","row":"7.00","ledger":"1000000.00"}])"));
  EXPECT_FALSE(refused.contains("bytes"));
}

TEST_F(ConfidentialCompletion, AnnouncesTheHoldOfARecordBeforeAndAfterEncryption) {
  accept(world_, office_key("BW"), ledger::record_printed(world_, "AO-0000123", "BW"));
  const json::object plain = entry(office_key("IN"), event_to_json(ledger::record_printed(world_, "AO-0000123", "IN")));
  const json::object encrypted = entry(office_key("IN"), plain.at("event").as_object());
  accept(world_, office_key("IN"), event_from_json(plain.at("event").as_object()).value());
  const json::object amended =
      entry(office_key("IN"),
            {{"action", "cert.amend_record"}, {"number", "AO-0000123-IN"}, {"parcels", 7}, {"cause", "a typo"}});
  for (const json::object& result : {plain, encrypted, amended})
    EXPECT_TRUE(json::serialize(result.at("doubts")).contains("will be put on hold, because another")) << result;
}

TEST_F(ConfidentialCompletion, WarnsOfAReceiptThatNamesAnotherExporter) {
  EXPECT_EQ(entry(office_key("IN"), receipt({{"exporter", "AO"}})).at("doubts").at(0).at("doubt"), "exporter_differs");
}

TEST_F(ConfidentialCompletion, ComparesChangedAndCancelledRowsWithTheSignersCertificates) {
  accept(world_, office_key("BW"), production(world_, "BW-0000077", "IN"));
  json::object issued = event_to_json(make_event(production(world_, "BW-0000077", "IN")));
  issued["importer_trader"] = "";
  json::object shipped = event_to_json(make_event(production(world_, kNumber, "IN")));
  shipped.erase("origin");
  json::object body{{"key", office_key("BW").public_key().hex()},
                    {"day", format_date(world_.today())},
                    {"try", true},
                    {"events", json::array{issued, shipped}},
                    {"rows", json::parse("[{},{}]")},
                    {"cancelled", json::array{"BW-0000077", "BW-0000078", "", kNumber}}};
  CompletionContext context{.state = world_.state(), .status = WorldStatus{world_.now()}, .genesis_time = {}};
  const auto respond = [&] {
    return complete_events(context, parse_completion_request(json::serialize(body)).value()).value();
  };
  const json::value response = respond();
  EXPECT_EQ(response.at_pointer("/events/0/plan/why"), "contradicts_issued");
  EXPECT_EQ(response.at_pointer("/events/1/plan/why"), "contradicts_used");
  EXPECT_TRUE(json::serialize(response).contains("origin (row: mixed or unknown, with no country named; ledger: BW)"));
  EXPECT_EQ(response.at_pointer("/cancelled/0/doubt"), "cancelled_valid");
  EXPECT_EQ(response.at_pointer("/cancelled/1/doubt"), "cancelled_shipped");

  context.redact_record = [](std::string_view key, const std::optional<std::string>& value) {
    return key.starts_with("certificate/") ? std::nullopt : value;
  };
  EXPECT_EQ(respond().at("cancelled"), json::array()) << "the reader may not see the certificates";
  body["cancelled"] = json::array{1, 2};
  EXPECT_EQ(parse_completion_request(json::serialize(body)).error().field, "cancelled");
}

TEST_F(ConfidentialCompletion, KeepsATypedZero) {
  const std::string response = json::serialize(completed(office_key("IN"), json::array{receipt({{"parcels", 0}})}));
  EXPECT_TRUE(response.contains(R"("parcels":0)")) << response;
}

TEST(RegisterRows, NameTheMalformedFieldOfARequest) {
  const auto fault = [](const char* rows, const char* action = "receipt.confirm", bool is_dry_run = true) {
    const json::object body{{"key", office_key("IN").public_key().hex()},
                            {"day", "2007-01-31"},
                            {"try", is_dry_run},
                            {"events", json::array{json::object{{"action", action}, {"number", kNumber}}}},
                            {"rows", json::parse(rows)}};
    const auto request = parse_completion_request(json::serialize(body));
    return request ? std::string() : request.error().field;
  };
  EXPECT_EQ(fault(R"([{"line":2}])"), "");
  EXPECT_EQ(fault("[{}]", "receipt.confirm", false), "rows");
  EXPECT_EQ(fault("[]"), "rows");
  EXPECT_EQ(fault("[1]"), "rows[0]");
  EXPECT_EQ(fault(R"([{"day":"today"}])"), "rows[0].day");
  EXPECT_EQ(fault(R"([{"stated":{"carats":"many"}}])"), "rows[0].stated.carats");
  EXPECT_EQ(fault(R"([{"stated":{"parcels":0}}])"), "rows[0].stated");
  EXPECT_EQ(fault(R"([{"has_declared_weight":"yes"}])"), "rows[0].has_declared_weight");
  EXPECT_EQ(fault(R"([{"record":{"action":"cert.ship"}}])"), "rows[0].record");
  EXPECT_EQ(fault(R"([{"record_fault":{}}])"), "rows[0].record_fault");
  EXPECT_EQ(fault(R"([{"record":{"action":"cert.record"}}])", "cert.arrive"), "rows[0]");
}

void expect_actions_of_plaintext_network(std::uint32_t rules) {
  for (const v1::CertificateState state : all_states(rules)) {
    World plaintext = ledger::partial_world([&](v1::Genesis& genesis) { genesis.set_rules(rules); });
    World confidential = ledger::partial_world([&](v1::Genesis& genesis) {
      make_confidential(genesis);
      genesis.set_rules(rules);
    });
    const std::string number = certificate_in(plaintext, state);
    certificate_in(confidential, state);
    const v1::CertificateRecord certificate = plaintext.state().certificate(number);
    for (const Signer& signer :
         {office_key(certificate.exporter()), office_key(certificate.importer()), office_key("IN"), observer("WDC"),
          trader(certificate.importer(), certificate.importer_trader())})
      EXPECT_EQ(offered_events(confidential, signer, "certificate/" + number),
                offered_events(plaintext, signer, "certificate/" + number))
          << v1::CertificateState_Name(state) << ", " << signer.party;
  }
}

TEST(ConfidentialActions, AreThoseOfAPlaintextNetwork) {
  expect_actions_of_plaintext_network(4);
  expect_actions_of_plaintext_network(kNewestRulesVersion);
}

TEST(ConfidentialActions, OfferTheStepsOfAReview) {
  for (const bool is_confidential : {false, true}) {
    World world = is_confidential ? ledger::partial_world(make_confidential) : ledger::partial_world();
    v1::ReviewRecord review;
    review.set_id("RV-1");
    review.set_participant("ZA");
    review.set_leader("BW");
    review.add_governments("IN");
    review.add_governments("AE");
    review.set_digest(std::string(Digest::kSize, '\1'));
    review.set_findings_digest(std::string(Digest::kSize, 'f'));
    review.set_state(v1::REVIEW_STATE_REPORTED);
    const auto offered = [&](const char* party) {
      world.state().put("review/RV-1", review);
      return offered_events(world, root(party), "review/RV-1");
    };
    EXPECT_THAT(offered("ZA"), Contains("review.comment"));
    EXPECT_THAT(offered("IN"), testing::ElementsAre("review.sign"));
    constexpr int kMoreThanTheMaximum = 100;
    for (int count = 0; count < kMoreThanTheMaximum; ++count) review.add_comments();
    EXPECT_THAT(offered("ZA"), Not(Contains("review.comment")));

    v1::ReviewSignature& dissent = *review.add_signatures();
    dissent.set_party("IN");
    dissent.set_dissent_digest(std::string(Digest::kSize, 'd'));
    review.set_state(v1::REVIEW_STATE_PUBLISHED);
    EXPECT_EQ(offered("IN").size(), is_confidential ? 1U : 0U) << "a dissenter can add its text";
    EXPECT_THAT(offered("AE"), testing::IsEmpty());
  }
}

}  // namespace
}  // namespace kimberlite::prepare::confidential_values
