// Tests the shape checks of envelopes and events: each kind of invalid field gets the right reason and path.
#include <google/protobuf/text_format.h>
#include <gtest/gtest.h>

#include <functional>
#include <limits>
#include <string>
#include <vector>

#include "kimberlite/v1/consensus.pb.h"
#include "proto/messages/envelope.h"
#include "samples.h"

namespace kimberlite {
namespace {

/// A change that makes a valid event invalid: either fields in protobuf's text format, or the name of a field to clear.
struct InvalidChange {
  std::string change;
  Reason reason;
  std::string field;  ///< the expected path in the error, relative to the event's message
};

Result<void> shape_of(const v1::Event& event) {
  v1::Envelope envelope = test::sample_envelope();
  *envelope.mutable_events(0) = event;
  return check_envelope_shape(envelope);
}

v1::Event sample_of(v1::Event::KindCase kind) {
  for (const v1::Event& event : test::sample_events())
    if (event.kind_case() == kind) return event;
  ADD_FAILURE() << "no sample of kind " << kind;
  return {};
}

/// Returns the message inside an event of any kind.
google::protobuf::Message& content_of(v1::Event& event) {
  const auto& reflection = *event.GetReflection();
  return *reflection.MutableMessage(
      &event, reflection.GetOneofFieldDescriptor(event, event.GetDescriptor()->FindOneofByName("kind")));
}

void expect_shape_error(const v1::Event& event, Reason reason, const std::string& field) {
  const Result<void> shape = shape_of(event);
  ASSERT_FALSE(shape.has_value()) << field << " " << event.ShortDebugString();
  EXPECT_EQ(shape.error().reason, reason) << shape.error().to_string();
  EXPECT_EQ(shape.error().field, "events[0]." + field);
}

/// Applies each change to the valid sample of this kind, and checks the resulting error.
void expect_each(v1::Event::KindCase kind, const std::vector<InvalidChange>& cases) {
  const v1::Event valid = sample_of(kind);
  ASSERT_TRUE(shape_of(valid).has_value());
  const std::string name = v1::Event::descriptor()->FindFieldByNumber(kind)->name();
  for (const InvalidChange& each : cases) {
    v1::Event event = valid;
    google::protobuf::Message& content = content_of(event);
    if (const auto* cleared = content.GetDescriptor()->FindFieldByName(each.change))
      content.GetReflection()->ClearField(&content, cleared);
    else
      ASSERT_TRUE(google::protobuf::TextFormat::MergeFromString(each.change, &content)) << each.change;
    expect_shape_error(event, each.reason, name + "." + each.field);
  }
}

TEST(EnvelopeShape, FieldsOfTheEnvelope) {
  const auto refusal = [](const std::function<void(v1::Envelope&)>& corrupt) {
    v1::Envelope envelope = test::sample_envelope();
    corrupt(envelope);
    const Result<void> shape = check_envelope_shape(envelope);
    EXPECT_FALSE(shape.has_value());
    return shape ? "" : std::string(reason_name(shape.error().reason)) + " " + shape.error().field;
  };
  EXPECT_EQ(refusal([](auto& e) { e.clear_chain_id(); }), "MISSING_FIELD chain_id");
  EXPECT_EQ(refusal([](auto& e) { e.set_chain_id("short"); }), "MALFORMED chain_id");
  EXPECT_EQ(refusal([](auto& e) { e.clear_participant(); }), "MISSING_FIELD participant");
  EXPECT_EQ(refusal([](auto& e) { e.set_participant("bw"); }), "FIELD_OUT_OF_RANGE participant");
  EXPECT_EQ(refusal([](auto& e) { e.set_participant("B"); }), "FIELD_OUT_OF_RANGE participant");
  EXPECT_EQ(refusal([](auto& e) { e.set_participant("ABCDEFGHI"); }), "FIELD_OUT_OF_RANGE participant");
  EXPECT_EQ(refusal([](auto& e) { e.clear_not_after_ms(); }), "MISSING_FIELD not_after_ms");
  EXPECT_EQ(refusal([](auto& e) { e.set_not_after_ms(-1); }), "FIELD_OUT_OF_RANGE not_after_ms");
  EXPECT_EQ(refusal([](auto& e) { e.clear_nonce(); }), "MISSING_FIELD nonce");
  EXPECT_EQ(refusal([](auto& e) { e.set_nonce("fifteen bytes.."); }), "MALFORMED nonce");
  EXPECT_EQ(refusal([](auto& e) { e.clear_events(); }), "TOO_MANY_EVENTS events");
  EXPECT_EQ(refusal([](auto& e) { e.add_events(); }), "MISSING_FIELD events[1].kind");
}

TEST(EnvelopeShape, AcceptsObserverAndOtherPartyCodes) {
  v1::Envelope envelope = test::sample_envelope();
  for (const char* code : {"WDC", "UNSC", "CLOCK", "ABCDEFGH"}) {
    envelope.set_participant(code);
    EXPECT_TRUE(check_envelope_shape(envelope).has_value()) << code;
  }
}

TEST(EnvelopeShape, CertificateNumbersOfEveryEventThatHasOne) {
  for (const v1::Event& valid : test::sample_events()) {
    v1::Event event = valid;
    google::protobuf::Message& content = content_of(event);
    const auto* number = content.GetDescriptor()->FindFieldByName("number");
    if (number == nullptr) continue;
    for (const char* wrong : {"BW-000260", "BW-000260112", "bw-0002601", "B1-0002601", "BW 0002601", "BWA-002601",
                              "BW-000260A", "BW-0002601 ", "BW-T000017", "\xc3\x89W-002601"}) {
      content.GetReflection()->SetString(&content, number, wrong);
      const std::string name = v1::Event::descriptor()->FindFieldByNumber(event.kind_case())->name();
      expect_shape_error(event, Reason::MALFORMED_NUMBER, name + ".number");
      content.GetReflection()->SetString(&content, number, "");
      EXPECT_EQ(shape_of(event).error().reason, Reason::MISSING_FIELD);
    }
  }
}

TEST(EnvelopeShape, CertificateIssue) {
  const std::string line = R"(hs_lines { code: "710231" weight_centicarats: 1 value_cents: 1 } )";
  expect_each(v1::Event::kCertificateIssue,
              {{"body", Reason::MISSING_FIELD, "body"},
               {R"(body: "bw authority")", Reason::FIELD_OUT_OF_RANGE, "body"},
               {"body: '" + std::string(33, 'A') + "'", Reason::FIELD_OUT_OF_RANGE, "body"},
               {"importer", Reason::MISSING_FIELD, "importer"},
               {R"(importer: "WDC")", Reason::FIELD_OUT_OF_RANGE, "importer"},
               {"basis", Reason::MISSING_FIELD, "basis"},
               {R"(origin: "Botswana")", Reason::FIELD_OUT_OF_RANGE, "origin"},
               {"hs_lines", Reason::MISSING_FIELD, "hs_lines"},
               {line + line + line, Reason::FIELD_OUT_OF_RANGE, "hs_lines"},
               {"hs_lines {}", Reason::MISSING_FIELD, "hs_lines[1].code"},
               {"sources {}", Reason::MISSING_FIELD, "sources[1].number"},
               {R"(exporter_trader: "a")", Reason::FIELD_OUT_OF_RANGE, "exporter_trader"},
               {R"(importer_trader: "A B")", Reason::FIELD_OUT_OF_RANGE, "importer_trader"},
               {R"(private_digest: "x")", Reason::MALFORMED, "private_digest"}});
  v1::Event event = test::sample_issue();
  event.mutable_certificate_issue()->mutable_hs_lines(0)->set_code("7102.31");
  expect_shape_error(event, Reason::FIELD_OUT_OF_RANGE, "certificate_issue.hs_lines[0].code");
  event = test::sample_issue();
  event.mutable_certificate_issue()->mutable_sources(0)->set_number("open lot");
  expect_shape_error(event, Reason::MALFORMED_NUMBER, "certificate_issue.sources[0].number");
}

TEST(EnvelopeShape, OptionalFieldsMayBeAbsent) {
  v1::Event event = test::sample_issue();
  v1::CertificateIssue& issue = *event.mutable_certificate_issue();
  issue.clear_origin();
  issue.clear_sources();
  issue.clear_exporter_trader();
  issue.clear_importer_trader();
  issue.clear_private_digest();
  EXPECT_TRUE(shape_of(event).has_value());
}

// The ledger reports BAD_AMOUNT, HS_NOT_ROUGH, BAD_DATES and similar errors itself, in the order that its rules define.
TEST(EnvelopeShape, LeavesAmountsDatesAndHsRulesToTheLedger) {
  v1::Event event = test::sample_issue();
  v1::CertificateIssue& issue = *event.mutable_certificate_issue();
  issue.set_weight_centicarats(-5);
  issue.set_value_cents(std::numeric_limits<std::int64_t>::min());
  issue.set_parcels(0);
  issue.set_issue_day(-1);
  issue.set_expiry_day(0);
  issue.mutable_hs_lines(0)->set_code("999999");
  issue.mutable_sources(0)->set_weight_centicarats(std::numeric_limits<std::int64_t>::max());
  EXPECT_TRUE(shape_of(event).has_value());
}

TEST(EnvelopeShape, MembershipEvents) {
  expect_each(v1::Event::kParticipantAdmit, {{R"(code: "na")", Reason::FIELD_OUT_OF_RANGE, "code"},
                                             {"name", Reason::MISSING_FIELD, "name"},
                                             {R"(role: "polisher")", Reason::FIELD_OUT_OF_RANGE, "role"},
                                             {"root_key", Reason::MISSING_FIELD, "root_key"},
                                             {R"(node_key: "x")", Reason::MALFORMED, "node_key"},
                                             {"node_address", Reason::MISSING_FIELD, "node_address"},
                                             {R"(node_address: "nowhere")", Reason::FIELD_OUT_OF_RANGE, "node_address"},
                                             {"decision", Reason::MISSING_FIELD, "decision"}});
  expect_each(v1::Event::kNodeRegister, {{R"(node_address: "nowhere:0")", Reason::FIELD_OUT_OF_RANGE, "node_address"}});
  expect_each(v1::Event::kParticipantWithdraw, {{"cause", Reason::MISSING_FIELD, "cause"}});
}

TEST(EnvelopeShape, KeysAndClock) {
  const std::int64_t from = sample_of(v1::Event::kKeyRegister).key_register().from_ms();
  expect_each(v1::Event::kKeyRegister, {{"public_key", Reason::MISSING_FIELD, "public_key"},
                                        {R"(public_key: "x")", Reason::MALFORMED, "public_key"},
                                        {"kind", Reason::MISSING_FIELD, "kind"},
                                        {"kind: KEY_KIND_ROOT", Reason::FIELD_OUT_OF_RANGE, "kind"},
                                        {"kind: KEY_KIND_NODE", Reason::FIELD_OUT_OF_RANGE, "kind"},
                                        {"holder", Reason::MISSING_FIELD, "holder"},
                                        {"from_ms: -1", Reason::FIELD_OUT_OF_RANGE, "from_ms"},
                                        {"to_ms: " + std::to_string(from), Reason::FIELD_OUT_OF_RANGE, "to_ms"},
                                        {R"(private_digest: "x")", Reason::MALFORMED, "private_digest"}});
  expect_each(v1::Event::kKeyRevoke, {{R"(public_key: "x")", Reason::MALFORMED, "public_key"}});
  expect_each(v1::Event::kNodeRegister, {{"public_key", Reason::MISSING_FIELD, "public_key"}});
  expect_each(v1::Event::kNodeRetire, {{"cause", Reason::MISSING_FIELD, "cause"}});
  expect_each(v1::Event::kAdvanceClock,
              {{"to_ms", Reason::MISSING_FIELD, "to_ms"}, {"to_ms: -1", Reason::FIELD_OUT_OF_RANGE, "to_ms"}});
}

TEST(EnvelopeShape, Measures) {
  expect_each(v1::Event::kMeasureImpose, {{"id", Reason::MISSING_FIELD, "id"},
                                          {R"(id: "M/GH")", Reason::FIELD_OUT_OF_RANGE, "id"},
                                          {R"(target: "GHA")", Reason::FIELD_OUT_OF_RANGE, "target"},
                                          {"kind", Reason::MISSING_FIELD, "kind"},
                                          {R"(imposed_by: "the plenary")", Reason::FIELD_OUT_OF_RANGE, "imposed_by"},
                                          {R"(approvers: "wdc")", Reason::FIELD_OUT_OF_RANGE, "approvers[1]"},
                                          {R"(motion: "a motion")", Reason::FIELD_OUT_OF_RANGE, "motion"}});
  expect_each(v1::Event::kMeasureLift, {{"id", Reason::MISSING_FIELD, "id"}});
}

TEST(EnvelopeShape, RequiredCauses) {
  for (const auto kind : {v1::Event::kReceiptHold, v1::Event::kReceiptRefuse, v1::Event::kCertificateSeize,
                          v1::Event::kCertificateCorrect})
    expect_each(kind, {{"cause", Reason::MISSING_FIELD, "cause"}});
  expect_each(v1::Event::kCertificateCorrect, {{"hs_lines", Reason::MISSING_FIELD, "hs_lines"}});
}

TEST(EnvelopeShape, EvidenceIsTwoVotesOrTwoCheckpoints) {
  expect_each(v1::Event::kEvidenceReport, {{"pair", Reason::MISSING_FIELD, "pair"},
                                           {R"(pair { participant: "" })", Reason::MISSING_FIELD, "pair.participant"},
                                           {R"(pair { node_key: "x" })", Reason::MALFORMED, "pair.node_key"},
                                           {"pair { first_checkpoint {} }", Reason::FIELD_OUT_OF_RANGE, "pair"}});
  v1::Event event = sample_of(v1::Event::kEvidenceReport);
  v1::EvidencePair& pair = *event.mutable_evidence_report()->mutable_pair();
  pair.clear_second();
  expect_shape_error(event, Reason::FIELD_OUT_OF_RANGE, "evidence_report.pair");
  pair.clear_first();
  pair.mutable_first_checkpoint();
  expect_shape_error(event, Reason::FIELD_OUT_OF_RANGE, "evidence_report.pair");
}

TEST(EnvelopeShape, ShippingAndReceipts) {
  std::string seals;
  for (int i = 0; i < 32; ++i) seals += "seals: 'S' ";
  expect_each(v1::Event::kCertificateShip,
              {{"seals: ''", Reason::MISSING_FIELD, "seals[1]"}, {seals, Reason::FIELD_OUT_OF_RANGE, "seals"}});
  expect_each(v1::Event::kReceiptConfirm,
              {{"body", Reason::MISSING_FIELD, "body"}, {R"(exporter: "bw")", Reason::FIELD_OUT_OF_RANGE, "exporter"}});
  expect_each(v1::Event::kCertificateReplace, {{R"(replaces: "BW-1")", Reason::MALFORMED_NUMBER, "replaces"},
                                               {R"(importer: "ec")", Reason::FIELD_OUT_OF_RANGE, "importer"}});
}

TEST(EnvelopeShape, TechnicalCertificatesAndIncidents) {
  expect_each(v1::Event::kTechnicalIssue, {{R"(technical: "IN-0000017")", Reason::MALFORMED_NUMBER, "technical"},
                                           {"technical", Reason::MISSING_FIELD, "technical"}});
  expect_each(v1::Event::kTechnicalClose, {{R"(technical: "IN-T0017")", Reason::MALFORMED_NUMBER, "technical"}});
  expect_each(v1::Event::kIncidentReport,
              {{"kind", Reason::MISSING_FIELD, "kind"},
               {R"(claimed_exporter: "Angola")", Reason::FIELD_OUT_OF_RANGE, "claimed_exporter"}});
}

}  // namespace
}  // namespace kimberlite
