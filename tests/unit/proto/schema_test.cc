// Tests that the schemas declare all required options for events, records and fields, and that the code reads them
// correctly.
#include "proto/messages/schema.h"

#include <google/protobuf/message.h>
#include <gtest/gtest.h>

#include <memory>
#include <set>
#include <string>
#include <vector>

#include "kimberlite/v1/event.pb.h"
#include "kimberlite/v1/motions.pb.h"
#include "kimberlite/v1/options.pb.h"
#include "proto/messages/event.h"
#include "proto/messages/forms.h"
#include "samples.h"

namespace kimberlite {
namespace {

using google::protobuf::FieldDescriptor;
using google::protobuf::Message;
using Form = v1::FieldOption;

// These names and their order are released, and programs and files depend on them.
TEST(Schema, EventsOfRulesVersionOne) {
  const std::vector<std::string> expected = {
      "clock.advance",     "key.register",         "key.revoke",          "node.register",   "node.retire",
      "participant.admit", "participant.withdraw", "evidence.report",     "measure.impose",  "measure.lift",
      "cert.issue",        "cert.coapprove",       "cert.void",           "cert.expire",     "cert.ship",
      "cert.arrive",       "cert.correct",         "cert.lost",           "cert.replace",    "cert.seize",
      "seizure.release",   "seizure.forfeit",      "receipt.acknowledge", "receipt.confirm", "receipt.supplement",
      "receipt.hold",      "receipt.refuse",       "tech.issue",          "tech.close",      "incident.report"};
  std::vector<std::string> names;
  for (const v1::Event& event : test::sample_events()) names.emplace_back(event_name(event));
  EXPECT_EQ(names, expected);
  ASSERT_GT(event_kinds().size(), expected.size());
  for (std::size_t index = 0; index < expected.size(); ++index) EXPECT_EQ(event_kinds()[index].name, expected[index]);
  EXPECT_EQ(event_name(v1::Event()), "");
}

TEST(Schema, EveryEventHasANameASignerAndHelp) {
  std::set<std::string_view> names;
  for (const EventKind& kind : event_kinds()) {
    EXPECT_TRUE(names.insert(kind.name).second) << kind.name;
    EXPECT_EQ(event_kind_named(kind.name), &kind);
    EXPECT_EQ(event_kind_of(*kind.type), &kind);
    EXPECT_NE(kind.option->signed_by(), v1::EventOption::UNSPECIFIED) << kind.name;
    EXPECT_FALSE(kind.option->help().empty()) << kind.name;
    for (int index = 0; index < kind.type->field_count(); ++index)
      EXPECT_FALSE(field_option(*kind.type->field(index)).help().empty()) << kind.type->field(index)->full_name();
  }
  EXPECT_EQ(event_kind_named("cert.shipped"), nullptr);
}

TEST(Schema, EveryRecordHasAUniqueKeyPrefix) {
  std::set<std::string_view> prefixes;
  for (const RecordKind& kind : record_kinds()) {
    EXPECT_TRUE(prefixes.insert(kind.prefix).second) << kind.prefix;
    EXPECT_EQ(kind.key_suffix.empty(), !kind.prefix.ends_with('/')) << kind.prefix;
    EXPECT_EQ(record_kind_of_key(std::string(kind.prefix) + (kind.key_suffix.empty() ? "" : "X")), &kind);
  }
  EXPECT_EQ(record_kind_of_key("networks"), nullptr);
}

TEST(Schema, EventsReferToKnownRecordKinds) {
  for (const EventKind& kind : event_kinds()) {
    const Message& empty = *google::protobuf::MessageFactory::generated_factory()->GetPrototype(kind.type);
    const std::string key = required_record_key({.kind = &kind, .message = &empty, .unpacked = nullptr});
    EXPECT_EQ(key.empty(), kind.option->on().empty()) << kind.name;
    EXPECT_TRUE(key.empty() || record_kind_of_key(key) != nullptr) << kind.name << " needs " << key;
  }
  EXPECT_EQ(required_record_key(*open_event(test::sample_events()[14])), "certificate/BW-0002601");
}

TEST(Schema, EnumValueNames) {
  EXPECT_EQ(value_name(*v1::MeasureKind_descriptor()->FindValueByNumber(v1::MEASURE_KIND_SELF_SUSPENSION)),
            "self_suspension");
  EXPECT_EQ(value_name(*v1::EventOption::Signer_descriptor()->FindValueByNumber(v1::EventOption::OWN_KEY)), "own_key");
}

TEST(Event, ExtractsCertificateNumber) {
  for (const v1::Event& event : test::sample_events()) {
    const std::string name(event_name(event));
    const bool about_one = name.starts_with("cert.") || name.starts_with("seizure.") || name.starts_with("receipt.") ||
                           name.starts_with("tech.") || name.starts_with("incident.");
    EXPECT_EQ(!event_certificate_number(event).empty(), about_one) << name;
  }
  EXPECT_EQ(event_certificate_number(test::sample_issue()), "BW-0002601");
  EXPECT_EQ(event_certificate_number(v1::Event()), "");
}

TEST(Event, HasExactlyOneEncoding) {
  for (const v1::Event& event : test::sample_events()) {
    const auto content = open_event(event);
    ASSERT_TRUE(content);
    EXPECT_EQ(make_event(*content->message).SerializeAsString(), event.SerializeAsString());
  }
  v1::MotionSupport support;
  support.set_id("MO-1");
  v1::Event event = make_event(support);
  EXPECT_TRUE(event.has_other());
  EXPECT_EQ(event_name(event), "motion.support");
  EXPECT_EQ(open_event(event)->message->SerializeAsString(), support.SerializeAsString());

  const auto refused = [](const v1::Event& corrupted) {
    const auto content = open_event(corrupted);
    return content ? std::string("opened")
                   : std::string(reason_name(content.error().reason)) + " " + content.error().field;
  };
  event.mutable_other()->mutable_value()->append("\x7a\x01x");  // field 15
  EXPECT_EQ(refused(event), "UNKNOWN_FIELD motion_support.15");
  event.mutable_other()->set_type_url("kimberlite.v1.MotionSupport");
  EXPECT_EQ(refused(event), "NOT_YET_IN_FORCE other");
  event.mutable_other()->set_type_url("type.googleapis.com/kimberlite.v1.MotionRecord");
  EXPECT_EQ(refused(event), "NOT_YET_IN_FORCE other") << "a record is not an event";
  event.mutable_other()->PackFrom(test::sample_issue().certificate_issue());
  EXPECT_EQ(refused(event), "NOT_YET_IN_FORCE other") << "an event with its own field must not be packed in `other`";
  for (const EventKind& kind : event_kinds()) {
    event.mutable_other()->PackFrom(*google::protobuf::MessageFactory::generated_factory()->GetPrototype(kind.type));
    const bool has_own_field = kind.since == 1 && kind.name != "rules.begin";
    EXPECT_EQ(refused(event), has_own_field ? "NOT_YET_IN_FORCE other" : "opened") << kind.name;
  }
  EXPECT_EQ(refused(v1::Event()), "MISSING_FIELD kind");
}

TEST(Event, RequiresRulesVersionOfItsNewestField) {
  v1::ReceiptSupplement supplement;
  supplement.set_number("BW-0000001");
  const auto needed = [](const Message& message) { return required_rules_version(*open_event(make_event(message))); };
  EXPECT_EQ(needed(supplement), 1U);
  supplement.set_id("S-1");
  EXPECT_EQ(needed(supplement), 2U);
  EXPECT_EQ(needed(v1::MotionSupport()), 2U);
}

// Sets the field to a value that is invalid for every form except SET.
void corrupt(Message& message, const FieldDescriptor& field) {
  const auto& reflection = *message.GetReflection();
  const std::string text = "no form: /";
  if (field.is_repeated() && field.message_type() == nullptr)
    reflection.AddString(&message, &field, text);
  else if (field.cpp_type() == FieldDescriptor::CPPTYPE_STRING)
    reflection.SetString(&message, &field, text);
  else if (field.cpp_type() == FieldDescriptor::CPPTYPE_INT64)
    reflection.SetInt64(&message, &field, -1);
}

std::string fault_of(const Message& message) {
  const auto forms = check_forms(message);
  return forms ? "" : forms.error().field;
}

// Clears and corrupts every field with a form in every sample event. New fields are covered automatically.
TEST(Forms, EveryDeclaredFormIsEnforced) {
  int checked = 0;
  for (const v1::Event& event : test::sample_events()) {
    const auto content = open_event(event);
    ASSERT_EQ(fault_of(*content->message), "") << content->kind->name;
    for (int index = 0; index < content->kind->type->field_count(); ++index) {
      const FieldDescriptor& field = *content->kind->type->field(index);
      const v1::FieldOption& option = field_option(field);
      if (option.form() == Form::ANY) continue;
      const std::unique_ptr<Message> message(content->message->New());
      message->CopyFrom(*content->message);
      message->GetReflection()->ClearField(message.get(), &field);
      EXPECT_EQ(fault_of(*message), option.optional() ? "" : field.name()) << field.full_name();
      if (option.form() == Form::SET) continue;
      corrupt(*message, field);
      EXPECT_TRUE(fault_of(*message).starts_with(field.name())) << field.full_name();
      ++checked;
    }
  }
  EXPECT_GT(checked, 50);
}

TEST(Schema, NonPublicRecordsHaveASalt) {
  for (const RecordKind& kind : record_kinds()) {
    const auto* salt = kind.type->FindFieldByName("salt");
    EXPECT_EQ(salt == nullptr, kind.option->open()) << kind.type->name();
    if (salt != nullptr)
      EXPECT_EQ(salt, kind.type->field(kind.type->field_count() - 1))
          << kind.type->name() << " must have the salt as its last field";
  }
}

}  // namespace
}  // namespace kimberlite
