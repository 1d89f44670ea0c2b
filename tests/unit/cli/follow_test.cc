// Tests follow_log against fake gRPC nodes that end streams or deny access. The tests in tests/cluster cover real nodes
// that go offline.
#include "cli/nodes/follow.h"

#include <gmock/gmock.h>
#include <grpcpp/grpcpp.h>
#include <gtest/gtest.h>

#include <atomic>
#include <functional>
#include <memory>
#include <thread>
#include <vector>

#include "kimberlite/v1/service.grpc.pb.h"
#include "proto/base/reason.h"
#include "proto/base/release.h"

namespace kimberlite::cli {
namespace {

using ::testing::ElementsAre;

constexpr std::int64_t kStatusTimeoutMs = 60'000;

/// Returns an error status encoded as a node encodes it (node/api/grpc_status.cc).
grpc::Status refusal(grpc::StatusCode code, Reason reason, const std::string& message) {
  v1::RefusalDetail detail;
  detail.set_reason(std::string(reason_name(reason)));
  detail.set_field("pass");
  detail.set_message(message);
  v1::RpcStatus status;
  status.add_details()->PackFrom(detail);
  return {code, message, status.SerializeAsString()};
}
grpc::Status anonymous_client_refusal() {
  return refusal(grpc::StatusCode::PERMISSION_DENIED, Reason::NOT_A_PARTICIPANT, "read it with a participant's key");
}

class FakeNode {
 public:
  using Stream = grpc::ServerWriter<v1::WatchResponse>;
  /// Starts a gRPC server. `watch` handles each stream, and receives the stream's number, counted from 0, and its first
  /// leaf index.
  explicit FakeNode(std::function<grpc::Status(int, std::uint64_t, Stream&)> watch) : ledger_(std::move(watch)) {
    grpc::ServerBuilder builder;
    builder.AddListeningPort("127.0.0.1:0", grpc::InsecureServerCredentials(), &port_);
    builder.RegisterService(&ledger_).RegisterService(&node_);
    server_ = builder.BuildAndStart();
  }
  [[nodiscard]] NodeAddress address() const { return {"node", "127.0.0.1:" + std::to_string(port_), ""}; }

 private:
  struct Ledger : v1::Ledger::Service {
    explicit Ledger(std::function<grpc::Status(int, std::uint64_t, Stream&)> watch) : watch_(std::move(watch)) {}
    grpc::Status Watch(grpc::ServerContext*, const v1::WatchRequest* request, Stream* stream) override {
      return watch_(streams_++, request->from_index(), *stream);
    }
    std::function<grpc::Status(int, std::uint64_t, Stream&)> watch_;
    std::atomic<int> streams_{0};
  };
  struct Node : v1::Node::Service {
    grpc::Status GetStatus(grpc::ServerContext*, const v1::GetStatusRequest*, v1::GetStatusResponse* status) override {
      status->set_log_size(5);
      status->set_software(node_software());
      return grpc::Status::OK;
    }
  };

  Ledger ledger_;
  Node node_;
  int port_ = 0;
  std::unique_ptr<grpc::Server> server_;
};

void send_leaf(FakeNode::Stream& stream, std::uint64_t index) {
  v1::WatchResponse leaf;
  leaf.set_index(index);
  stream.Write(leaf);
}

/// Runs follow_log until it fails, and records the leaves, the interruptions and the final error.
struct FollowResult {
  explicit FollowResult(const std::vector<NodeAddress>& nodes) {
    const ClientConfig config{.default_node = nodes.front().name, .nodes = nodes, .submit = {}, .chain_id = {}};
    const auto each = [this](const v1::WatchResponse& response) {
      leaves.push_back(response.index());
      return true;
    };
    const auto interrupted = [this](const Error&, std::uint64_t) { ++interruptions; };
    end = follow_log(config, kStatusTimeoutMs, std::nullopt, {each, interrupted});
  }
  std::vector<std::uint64_t> leaves;
  int interruptions = 0;
  Result<void> end;
};

// An access token expires after a few minutes. That must not be reported to the user as an outage.
TEST(FollowLog, ReconnectsSilentlyWhenAccessTokenExpires) {
  const FakeNode node([](int stream, std::uint64_t from, FakeNode::Stream& out) {
    if (stream != 1) send_leaf(out, from);  // The second stream is idle.
    if (stream == 2) return refusal(grpc::StatusCode::UNAUTHENTICATED, Reason::PASS_REFUSED, "the key was revoked");
    std::this_thread::sleep_for(kFollowRetryDelay);
    return refusal(grpc::StatusCode::UNAVAILABLE, Reason::UNAVAILABLE, "the pass has ended");
  });
  const FollowResult followed({node.address()});
  EXPECT_THAT(followed.leaves, ElementsAre(5, 6));
  EXPECT_EQ(followed.interruptions, 0);
  ASSERT_FALSE(followed.end);
  EXPECT_EQ(followed.end.error().reason, Reason::PASS_REFUSED);
  EXPECT_EQ(followed.end.error().message.text(), "the key was revoked");
}

// A client without an authorized key must not retry forever.
TEST(FollowLog, FailsIfEveryNodeDeniesAccess) {
  const FakeNode one([](int, std::uint64_t, FakeNode::Stream&) { return anonymous_client_refusal(); });
  const FakeNode other([](int, std::uint64_t, FakeNode::Stream&) { return anonymous_client_refusal(); });
  const FollowResult followed({one.address(), other.address()});
  EXPECT_EQ(followed.interruptions, 0);
  ASSERT_FALSE(followed.end);
  EXPECT_EQ(followed.end.error().reason, Reason::NOT_A_PARTICIPANT);
}

TEST(FollowLog, RetriesWhileOfflineNodeMightGrantAccess) {
  const FakeNode one([](int, std::uint64_t, FakeNode::Stream&) { return anonymous_client_refusal(); });
  const FakeNode other([](int stream, std::uint64_t from, FakeNode::Stream& out) {
    if (stream == 0) return refusal(grpc::StatusCode::UNAVAILABLE, Reason::UNAVAILABLE, "it starts");
    send_leaf(out, from);
    return refusal(grpc::StatusCode::UNAUTHENTICATED, Reason::PASS_REFUSED, "that is enough");
  });
  const FollowResult followed({one.address(), other.address()});
  EXPECT_THAT(followed.leaves, ElementsAre(5));
  EXPECT_EQ(followed.interruptions, 1);
}

}  // namespace
}  // namespace kimberlite::cli
