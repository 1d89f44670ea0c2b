// Tests that error details are a standard google.rpc.Status. The test reads the fields by number, without our copy of
// that schema. The client side is tested in tests/unit/cli/call_error_test.cc.
#include "node/api/grpc_status.h"

#include <google/protobuf/any.pb.h>
#include <google/protobuf/empty.pb.h>
#include <grpcpp/server_context.h>
#include <gtest/gtest.h>

#include "kimberlite/v1/service.pb.h"

namespace kimberlite::api {
namespace {

TEST(GrpcStatus, DetailsAreAGoogleRpcStatus) {
  grpc::CallbackServerContext context;
  const Error error{Reason::OVERLOADED, "pool", "as many wait as the node allows"};
  const grpc::Status status = to_status(error, context);
  EXPECT_EQ(status.error_code(), grpc::StatusCode::RESOURCE_EXHAUSTED);

  google::protobuf::Empty message;  // keeps every field as unknown
  ASSERT_TRUE(message.ParseFromString(status.error_details()));
  const auto& fields = message.GetReflection()->GetUnknownFields(message);
  ASSERT_EQ(fields.field_count(), 3);
  ASSERT_EQ(fields.field(0).number(), 1);
  ASSERT_EQ(fields.field(0).type(), google::protobuf::UnknownField::TYPE_VARINT);
  EXPECT_EQ(fields.field(0).varint(), grpc::StatusCode::RESOURCE_EXHAUSTED)
      << "clients treat a mismatched code as an error";
  ASSERT_EQ(fields.field(1).number(), 2);
  EXPECT_EQ(fields.field(1).length_delimited(), status.error_message());
  ASSERT_EQ(fields.field(2).number(), 3);
  google::protobuf::Any detail;
  ASSERT_TRUE(detail.ParseFromString(fields.field(2).length_delimited()));
  EXPECT_EQ(detail.type_url(), "type.googleapis.com/kimberlite.v1.RefusalDetail");
  v1::RefusalDetail refusal;
  ASSERT_TRUE(refusal.ParseFromString(detail.value()));
  EXPECT_EQ(refusal.reason(), "OVERLOADED");
  EXPECT_EQ(refusal.field(), error.field);
  EXPECT_EQ(refusal.message(), error.message.text());
}

TEST(GrpcStatus, ADetailHasThePartsOfItsMessage) {
  const v1::RefusalDetail detail = to_refusal_detail(
      {Reason::WRONG_STATE, "number", "it is shipped", Remedy("Undo that.", {"correct.undo"}, "cause")});
  EXPECT_EQ(detail.message(), "it is shipped. Undo that.");
  EXPECT_EQ(detail.explanation().cause(), "it is shipped");
  EXPECT_EQ(detail.explanation().remedy(), "Undo that.");
  ASSERT_EQ(detail.explanation().corrections_size(), 1);
  EXPECT_EQ(detail.explanation().corrections(0), "correct.undo");
  EXPECT_EQ(detail.explanation().field(), "cause");
  EXPECT_FALSE(to_refusal_detail({Reason::WRONG_STATE, "", "it is shipped"}).explanation().has_remedy());
}

TEST(GrpcStatus, ALongMessageStillFitsIntoTheMetadata) {
  grpc::CallbackServerContext context;
  const grpc::Status status = to_status({Reason::BAD_REQUEST, "key", std::string(2'200, 'x')}, context);
  EXPECT_LT(status.error_message().size() + status.error_details().size(), 8'192U);
}

}  // namespace
}  // namespace kimberlite::api
