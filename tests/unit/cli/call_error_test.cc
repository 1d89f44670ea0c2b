// Tests how the client interprets failed gRPC calls from nodes, proxies and gRPC itself.
#include "cli/nodes/call_error.h"

#include <grpcpp/support/status.h>
#include <gtest/gtest.h>

#include "kimberlite/v1/service.pb.h"

namespace kimberlite::cli {
namespace {

constexpr const char* kNode = "127.0.0.1:7001";

v1::RefusalDetail wrong_network() {
  v1::RefusalDetail refusal;
  refusal.set_reason("WRONG_NETWORK");
  refusal.set_field("chain_id");
  refusal.set_message("another one");
  return refusal;
}

std::string packed(const v1::RefusalDetail& refusal) {
  v1::RpcStatus status;
  status.set_code(grpc::StatusCode::FAILED_PRECONDITION);
  status.set_message("WRONG_NETWORK chain_id: another one.");
  status.add_details()->PackFrom(refusal);
  return status.SerializeAsString();
}

TEST(CallError, DecodesTheDetails) {
  const Error error = error_of_call({grpc::StatusCode::FAILED_PRECONDITION, "text", packed(wrong_network())}, kNode);
  EXPECT_EQ(error.reason, Reason::WRONG_NETWORK);
  EXPECT_EQ(error.field, "chain_id");
  EXPECT_EQ(error.message.text(), "another one");
}

TEST(CallError, PrefersTheExplanationToTheWording) {
  v1::RefusalDetail refusal;
  refusal.set_message("it was shipped. Undo that (event correct.undo).");
  const Explanation recovered = explanation_of_refusal(refusal);
  EXPECT_EQ(recovered.text(), refusal.message());
  EXPECT_EQ(recovered.remedy().corrections(), std::vector<std::string>{"correct.undo"});

  v1::RefusalExplanation& parts = *refusal.mutable_explanation();
  parts.set_cause("it has left");
  EXPECT_FALSE(explanation_of_refusal(refusal).has_own_remedy());
  parts.set_remedy("Cancel it.");
  parts.add_corrections("correct.cancel");
  parts.set_field("late_cause");
  const Explanation sent = explanation_of_refusal(refusal);
  EXPECT_EQ(sent.text(), "it has left. Cancel it.");
  EXPECT_EQ(sent.remedy().corrections(), std::vector<std::string>{"correct.cancel"});
  EXPECT_EQ(sent.remedy().field(), "late_cause");
}

TEST(CallError, FallsBackToStatusCodeForUnknownReason) {
  v1::RefusalDetail newer = wrong_network();
  newer.set_reason("REASON_OF_ANOTHER_YEAR");
  for (const std::string& details : {std::string(), std::string("\xff\xff"), packed(newer)}) {
    const Error error = error_of_call({grpc::StatusCode::NOT_FOUND, "text", details}, kNode);
    EXPECT_EQ(error.reason, Reason::NOT_FOUND);
    EXPECT_EQ(error.field, kNode);
    EXPECT_EQ(error.message.text(), "text");
  }
}

TEST(CallError, ExplainsASilentConnection) {
  const grpc::Status status{grpc::StatusCode::UNAVAILABLE,
                            "failed to connect to all addresses; last error: UNKNOWN: ipv4:127.0.0.1:7001: connection "
                            "attempt timed out before receiving SETTINGS frame"};
  EXPECT_EQ(error_of_call(status, kNode).to_string().find("SETTINGS"), std::string::npos);
  EXPECT_EQ(error_of_call(status, kNode).reason, Reason::UNAVAILABLE);
}

TEST(CallError, TooLargeIsNotOverloaded) {
  const auto reason_of = [](const std::string& message) {
    return error_of_call({grpc::StatusCode::RESOURCE_EXHAUSTED, message}, kNode).reason;
  };
  EXPECT_EQ(reason_of("Received message larger than max (70000000 vs. 67108864)"), Reason::BAD_REQUEST);
  EXPECT_EQ(reason_of("grpc: trying to send message larger than max (5000000 vs. 4194304)"), Reason::BAD_REQUEST);
  EXPECT_EQ(reason_of("too many streams"), Reason::OVERLOADED);
}

}  // namespace
}  // namespace kimberlite::cli
