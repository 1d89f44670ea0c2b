// Tests of the queue of client calls while the core thread is busy: its bounds, its ordering, and shutdown. The tests
// read the results after the node has stopped. gRPC is not covered.
#include <gtest/gtest.h>

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <future>
#include <optional>
#include <thread>
#include <vector>

#include "node/runtime/daemon/node.h"
#include "proto/messages/envelope.h"
#include "tests/unit/runtime/test_network.h"

namespace kimberlite::runtime {
namespace {

/// Blocks a node's core thread inside a status callback until this object is destroyed.
class CoreHold {
 public:
  explicit CoreHold(Node& node) {
    node.status([released = release_.get_future().share()](const Result<NodeStatus>&) { released.wait(); });
  }
  CoreHold(const CoreHold&) = delete;
  CoreHold& operator=(const CoreHold&) = delete;
  ~CoreHold() { release_.set_value(); }

 private:
  std::promise<void> release_;
};

SubmitCallback keep_in(std::vector<SubmitResult>& results) {
  return [&results](const SubmitResult& result) { results.push_back(result); };
}

SteadyTime in_a_minute() {
  return std::chrono::steady_clock::now() + std::chrono::minutes(1);
}

/// Returns valid envelopes that issue certificates 1 to `count`.
std::vector<EnvelopePtr> envelopes(TestNetwork& network, std::uint64_t count) {
  std::vector<EnvelopePtr> out;
  for (std::uint64_t number = 1; number <= count; ++number) {
    auto envelope = open_envelope(network.issue("BW", "EC", number), network.genesis().chain_id);
    EXPECT_TRUE(envelope) << envelope.error().to_string();
    out.push_back(*std::move(envelope));
  }
  return out;
}

TEST(ClientCalls, FullQueueRejectsImmediately) {
  std::vector<SubmitResult> taken;
  std::vector<SubmitResult> refused;
  TestNetwork network(kFour);
  Node& node = network.start("BW");
  const auto late = envelopes(network, 1);
  {
    const CoreHold hold(node);
    for (std::size_t call = 0; call < kQueuedCallsMax; ++call) node.find(Digest{}, keep_in(taken));
    node.find(Digest{}, keep_in(refused));
    node.submit(late.front(), in_a_minute(), keep_in(refused));
    ASSERT_EQ(refused.size(), 2U);
  }
  network.stop("BW");
  EXPECT_EQ(taken.size(), kQueuedCallsMax);
  for (const auto& result : taken) EXPECT_EQ(result.outcome, Outcome::kUnknown);
  for (const auto& result : refused) {
    EXPECT_EQ(result.outcome, Outcome::kRefused);
    EXPECT_EQ(result.refusal.reason, Reason::OVERLOADED);
  }
}

TEST(ClientCalls, StatusRequestsHaveASeparateQueue) {
  std::size_t answered = 0;
  std::optional<Error> refusal;
  std::vector<SubmitResult> found;
  TestNetwork network(kFour);
  Node& node = network.start("BW");
  {
    const CoreHold hold(node);  // occupies one slot of the status queue
    for (std::size_t call = 1; call < kQueuedCallsMax; ++call)
      node.status([&answered](const Result<NodeStatus>& status) { answered += status ? 1 : 0; });
    node.status([&refusal](const Result<NodeStatus>& status) {
      if (!status) refusal = status.error();
    });
    ASSERT_TRUE(refusal);
    node.find(Digest{}, keep_in(found));
  }
  network.stop("BW");
  EXPECT_EQ(answered, kQueuedCallsMax - 1);
  EXPECT_EQ(refusal->reason, Reason::OVERLOADED);
  ASSERT_EQ(found.size(), 1U);
  EXPECT_EQ(found.front().outcome, Outcome::kUnknown);
}

// drain() bypasses the call queue, as votes do, so it overtakes all but the first queued call.
TEST(ClientCalls, OnlyOneCallIsPostedToTheCoreAtATime) {
  constexpr std::size_t kCalls = 8;
  std::vector<SubmitResult> results;
  TestNetwork network(kFour);
  Node& node = network.start("BW");
  const auto all = envelopes(network, kCalls);
  {
    const CoreHold hold(node);
    for (const auto& envelope : all) node.submit(envelope, in_a_minute(), keep_in(results));
    node.drain();
  }
  network.stop("BW");
  ASSERT_EQ(results.size(), kCalls);
  EXPECT_EQ(results.front().outcome, Outcome::kPending) << results.front().refusal.message.text();
  for (std::size_t call = 1; call < kCalls; ++call) {
    EXPECT_EQ(results[call].outcome, Outcome::kRefused) << call;
    EXPECT_EQ(results[call].refusal.reason, Reason::UNAVAILABLE) << call;
  }
}

TEST(ClientCalls, LookupDoesNotOvertakeSubmission) {
  std::vector<SubmitResult> results;
  std::promise<SubmitResult> found;
  TestNetwork network(kFour);
  Node& node = network.start("BW");
  const auto all = envelopes(network, 4);
  {
    const CoreHold hold(node);
    for (const auto& envelope : all) node.submit(envelope, in_a_minute(), keep_in(results));
    node.find(all.back()->id(), [&found](const SubmitResult& result) { found.set_value(result); });
  }
  EXPECT_EQ(found.get_future().get().outcome, Outcome::kPending);
}

TEST(ClientCalls, AllQueuedCallsCompleteBeforeShutdown) {
  std::vector<SubmitResult> results;
  TestNetwork network(kFour);
  Node& node = network.start("BW");
  // Delay the core, so that most calls are still queued when the node stops.
  node.status([](const Result<NodeStatus>&) { std::this_thread::sleep_for(std::chrono::milliseconds(200)); });
  for (std::size_t call = 0; call < kQueuedCallsMax; ++call) node.find(Digest{}, keep_in(results));
  network.stop("BW");
  EXPECT_EQ(results.size(), kQueuedCallsMax);
}

}  // namespace
}  // namespace kimberlite::runtime
