// Tests the submit window in virtual time, and the submitter against fake gRPC nodes that are slow, busy, censoring or
// silent. The tests in tests/cluster cover real nodes that go offline or are cut off.
#include "cli/nodes/submitter.h"

#include <grpcpp/grpcpp.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <atomic>
#include <chrono>
#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <set>
#include <sstream>
#include <string>
#include <thread>
#include <utility>

#include "cli/nodes/failover.h"
#include "cli/nodes/submit_window.h"
#include "kimberlite/v1/service.grpc.pb.h"
#include "proto/base/release.h"

namespace kimberlite::cli {
namespace {

using namespace std::chrono_literals;

/// Sends envelopes through a window over a link that takes `each` for one envelope, and `distance` to finalize it.
struct WindowOnLink {
  WindowOnLink(int envelopes, std::chrono::microseconds each, std::chrono::microseconds distance) {
    std::deque<std::pair<SubmitWindow::Time, SubmitWindow::Time>> outstanding;  // when sent, and when final
    SubmitWindow::Time now;
    SubmitWindow::Time link_free;
    while (envelopes > 0 || !outstanding.empty()) {
      for (; envelopes > 0 && outstanding.size() < window.size(); --envelopes) {
        link_free = std::max(link_free, now) + each;
        outstanding.emplace_back(now, link_free + distance);
        window.on_sent(outstanding.size());
      }
      const auto [sent, finalized] = outstanding.front();
      outstanding.pop_front();
      now = finalized;
      window.on_final(sent, now);
      longest_wait = std::max(longest_wait, now - sent);
    }
    total = now.time_since_epoch();
  }

  SubmitWindow window;
  SubmitWindow::Time::duration longest_wait{};
  SubmitWindow::Time::duration total{};
};

TEST(SubmitWindow, ReachesItsMaximumOnAFastLinkAtAnyDistance) {
  for (const auto distance : {10ms, 1'000ms, 6'000ms})
    EXPECT_EQ(WindowOnLink(1'000, 400us, distance).window.size(), kInFlightMax) << distance.count();
}

TEST(SubmitWindow, KeepsAThinLinkBusyWithAShortQueue) {
  const WindowOnLink thin(1'500, 100ms, 500ms);
  EXPECT_LT(thin.total, 152s) << "the link needs 150 s";
  EXPECT_LT(thin.longest_wait, 6s);
}

TEST(SubmitWindow, ShrinksOnAVeryThinLink) {
  EXPECT_EQ(WindowOnLink(200, 1s, 500ms).window.size(), kSubmitWindowMin);
}

TEST(SubmitWindow, DoesNotGrowWhileItIsNotUsed) {
  SubmitWindow window;
  for (int sent = 0; sent < 1'000; ++sent) {
    window.on_sent(1);
    window.on_final({}, {});
  }
  EXPECT_EQ(window.size(), kSubmitWindowStart);
}

TEST(SubmitWindow, HalvesOnceForEnvelopesThatWereSentTogether) {
  const SubmitWindow::Time start;
  SubmitWindow window;
  window.on_sent(kSubmitWindowStart);
  for (int refused = 0; refused < 10; ++refused) window.on_congestion(start, start + 1s);
  window.on_final(start, start + 1s);
  EXPECT_EQ(window.size(), kSubmitWindowStart / 2);
  window.on_timeout(start + 2s);
  window.on_congestion(start + 2s, start + 3s);
  EXPECT_EQ(window.size(), kSubmitWindowMin);
}

enum class Reply { kFinal, kPending, kBusy, kSilence };

/// A node whose ledger always advances. `reply` decides the response to each submission, which it counts from 0.
class ScriptedNode {
 public:
  ScriptedNode(std::string name, std::function<Reply(int)> reply) : name_(std::move(name)) {
    ledger_.reply = std::move(reply);
    grpc::ServerBuilder builder;
    builder.AddListeningPort("127.0.0.1:0", grpc::InsecureServerCredentials(), &port_);
    server_ = builder.RegisterService(&ledger_).RegisterService(&node_).BuildAndStart();
  }
  [[nodiscard]] NodeAddress address() const { return {name_, "127.0.0.1:" + std::to_string(port_), ""}; }
  /// Returns how many different envelopes the node received before it reported the first one as final.
  std::size_t received_before_final() {
    const std::lock_guard lock(ledger_.mutex);
    return ledger_.before_final.size();
  }
  void report_not_ready() { node_.is_ready = false; }

 private:
  struct Ledger : v1::Ledger::Service {
    grpc::Status Submit(grpc::ServerContext* context, const v1::SubmitRequest* request,
                        v1::SubmitResponse* response) override {
      std::unique_lock lock(mutex);
      const Reply chosen = reply(submissions++);
      has_finalized = has_finalized || chosen == Reply::kFinal;
      if (!has_finalized) before_final.insert(request->envelope().payload());
      lock.unlock();
      while (chosen == Reply::kSilence && !context->IsCancelled()) std::this_thread::sleep_for(20ms);
      if (chosen == Reply::kBusy) return {grpc::StatusCode::RESOURCE_EXHAUSTED, "the pool is full"};
      response->set_outcome(chosen == Reply::kFinal ? v1::OUTCOME_FINAL : v1::OUTCOME_PENDING);
      return grpc::Status::OK;
    }
    std::mutex mutex;
    std::function<Reply(int)> reply;
    int submissions = 0;
    bool has_finalized = false;
    std::set<std::string> before_final;
  };
  struct Node : v1::Node::Service {
    grpc::Status GetStatus(grpc::ServerContext*, const v1::GetStatusRequest*, v1::GetStatusResponse* status) override {
      status->set_software(node_software());
      status->set_progressing(is_ready);
      status->set_final_height(++height);
      return grpc::Status::OK;
    }
    std::atomic<bool> is_ready{true};
    std::atomic<std::uint64_t> height{0};
  };

  std::string name_;
  Ledger ledger_;
  Node node_;
  int port_ = 0;
  std::unique_ptr<grpc::Server> server_;
};

class PatientSubmitter : public testing::Test {
 protected:
  using CountsByNode = std::map<std::string, int>;
  static constexpr std::int64_t kNeverMs = 600'000;
  static constexpr std::int64_t kShortMs = 300;

  void TearDown() override { failover_list().reset(nullptr); }

  /// Submits envelopes through `own`, with the node IN as the alternative. Returns which nodes finalized them.
  CountsByNode submit(const ScriptedNode& own, int envelopes, std::int64_t timeout_ms,
                      std::int64_t deadline_ms = kNeverMs) {
    const ClientConfig config{"BW", {own.address(), other_.address()}, {}, {}};
    Submitter submitter(config, timeout_ms, deadline_ms, notices_);
    for (int number = 0; number < envelopes; ++number) {
      v1::SignedEnvelope envelope;
      envelope.set_payload(std::to_string(number));
      submitter.send({envelope.SerializeAsString(), sha256(envelope.payload())}, "BW");
    }
    CountsByNode counts;
    while (envelopes > 0) {
      for (const SubmitResult& result : submitter.wait_for_results()) {
        ++counts[result.verdict && !result.verdict->refusal ? result.verdict->node : "failed"];
        --envelopes;
      }
    }
    return counts;
  }

  ScriptedNode other_{"IN", [](int) { return Reply::kFinal; }};
  std::ostringstream notices_;
};

TEST_F(PatientSubmitter, SendsFewAndStaysWithANodeThatIsSlowOrBusy) {
  for (const Reply delay : {Reply::kPending, Reply::kBusy}) {
    ScriptedNode own("BW", [delay](int submission) { return submission < 45 ? delay : Reply::kFinal; });
    EXPECT_EQ(submit(own, 200, kNeverMs), (CountsByNode{{"BW", 200}}));
    EXPECT_LE(own.received_before_final(), kSubmitWindowStart);
  }
}

TEST_F(PatientSubmitter, OutlivesItsDeadlineWhileEnvelopesBecomeFinal) {
  using Clock = std::chrono::steady_clock;
  constexpr std::chrono::milliseconds kDeadline = 3s;
  // At most 40 envelopes become final before the node speeds up, which is after the deadline of the others.
  Clock::time_point speeds_up;
  Clock::time_point next_final;
  const ScriptedNode own("BW", [&](int submission) {
    const auto now = Clock::now();
    if (submission == 0) speeds_up = now + kDeadline + 1s;
    if (now < std::min(next_final, speeds_up)) return Reply::kPending;
    next_final = now + 100ms;
    return Reply::kFinal;
  });
  EXPECT_EQ(submit(own, 60, kNeverMs, kDeadline.count()), (CountsByNode{{"BW", 60}}));
}

TEST_F(PatientSubmitter, LeavesANodeThatFollowsTheLedgerButWithholdsEnvelopes) {
  for (const Reply always : {Reply::kPending, Reply::kBusy, Reply::kSilence})
    EXPECT_EQ(submit(ScriptedNode("BW", [always](int) { return always; }), 3, kShortMs), (CountsByNode{{"IN", 3}}));
}

TEST_F(PatientSubmitter, LeavesANodeThatIsCutOffWhileTheEnvelopeWaits) {
  ScriptedNode own("BW", [&own](int) {
    own.report_not_ready();
    return Reply::kPending;
  });
  EXPECT_EQ(submit(own, 1, kNeverMs), (CountsByNode{{"IN", 1}}));
}

TEST_F(PatientSubmitter, SaysThatTheNodeIsBusy) {
  // The pauses between these submissions add up to more than three seconds, and a check follows within one more.
  const ScriptedNode own("BW", [](int submission) { return submission < 10 ? Reply::kBusy : Reply::kFinal; });
  EXPECT_EQ(submit(own, 1, kNeverMs), (CountsByNode{{"BW", 1}}));
  EXPECT_TRUE(notices_.str().contains("The event is not final yet.")) << notices_.str();
  EXPECT_TRUE(notices_.str().contains("The node BW is busy (the pool is full).")) << notices_.str();
}

}  // namespace
}  // namespace kimberlite::cli
