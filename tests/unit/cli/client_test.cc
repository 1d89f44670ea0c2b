// Tests which requests the client makes, and how long it waits. The tests with a real node are in tests/cluster.
#include "cli/nodes/client.h"

#include <gmock/gmock.h>
#include <grpcpp/grpcpp.h>
#include <gtest/gtest.h>

#include <atomic>
#include <chrono>
#include <memory>
#include <string>
#include <thread>
#include <tuple>

#include "cli/nodes/connection.h"
#include "cli/nodes/record_pages.h"
#include "kimberlite/v1/service.grpc.pb.h"
#include "proto/messages/envelope.h"
#include "proto/messages/request_limit.h"
#include "tests/world/must.h"

namespace kimberlite::cli {
namespace {

using ::testing::HasSubstr;

TEST(Client, RejectsOversizedRequestsWithoutSending) {
  constexpr std::int64_t kTimeoutMs = 1'000;
  NodeClient nobody({.name = "nobody", .grpc = "127.0.0.1:1", .http = ""}, kTimeoutMs);
  const Error submitted = test::error_of(nobody.submit(std::string(kEnvelopeBytesMax + 1, 'x'), kTimeoutMs));
  EXPECT_EQ(submitted.reason, Reason::ENVELOPE_TOO_LARGE);
  EXPECT_THAT(submitted.message.text(), HasSubstr("60001 bytes, but at most 60000"));
  const Error state = test::error_of(nobody.state(std::string(kRequestBytesMax, 'x')));
  EXPECT_EQ(state.reason, Reason::BAD_REQUEST);
  EXPECT_THAT(state.message.text(), HasSubstr("at most 131072"));
}

constexpr std::int64_t kPatientMs = 60'000;

/// A gRPC server that counts requests. It never responds to GetEnvelope.
class CountingLedger : public v1::Ledger::Service {
 public:
  CountingLedger() {
    grpc::ServerBuilder builder;
    builder.AddListeningPort("127.0.0.1:0", grpc::InsecureServerCredentials(), &port_);
    server_ = builder.RegisterService(this).BuildAndStart();
  }
  [[nodiscard]] NodeAddress address() const {
    return {.name = "BW", .grpc = "127.0.0.1:" + std::to_string(port_), .http = ""};
  }
  [[nodiscard]] ClientConfig config() const {
    return {.default_node = "BW", .nodes = {address()}, .submit = {}, .chain_id = {}};
  }

  grpc::Status GetState(grpc::ServerContext* /*context*/, const v1::GetStateRequest* /*request*/,
                        v1::GetStateResponse* /*response*/) override {
    ++reads;
    return grpc::Status::OK;
  }
  grpc::Status ListState(grpc::ServerContext* /*context*/, const v1::ListStateRequest* request,
                         v1::ListStateResponse* /*response*/) override {
    page_size = request->page_size();
    return grpc::Status::OK;
  }
  grpc::Status GetEnvelope(grpc::ServerContext* context, const v1::GetEnvelopeRequest* /*request*/,
                           v1::GetEnvelopeResponse* /*response*/) override {
    while (!context->IsCancelled()) std::this_thread::sleep_for(std::chrono::milliseconds(1));
    return grpc::Status::CANCELLED;
  }

  std::atomic<int> reads{0};
  std::atomic<std::uint32_t> page_size{0};

 private:
  int port_ = 0;
  std::unique_ptr<grpc::Server> server_;
};

TEST(Client, ACommandSharesAConnectionUntilItFails) {
  const CountingLedger ledger;
  EXPECT_NE(NodeConnection::to(ledger.address()), NodeConnection::to(ledger.address()));
  const NodeConnection::Sharing sharing;
  const auto first = NodeConnection::to(ledger.address());
  std::ignore = test::must(NodeClient(ledger.address(), kPatientMs).state("network"));
  EXPECT_EQ(NodeConnection::to(ledger.address()), first);
  constexpr std::int64_t kShortMs = 50;
  const Error silence = test::error_of(NodeClient(ledger.address(), kShortMs).envelope(Digest()));
  EXPECT_EQ(silence.reason, Reason::UNAVAILABLE);
  EXPECT_THAT(silence.message.text(), HasSubstr("--timeout"));
  EXPECT_NE(NodeConnection::to(ledger.address()), first);
}

TEST(Client, PrefetchedRecordsNeedNoRequestUntilAnEnvelopeIsSubmitted) {
  const CountingLedger ledger;
  const NodeConnection::Sharing sharing;
  test::must(NodeClient(ledger.address(), kPatientMs).prefetch({"network", "participant/BW"}));
  NodeClient later(ledger.address(), kPatientMs);
  std::ignore = test::must(later.state("network"));
  EXPECT_EQ(ledger.reads, 2);
  EXPECT_FALSE(later.submit("", kPatientMs));
  std::ignore = test::must(later.state("network"));
  EXPECT_EQ(ledger.reads, 3);
}

TEST(Client, AShortListRequestsAShortPage) {
  const CountingLedger ledger;
  const auto visit = [](const std::string& /*key*/, const std::string& /*value*/) { return true; };
  test::must(for_each_record(ledger.config(), kPatientMs, "certificate/", visit, {}, 2));
  EXPECT_EQ(ledger.page_size, 2U);
}

}  // namespace
}  // namespace kimberlite::cli
