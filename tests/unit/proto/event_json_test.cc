// Tests the conversion between events and JSON: scenario lines survive a round trip, and each kind of bad input gets
// its own reason.
#include "proto/text/event_json.h"

#include <gtest/gtest.h>

#include <fstream>
#include <set>
#include <string>

#include "kimberlite/v1/event.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "proto/messages/schema.h"
#include "proto/text/message_json.h"
#include "proto/text/record_json.h"
#include "proto/text/schema_json.h"

namespace kimberlite {
namespace {

namespace json = boost::json;

json::object object_of(std::string_view text) {
  return json::parse(text).get_object();
}

Error error_of(std::string_view text) {
  const auto event = event_from_json(object_of(text));
  return event ? Error{} : event.error();
}

TEST(EventJson, ReadsAmountsDatesAndLists) {
  const auto event = event_from_json(object_of(
      R"({"seq":65,"t":"2007-01-02T10:10:26Z","actor":"AM","action":"cert.issue","number":"AM-0002301","body":"AM-AUTHORITY",
          "importer":"EC","basis":"reexport","origin":"","carats":"330.77","usd":"20524.27","parcels":1,
          "hs":[{"hs":"710231","carats":"330.77","usd":"20524.27"}],"exporter_name":"AM trader 10",
          "importer_name":"EC trader 06","issue_date":"2007-01-02","expiry_date":"2007-03-03",
          "sources":[{"number":"OPEN-AM-2007","carats":"330.77"}],"expect":"accepted","reason":""})"));
  ASSERT_TRUE(event.has_value()) << event.error().to_string();
  const auto& issue = event->certificate_issue();
  EXPECT_EQ(issue.weight_centicarats(), 33077);
  EXPECT_EQ(issue.value_cents(), 2052427);
  EXPECT_EQ(issue.basis(), v1::BASIS_REEXPORT);
  EXPECT_EQ(issue.hs_lines(0).code(), "710231");
  EXPECT_EQ(issue.sources(0).number(), "OPEN-AM-2007");
  EXPECT_EQ(issue.sources(0).weight_centicarats(), 33077);
  EXPECT_EQ(issue.exporter_trader(), "AM-TRADER-10");
  EXPECT_EQ(issue.importer_trader(), "EC-TRADER-06");
  EXPECT_EQ(issue.issue_day(), 13515);
  EXPECT_EQ(issue.expiry_day(), 13575);
}

TEST(EventJson, OnlyTheTextThatEndsAnEntryCanHaveColons) {
  const auto& findings = *event_kind_named("review.report")->type->FindFieldByName("findings");
  EXPECT_EQ(entry_from_text(findings, "Exports:partly:Gaps: two").value().at("text"), "Gaps: two");
  EXPECT_FALSE(entry_from_text(findings, "Exports:partly"));
  EXPECT_FALSE(entry_from_text(*event_kind_named("cert.issue")->type->FindFieldByName("hs_lines"), "710231:1:2:3"));
}

TEST(EventJson, ScenarioLinesSurviveTheRoundTrip) {
  std::ifstream file(KIMBERLITE_SOURCE_DIR "/deploy/quickstart/data/scenario-2007.ndjson");
  ASSERT_TRUE(file.is_open());
  std::set<std::string> seen;
  std::string line;
  while (std::getline(file, line)) {
    const json::object object = object_of(line);
    const std::string action(object.at("action").get_string());
    if (event_kind_named(action) == nullptr) continue;
    seen.insert(action);
    const auto event = event_from_json(object);
    ASSERT_TRUE(event.has_value()) << line << "\n" << event.error().to_string();
    const auto again = event_from_json(event_to_json(*event));
    ASSERT_TRUE(again.has_value()) << line << "\n" << again.error().to_string();
    ASSERT_EQ(again->SerializeAsString(), event->SerializeAsString()) << line;
  }
  EXPECT_GE(seen.size(), 18U);
}

TEST(EventJson, ErrorsNameTheInvalidField) {
  const std::vector<std::tuple<std::string, Reason, std::string>> cases{
      {R"({"number":"BW-0000001"})", Reason::BAD_REQUEST, "action"},
      {R"({"action":"motion.vote"})", Reason::BAD_REQUEST, "action"},
      {R"({"action":"cert.ship","number":"BW-0000001","colour":"blue"})", Reason::UNKNOWN_FIELD, "colour"},
      {R"({"action":"cert.ship","number":7})", Reason::BAD_REQUEST, "number"},
      {R"({"action":"cert.ship","seals":"S1"})", Reason::BAD_REQUEST, "seals"},
      {R"({"action":"receipt.confirm","carats":"-1.00"})", Reason::BAD_AMOUNT, "carats"},
      {R"({"action":"receipt.confirm","carats":"1.001"})", Reason::BAD_AMOUNT, "carats"},
      {R"({"action":"receipt.confirm","carats":1.505})", Reason::BAD_AMOUNT, "carats"},
      {R"({"action":"receipt.confirm","carats":true})", Reason::BAD_REQUEST, "carats"},
      {R"({"action":"receipt.confirm","parcels":-1})", Reason::FIELD_OUT_OF_RANGE, "parcels"},
      {R"({"action":"receipt.confirm","parcels":"one"})", Reason::BAD_REQUEST, "parcels"},
      {R"({"action":"receipt.confirm","parcels":4294967296})", Reason::FIELD_OUT_OF_RANGE, "parcels"},
      {R"({"action":"cert.issue","issue_date":"2007-02-30"})", Reason::BAD_DATES, "issue_date"},
      {R"({"action":"cert.issue","basis":"gift"})", Reason::FIELD_OUT_OF_RANGE, "basis"},
      {R"({"action":"cert.issue","hs":[{"hs":"710231","carats":"x"}]})", Reason::BAD_AMOUNT, "hs[0].carats"},
      {R"({"action":"cert.issue","private_digest":"zz"})", Reason::BAD_REQUEST, "private_digest"},
      {R"({"action":"receipt.acknowledge","seals_intact":"perhaps"})", Reason::BAD_REQUEST, "seals_intact"},
  };
  for (const auto& [text, reason, field] : cases) {
    const Error error = error_of(text);
    EXPECT_EQ(reason_name(error.reason), reason_name(reason)) << text;
    EXPECT_EQ(error.field, field) << text;
    EXPECT_FALSE(error.message.text().empty()) << text;
  }
}

TEST(EventJson, UnknownFieldErrorListsValidFields) {
  const Error error = error_of(R"({"action":"key.revoke","key":"aa"})");
  EXPECT_EQ(error.reason, Reason::UNKNOWN_FIELD);
  EXPECT_EQ(error.field, "key");
  EXPECT_NE(error.message.text().find("The available fields are: public_key"), std::string::npos)
      << error.message.text();
}

TEST(EventJson, UnknownEnumValueErrorListsValidValues) {
  const Error error = error_of(R"({"action":"cert.issue","basis":"gift"})");
  EXPECT_EQ(error.message.text(), "\"gift\" is not one of: production, reexport");
}

TEST(MessageJson, FormatsRecords) {
  v1::CertificateRecord record;
  record.set_number("BW-0000001");
  record.set_state(v1::CERTIFICATE_STATE_CONFIRMED_SHORT);
  record.set_received_centicarats(1250);
  record.set_received_value_cents(99);
  record.set_shipped_ms(1'167'734'400'000);
  record.set_expiry_day(13575);
  record.add_seals("S1");
  record.add_seals("S2");
  EXPECT_EQ(json::serialize(message_to_json(record)),
            R"({"number":"BW-0000001","state":"confirmed_short","expiry_date":"2007-03-03","seals":["S1","S2"],)"
            R"("shipped":"2007-01-02T10:40:00Z","received_carats":"12.50","received_usd":"0.99"})");
  EXPECT_EQ(json_text(json::parse(R"(["a",["b"],{"c":1}])")), "a, b, 1");
}

TEST(EventJson, EncryptedValuesAndNegativeTotalsSurviveTheRoundTrip) {
  for (const char* text :
       {R"({"action":"receipt.confirm","number":"BW-0000001","encrypted_value":{"number":"BW-0000001",)"
        R"("commitment":"00ff","amounts":"01","importer_box":"02","importer_serial":2}})",
        R"({"action":"stats.prove","flow":"export","period":"2007Q1","usd":"-0.05","blind":"03"})"})
    EXPECT_EQ(json::serialize(event_to_json(event_from_json(json::parse(text).as_object()).value())), text);
  EXPECT_EQ(error_of(R"({"action":"stats.prove","usd":"--1.00"})").reason, Reason::BAD_AMOUNT);
  EXPECT_EQ(error_of(R"({"action":"receipt.confirm","usd":"-1.00"})").reason, Reason::BAD_AMOUNT);
}

TEST(MessageJson, OmitsAConfidentialPrice) {
  v1::CertificateRecord record;
  record.set_received_ms(1);
  EXPECT_EQ(text_at(record_to_json(record), "received_usd"), "0.00");
  record.mutable_declared_value()->set_number("BW-0000001");
  EXPECT_FALSE(record_to_json(record).contains("received_usd"));
  record.set_received_value_cents(99);
  EXPECT_EQ(text_at(record_to_json(record), "received_usd"), "0.99");
}

TEST(MessageJson, DoesNotOfferTheEncryptedValueAsAnInput) {
  for (const FieldHelp& field : fields_of(*v1::ReceiptConfirm::descriptor())) EXPECT_NE(field.name, "encrypted_value");
  const json::array fields = schema_to_json().at("messages").at("ReceiptConfirm").as_array();
  EXPECT_EQ(fields.at(3).at("price"), true);
  EXPECT_EQ(fields.at(9).at("json"), "encrypted_value");
  EXPECT_EQ(fields.at(9).at("computed"), true);
  EXPECT_EQ(fields.at(9).at("confidential_only"), true);
}

TEST(EventJson, TraderPseudonyms) {
  EXPECT_EQ(trader_pseudonym("EC trader 06"), "EC-TRADER-06");
  EXPECT_EQ(trader_pseudonym("EC-TRADER-06"), "EC-TRADER-06");
}

}  // namespace
}  // namespace kimberlite
