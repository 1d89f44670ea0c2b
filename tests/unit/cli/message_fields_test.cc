// Tests that the printer on which signers rely shows every field, including fields that are added to the schema later.
#include "cli/terminal/message_fields.h"

#include <gmock/gmock.h>
#include <google/protobuf/descriptor.pb.h>
#include <google/protobuf/dynamic_message.h>
#include <gtest/gtest.h>

#include <memory>
#include <sstream>

#include "cli/terminal/record_table.h"
#include "kimberlite/v1/genesis.pb.h"
#include "kimberlite/v1/motions.pb.h"
#include "kimberlite/v1/options.pb.h"
#include "kimberlite/v1/reviews.pb.h"
#include "proto/messages/event.h"
#include "proto/text/record_json.h"

namespace kimberlite::cli {
namespace {

std::string printed_fields(const google::protobuf::Message& message) {
  std::ostringstream out;
  labelled_fields(all_fields(message)).print(out);
  return out.str();
}

TEST(MessageFields, AFieldAddedToTheSchemaIsPrintedAndCompared) {
  using google::protobuf::FieldDescriptorProto;
  google::protobuf::FileDescriptorProto file;
  file.set_name("next_genesis.proto");
  file.set_syntax("proto3");
  file.add_dependency(v1::Genesis::descriptor()->file()->name());
  v1::Genesis::descriptor()->CopyTo(file.add_message_type());
  FieldDescriptorProto& added = *file.mutable_message_type(0)->add_field();
  added.set_name("veto_years");
  added.set_number(1000);
  added.set_type(FieldDescriptorProto::TYPE_UINT32);
  added.set_label(FieldDescriptorProto::LABEL_REPEATED);
  google::protobuf::DescriptorPool pool(google::protobuf::DescriptorPool::generated_pool());
  const google::protobuf::FileDescriptor* built = pool.BuildFile(file);
  ASSERT_NE(built, nullptr);
  google::protobuf::DynamicMessageFactory factory;
  const google::protobuf::Message& empty = *factory.GetPrototype(built->message_type(0));
  const std::unique_ptr<google::protobuf::Message> genesis(empty.New());
  genesis->GetReflection()->AddUInt32(genesis.get(), built->message_type(0)->FindFieldByName("veto_years"), 2031);

  EXPECT_THAT(printed_fields(*genesis), testing::ContainsRegex("veto years +2031\n"));
  EXPECT_THAT(field_differences(all_fields(*genesis), all_fields(empty)),
              testing::ElementsAre(testing::FieldsAre("veto_years", "2031", "(none)")));

  // A release that lacks the field reports that it cannot show everything.
  v1::Genesis older;
  ASSERT_TRUE(older.ParseFromString(genesis->SerializeAsString()));
  EXPECT_THAT(printed_fields(older), testing::HasSubstr("cannot decode"));
}

TEST(MessageFields, EveryFieldOfEveryProposedEventIsListed) {
  for (const EventKind& kind : event_kinds()) {
    const std::unique_ptr<google::protobuf::Message> event(
        google::protobuf::MessageFactory::generated_factory()->GetPrototype(kind.type)->New());
    // The fields that plaintext networks lack, and those from rules version 6 on, are listed only if they are set.
    for (int index = 0; index < kind.type->field_count(); ++index) {
      const auto* field = kind.type->field(index);
      if (!field_option(*field).confidential_only() && field_option(*field).since() < 6) continue;
      if (field->is_repeated())
        event->GetReflection()->AddMessage(event.get(), field);
      else if (field->type() == google::protobuf::FieldDescriptor::TYPE_BOOL)
        event->GetReflection()->SetBool(event.get(), field, true);
      else if (field->type() == google::protobuf::FieldDescriptor::TYPE_INT64)
        event->GetReflection()->SetInt64(event.get(), field, 1);
      else if (field->message_type() != nullptr)
        event->GetReflection()->MutableMessage(event.get(), field);
      else
        event->GetReflection()->SetString(event.get(), field, std::string(32, 'a'));
    }
    v1::ProposalRecord proposal;
    proposal.set_event(make_event(*event).SerializeAsString());
    const boost::json::object fields = all_fields(proposal);
    EXPECT_EQ(fields.at("event").as_object().size(), static_cast<std::size_t>(kind.type->field_count()) + 1)
        << kind.name;
  }
}

TEST(MessageFields, AnEventOfALaterReleaseIsNotShownAsEmpty) {
  v1::Event event;
  event.mutable_other()->set_type_url("type.googleapis.com/kimberlite.v1.FromALaterRelease");
  v1::ProposalRecord proposal;
  proposal.set_event(event.SerializeAsString());
  EXPECT_THAT(printed_fields(proposal),
              testing::ContainsRegex("event: unreadable .*upgrade kimberlite before you sign"));
}

TEST(MessageFields, TextCannotForgeALine) {
  v1::Finding finding;
  finding.set_text("bad\ngrade    compliant\x1b[2K");
  EXPECT_EQ(printed_fields(finding),
            "section  (not set)\ngrade    (not set)\ntext     bad\\u000Agrade    compliant\\u001B[2K\n");
}

TEST(MessageFields, AnExplicitFalseDiffersFromAnUnsetField) {
  v1::Genesis genesis;
  genesis.mutable_parameters()->set_self_objection(false);
  EXPECT_THAT(field_differences(all_fields(genesis), all_fields(v1::Genesis())),
              testing::ElementsAre(testing::FieldsAre("parameters.self_objection", "false", "(not set)")));
}

TEST(MessageFields, ListEntriesAreComparedWithoutTheirOrder) {
  const auto with_prefixes = [](std::initializer_list<const char*> prefixes) {
    v1::Genesis genesis;
    for (const char* prefix : prefixes) genesis.add_prefixes()->set_prefix(prefix);
    return all_fields(genesis);
  };
  EXPECT_THAT(field_differences(with_prefixes({"BW", "AE", "AE"}), with_prefixes({"AE", "BW", "IN"})),
              testing::ElementsAre(testing::FieldsAre("prefixes[2]", "prefix=AE", "(none)"),
                                   testing::FieldsAre("prefixes", "(none)", "prefix=IN")));
}

TEST(MessageFields, ASelfDeclaredReviewShowsItsHistoryFlag) {
  v1::ReviewRecord review;
  review.set_history(true);
  std::ostringstream out;
  record_fields(record_to_json(review)).print(out);
  EXPECT_EQ(out.str(), "history  true\n");
}

}  // namespace
}  // namespace kimberlite::cli
