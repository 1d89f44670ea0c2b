// Tests that commands refuse a node whose release is too old. Fake nodes respond over real sockets, with the status and
// the errors of such a release. The browser tests cover the local console.
#include <gmock/gmock.h>
#include <grpcpp/grpcpp.h>
#include <gtest/gtest.h>

#include <atomic>
#include <future>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "cli/nodes/any_node.h"
#include "cli/nodes/http_get.h"
#include "cli/terminal/exit_code.h"
#include "kimberlite/v1/service.grpc.pb.h"
#include "proto/base/release.h"
#include "tests/world/must.h"

namespace kimberlite::cli {
namespace {

constexpr std::int64_t kOldNodeTimeoutMs = 60'000;
constexpr const char* kOldSoftware = "kimberlited 0.3.0";

/// A gRPC server that serves only its status and its genesis document, which is its name.
class NodeOfRelease : public v1::Node::Service {
 public:
  NodeOfRelease(std::string name, std::string software) : name_(std::move(name)), software_(std::move(software)) {
    grpc::ServerBuilder builder;
    builder.AddListeningPort("127.0.0.1:0", grpc::InsecureServerCredentials(), &port_);
    server_ = builder.RegisterService(this).BuildAndStart();
  }
  [[nodiscard]] NodeAddress address() const {
    return {.name = name_, .grpc = "127.0.0.1:" + std::to_string(port_), .http = ""};
  }
  [[nodiscard]] int status_requests() const { return status_requests_; }

  grpc::Status GetStatus(grpc::ServerContext* /*context*/, const v1::GetStatusRequest* /*request*/,
                         v1::GetStatusResponse* status) override {
    ++status_requests_;
    status->set_software(software_);
    status->set_progressing(true);
    return grpc::Status::OK;
  }
  grpc::Status GetGenesis(grpc::ServerContext* /*context*/, const v1::GetGenesisRequest* /*request*/,
                          v1::GetGenesisResponse* genesis) override {
    genesis->set_document(name_);
    return grpc::Status::OK;
  }

 private:
  std::string name_;
  std::string software_;
  std::atomic<int> status_requests_{0};
  int port_ = 0;
  std::unique_ptr<grpc::Server> server_;
};

ClientConfig config_of_nodes(const std::vector<NodeAddress>& nodes) {
  return {.default_node = nodes.front().name, .nodes = nodes, .submit = {}, .chain_id = {}};
}

TEST(OldNode, StatusFailsWithBothReleasesAndTheFix) {
  const NodeOfRelease old("AE", kOldSoftware);
  NodeClient client(old.address(), kOldNodeTimeoutMs);
  const auto later = std::make_shared<std::promise<Result<v1::GetStatusResponse>>>();
  client.status([later](Result<v1::GetStatusResponse> status) { later->set_value(std::move(status)); });
  for (const Error& error : {test::error_of(later->get_future().get()), test::error_of(client.status())}) {
    EXPECT_EQ(error.reason, Reason::RELEASE_TOO_OLD);
    EXPECT_EQ(error.field, old.address().grpc);
    EXPECT_THAT(error.message.text(), testing::HasSubstr("runs release 0.3.0"));
    EXPECT_THAT(error.message.text(), testing::HasSubstr("operator to upgrade it"));
    EXPECT_EQ(exit_code_of(error.reason), ExitCode::kUnreachable);
  }
}

TEST(OldNode, IsSkippedForANodeOfThePreviousRelease) {
  const NodeOfRelease old("AE", kOldSoftware);
  const NodeOfRelease previous("BW", "kimberlited " + std::string(oldest_supported_release()));
  const ClientConfig config = config_of_nodes({old.address(), previous.address()});
  EXPECT_EQ(call_any_node(config, kOldNodeTimeoutMs, [](NodeClient& node) { return node.genesis(); }), "BW");
}

TEST(OldNode, OnlyNodeIsAskedForItsReleaseOnlyAfterItRejectsARequest) {
  const NodeOfRelease old("AE", kOldSoftware);
  const ClientConfig config = config_of_nodes({old.address()});
  EXPECT_EQ(call_any_node(config, kOldNodeTimeoutMs, [](NodeClient& node) { return node.genesis(); }), "AE");
  EXPECT_EQ(old.status_requests(), 0);
  const auto epochs = call_any_node(config, kOldNodeTimeoutMs, [](NodeClient& node) { return node.epochs(); });
  EXPECT_EQ(test::error_of(epochs).reason, Reason::RELEASE_TOO_OLD);
}

TEST(OldNode, OnlyANodesStatusCanShowThatItIsTooOld) {
  EXPECT_EQ(test::error_of(check_release_in_status(R"({"software":"kimberlited 0.3.0"})", "node")).reason,
            Reason::RELEASE_TOO_OLD);
  for (const char* body : {"", "<h1>Bad gateway</h1>", "[]", R"({"reason":"OVERLOADED"})"})
    EXPECT_TRUE(check_release_in_status(body, "node")) << body;
}

}  // namespace
}  // namespace kimberlite::cli
