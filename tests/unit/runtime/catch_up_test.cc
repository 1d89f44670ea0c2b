// Tests of events that can interleave with a catch-up. core_test.cc covers the choice of peers, and node_test.cc covers
// a complete catch-up.
#include "node/runtime/sync/catch_up.h"

#include <gtest/gtest.h>

#include <boost/asio/executor_work_guard.hpp>
#include <boost/asio/post.hpp>
#include <boost/asio/steady_timer.hpp>
#include <boost/asio/thread_pool.hpp>
#include <functional>
#include <memory>
#include <utility>
#include <vector>

#include "kimberlite/v1/peer.pb.h"
#include "node/ledger/genesis_state.h"
#include "node/runtime/peers/range_response.h"
#include "node/runtime/platform/clock.h"
#include "proto/base/assert.h"
#include "proto/log/block.h"
#include "tests/unit/runtime/test_network.h"

namespace kimberlite::runtime {
namespace {

void commit(storage::Store& store, const std::vector<ExecutedPtr>& blocks) {
  std::vector<storage::FinalBlock> final_blocks;
  for (const auto& block : blocks) {
    auto& final_block = final_blocks.emplace_back(storage::FinalBlock{
        .record_leaf = block->record_leaf, .header = block->header, .state = block->state, .epoch_link = {}});
    for (const auto& envelope : block->envelopes) {
      final_block.envelope_leaves.push_back(encode_accepted_leaf(envelope->signed_bytes()));
      final_block.envelope_ids.push_back(envelope->id());
    }
  }
  KIMBERLITE_ASSERT(store.commit(final_blocks, "finalization"), "the store commits the blocks");
}

/// Builds and commits the store's next block, which issues the certificate with this number.
ExecutedPtr commit_next(TestNetwork& network, storage::Store& store, std::uint64_t number) {
  Execution builder(network.genesis().chain_id, network.genesis().validators.digest(), store.snapshot());
  const auto envelope = open_envelope(network.issue("BW", "EC", number), network.genesis().chain_id);
  KIMBERLITE_ASSERT(envelope, "an issued envelope is valid");
  const TimeMs time{std::max(wall_now_ms().value, store.snapshot()->tip().block_time_ms.value + 1)};
  const auto block = builder.build(builder.newest(), {View{number}, time, "BW"}, {*envelope}, false,
                                   [](const EnvelopePtr&, const ledger::Refusal&) {});
  commit(store, {block});
  return block;
}

BlockFrame frame_of(const ExecutedPtr& block) {
  return {block->digest, block->record_leaf, {}};
}

// A node at genesis that catches up from a single peer whose store has two blocks.
struct LaggingNode {
  std::unique_ptr<storage::Store> open(const char* name) {
    return *storage::Store::open(
        {network.folder() / name, network.genesis().chain_id, ledger::genesis_state(network.genesis())});
  }

  LaggingNode() {
    parts.connected_peers = [] { return std::vector<std::size_t>{0}; };
    parts.request_block = [this](const consensus::QuorumCertificate&, std::size_t) { respond_with_target(); };
    parts.request_range = [this](std::size_t, LogIndex from, std::uint64_t count, LogSize size) {
      before_range();
      v1::PeerMessage message;
      ASSERT_TRUE(message.ParseFromString(build_range_response(*source->snapshot(), {from, size, count})));
      boost::asio::post(core, [this, range = *open_range(message.log_range())] { running->on_range(0, range); });
    };
  }

  void respond_with_target() {
    boost::asio::post(core, [this] { running->on_block(target); });
  }

  /// Runs the catch-up until a callback stops the event loop.
  void run() {
    CatchUp catch_up(network.genesis().chain_id, execution, core, workers.get_executor(), 1, std::move(parts));
    running = &catch_up;
    catch_up.start({.kind = consensus::VoteKind::kFinalize, .block = target.digest});
    core.run_for(std::chrono::milliseconds(kTestTimeoutMs));
    workers.join();
  }

  TestNetwork network{kFour};
  std::unique_ptr<storage::Store> source = open("source");
  ExecutedPtr first = commit_next(network, *source, 1);
  BlockFrame target = frame_of(commit_next(network, *source, 2));
  std::unique_ptr<storage::Store> store = open("store");
  Execution execution{network.genesis().chain_id, network.genesis().validators.digest(), store->snapshot()};
  boost::asio::io_context core;
  boost::asio::executor_work_guard<boost::asio::io_context::executor_type> guard{core.get_executor()};
  boost::asio::thread_pool workers{1};
  std::function<void()> before_range = [] {};
  CatchUp::Parts parts;
  CatchUp* running = nullptr;
};

// Consensus can finalize single blocks during a catch-up, so the fetched range may start below the stored tip.
TEST(CatchUp, SkipsBlocksFinalizedDuringTheCatchUp) {
  LaggingNode behind;
  behind.before_range = [&] {
    // Finalize the first block locally before the leaves arrive.
    commit(*behind.store, {*behind.execution.execute(behind.first->record_leaf, behind.first->envelopes)});
    behind.execution.advance(behind.store->snapshot());
  };
  std::vector<ExecutedPtr> committed;
  behind.parts.commit = [&](std::vector<ExecutedPtr> blocks, const std::optional<consensus::QuorumCertificate>&,
                            const std::function<void()>& done) {
    committed = std::move(blocks);
    boost::asio::post(behind.core, done);
  };
  behind.parts.caught_up = [&](const consensus::BlockRef&, const consensus::QuorumCertificate&) { behind.core.stop(); };
  behind.run();
  ASSERT_EQ(committed.size(), 1U);
  EXPECT_EQ(committed.front()->digest, behind.target.digest);
}

// A peer that timed out may still deliver the target block. The duplicate must not make the catch-up report success
// before the block is durable.
TEST(CatchUp, IgnoresDuplicateTargetBlockWhileCommitting) {
  LaggingNode behind;
  boost::asio::steady_timer disk(behind.core);
  bool handed_on = false;
  bool stored = false;
  std::vector<bool> stored_when_notified;
  behind.parts.commit = [&](const std::vector<ExecutedPtr>& blocks, const std::optional<consensus::QuorumCertificate>&,
                            const std::function<void()>& done) {
    // Like CommitPipeline, skip blocks that are already queued.
    if (std::exchange(handed_on, true)) {
      boost::asio::post(behind.core, done);
      return;
    }
    behind.respond_with_target();
    disk.expires_after(std::chrono::milliseconds(500));
    disk.async_wait([&, blocks, done](const boost::system::error_code&) {
      ASSERT_TRUE(Execution::complete(*blocks.back(), blocks.back()->state->map_update()));
      commit(*behind.store, blocks);
      behind.execution.advance(behind.store->snapshot());
      stored = true;
      done();
      behind.core.stop();
    });
  };
  behind.parts.caught_up = [&](const consensus::BlockRef&, const consensus::QuorumCertificate&) {
    stored_when_notified.push_back(stored);
  };
  behind.run();
  EXPECT_EQ(stored_when_notified, std::vector{true});
}

// A new epoch can request a catch-up while the old epoch's is still running. Each request must get its own result.
TEST(CatchUp, QueuesARequestMadeDuringACatchUp) {
  LaggingNode behind;
  behind.before_range = [&] {
    behind.running->start({.kind = consensus::VoteKind::kFinalize, .epoch = Epoch{2}, .block = behind.target.digest});
  };
  behind.parts.commit = [&](const std::vector<ExecutedPtr>& blocks, const std::optional<consensus::QuorumCertificate>&,
                            const std::function<void()>& done) {
    ASSERT_TRUE(Execution::complete(*blocks.back(), blocks.back()->state->map_update()));
    commit(*behind.store, blocks);
    behind.execution.advance(behind.store->snapshot());
    boost::asio::post(behind.core, done);
  };
  std::vector<Epoch> answered;
  behind.parts.caught_up = [&](const consensus::BlockRef&, const consensus::QuorumCertificate& finalization) {
    answered.push_back(finalization.epoch);
    if (answered.size() == 2) behind.core.stop();
  };
  behind.run();
  EXPECT_EQ(answered, (std::vector{Epoch{}, Epoch{2}}));
}

}  // namespace
}  // namespace kimberlite::runtime
