// Tests how the command `status` asks several nodes. Fake nodes respond over real sockets.
#include <grpcpp/grpcpp.h>
#include <gtest/gtest.h>

#include <boost/json.hpp>
#include <chrono>
#include <fstream>
#include <future>
#include <memory>
#include <sstream>
#include <string>

#include "cli/run.h"
#include "kimberlite/v1/service.grpc.pb.h"
#include "proto/base/release.h"
#include "tests/unit/cli/test_log.h"

namespace kimberlite::cli {
namespace {

/// A gRPC server that reports its status only once the node `next`, if there is one, has been asked too.
class WaitingNode : public v1::Node::Service {
 public:
  explicit WaitingNode(const WaitingNode* next) : next_(next) {
    grpc::ServerBuilder builder;
    builder.AddListeningPort("127.0.0.1:0", grpc::InsecureServerCredentials(), &port_);
    server_ = builder.RegisterService(this).BuildAndStart();
  }
  [[nodiscard]] std::string settings() const { return "grpc = \"127.0.0.1:" + std::to_string(port_) + "\"\n"; }

  grpc::Status GetStatus(grpc::ServerContext* /*context*/, const v1::GetStatusRequest* /*request*/,
                         v1::GetStatusResponse* status) override {
    asked_.set_value();
    if (next_ != nullptr && next_->was_asked_.wait_for(std::chrono::minutes(1)) != std::future_status::ready)
      return {grpc::StatusCode::UNAVAILABLE, "the next node was not asked"};
    status->set_software("kimberlited " + std::string(oldest_supported_release()));
    status->set_progressing(true);
    return grpc::Status::OK;
  }

 private:
  const WaitingNode* next_;
  std::promise<void> asked_;
  std::future<void> was_asked_ = asked_.get_future();
  int port_ = 0;
  std::unique_ptr<grpc::Server> server_;
};

TEST(StatusCommand, AsksTheNodesConcurrentlyAndKeepsTheirOrder) {
  WaitingNode second(nullptr);
  WaitingNode first(&second);
  const TemporaryFolder folder;
  std::ofstream(folder.path() / "client.toml") << "default_node = \"AE\"\n[nodes.AE]\n"
                                               << first.settings() << "[nodes.BW]\n"
                                               << second.settings();
  std::ostringstream out;
  std::ostringstream err;
  ASSERT_EQ(run({"--home", folder.path().string(), "--timeout", "120", "--json", "status"}, out, err), ExitCode::kOk)
      << out.str() << err.str();
  const auto nodes = boost::json::parse(out.str());
  EXPECT_EQ(nodes.at(0).at("node").as_string(), "AE");
  EXPECT_EQ(nodes.at(1).at("node").as_string(), "BW");
}

}  // namespace
}  // namespace kimberlite::cli
