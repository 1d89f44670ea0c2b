// Tests of SnapshotSync with honest, unresponsive, lagging and Byzantine peers, and of resuming after a crash.
// snapshot_start_test.cc covers a whole node that joins and votes, and tests/cluster covers killing the daemon.
#include "node/runtime/sync/snapshot_sync.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <boost/asio/post.hpp>
#include <boost/asio/thread_pool.hpp>
#include <filesystem>
#include <utility>

#include "node/ledger/genesis_state.h"
#include "node/runtime/daemon/node.h"
#include "node/runtime/peers/codec.h"
#include "node/runtime/peers/range_response.h"
#include "node/runtime/sync/state_snapshots.h"
#include "storage/state_snapshot.h"
#include "tests/unit/runtime/fast_forward_time.h"
#include "tests/unit/runtime/stopped_network.h"
#include "tests/unit/runtime/test_network.h"
#include "tests/world/must.h"

namespace kimberlite::runtime {
namespace {

constexpr std::uint64_t kEvery = 4;

/// Each test joins from scratch. All tests share one source network, because creating it takes longer than joining it.
class SnapshotSyncTest : public ::testing::Test {
 protected:
  static void SetUpTestSuite() { network_ = std::make_unique<StoppedNetwork>(); }
  static void TearDownTestSuite() { network_.reset(); }
  SnapshotSyncTest() : workers_(1), store_(&network_->store()), offered_(snapshots_in("offered")) { reset(); }

  std::unique_ptr<StateSnapshots> snapshots_in(const std::string& folder) {
    return std::make_unique<StateSnapshots>(network_->folder() / folder, kEvery, *store_, workers_.get_executor());
  }
  // Simulates a process restart: recreates the sync, and keeps the files on disk.
  void begin() {
    sync_.reset();
    import_.reset();
    import_ = *storage::StoreImport::open(
        {network_->folder() / "made", network_->genesis().chain_id, ledger::genesis_state(network_->genesis())});
    sync_ = std::make_unique<SnapshotSync>(
        network_->genesis(), *import_, core_,
        SnapshotSync::Parts{
            .send = [this](std::size_t peer, const v1::PeerMessage& message) { respond(peer, message); },
            .punish = [this](std::size_t peer, const Error& why) { punished_.emplace(peer, why.reason); },
            .connected_peers = [this] { return connected_; },
            .validators = [this](const ValidatorSet& validators) { validators_ = validators; },
            .done =
                [this](const Result<void>& result) {
                  result_ = result;
                  core_.stop();
                }});
  }
  // Deletes everything downloaded, clears the penalties, and recreates the sync.
  void reset() {
    std::filesystem::remove_all(network_->folder() / "made");
    std::filesystem::remove_all(network_->folder() / "made.import");
    begin();
    punished_.clear();
  }
  // Builds an honest peer's response, passes it through `tamper_`, and delivers it asynchronously after `delay_`.
  void respond(std::size_t peer, const v1::PeerMessage& request) {
    ++requests_by_kind_[request.kind_case()];
    std::string bytes;
    StateSnapshots& offered = peer == 0 && offered_by_first_ ? *offered_by_first_ : *offered_;
    if (request.has_snapshot_request()) bytes = offered.offer();
    if (request.has_epoch_links_request())
      bytes = offered.epoch_links(Epoch{request.epoch_links_request().first_epoch()});
    if (request.has_state_chunk_request())
      bytes = offered.chunk(Height{request.state_chunk_request().height()}, request.state_chunk_request().chunk());
    if (request.has_log_range_request()) {
      const auto& range = request.log_range_request();
      bytes = build_range_response(*store_->snapshot(),
                                   {LogIndex{range.first_index()}, LogSize{range.target_size()}, range.count()});
    }
    auto message = std::make_shared<v1::PeerMessage>();
    ASSERT_TRUE(message->ParseFromString(bytes));
    if (tamper_ && !tamper_(peer, *message)) return;
    const auto delay = delay_ ? delay_(*message) : NodeClock::duration{};
    const auto timer = std::make_shared<Timer>(core_, NodeClock::now() + delay);
    timer->async_wait([this, peer, message, timer](const auto&) { sync_->receive(peer, *message); });
  }
  // Starts the sync and runs it until the condition holds or the test times out.
  void run_until(const std::function<bool()>& condition) {
    constexpr std::int64_t kStepMs = 50;
    core_.restart();
    boost::asio::post(core_, [this] { sync_->start(); });
    for (std::int64_t ms = 0; ms < kTestTimeoutMs && !condition(); ms += kStepMs)
      core_.run_for(std::chrono::milliseconds(kStepMs));
  }
  // Starts the sync. Returns true if it creates the store within `ms`.
  bool run(std::int64_t ms = kTestTimeoutMs) {
    result_.reset();
    core_.restart();
    boost::asio::post(core_, [this] { sync_->start(); });
    core_.run_for(std::chrono::milliseconds(ms));
    return result_ && *result_;
  }
  Result<std::unique_ptr<storage::Store>> open_made() {
    sync_.reset();
    import_.reset();
    return storage::Store::open(
        {network_->folder() / "made", network_->genesis().chain_id, ledger::genesis_state(network_->genesis())});
  }
  void expect_older_store() {
    const auto made = test::must(open_made());
    const auto older = storage::StateSnapshot::newest(network_->folder() / "older");
    EXPECT_LT(older->header().height, store_->snapshot()->tip().height);
    EXPECT_EQ((*made)->snapshot()->tip().block, block_digest(older->manifest().record_leaf));
  }
  void expect_same_store() {
    const auto made = test::must(open_made());
    const auto here = store_->snapshot();
    const auto there = (*made)->snapshot();
    EXPECT_EQ(there->tip().block, here->tip().block);
    EXPECT_EQ(there->state_root(), here->state_root());
    EXPECT_EQ(there->tip().log_root, here->tip().log_root);
    EXPECT_EQ(there->epoch_link(Epoch{1}), here->epoch_link(Epoch{1}));
    EXPECT_EQ((*made)->finalization(), store_->finalization());
  }

  static inline std::unique_ptr<StoppedNetwork> network_;
  boost::asio::thread_pool workers_;
  const storage::Store* store_;
  std::unique_ptr<StateSnapshots> offered_;
  std::unique_ptr<StateSnapshots> offered_by_first_;  // peer 0's snapshot, if it differs from the others'
  std::unique_ptr<storage::StoreImport> import_;
  boost::asio::io_context core_;
  std::unique_ptr<SnapshotSync> sync_;
  std::vector<std::size_t> connected_ = {0, 1, 2};
  std::function<bool(std::size_t peer, v1::PeerMessage&)> tamper_;    // returns false to drop the response
  std::function<NodeClock::duration(const v1::PeerMessage&)> delay_;  // returns the response's latency
  std::map<std::size_t, Reason> punished_;
  std::map<int, int> requests_by_kind_;
  std::optional<ValidatorSet> validators_;
  std::optional<Result<void>> result_;
};

TEST_F(SnapshotSyncTest, CreatesTheSameStoreAsItsPeers) {
  ASSERT_TRUE(run());
  EXPECT_TRUE(punished_.empty());
  ASSERT_TRUE(validators_);
  EXPECT_EQ(validators_->digest(), validators_of_link(*store_->snapshot()->epoch_link(Epoch{1})).digest());
  EXPECT_GT(requests_by_kind_[v1::PeerMessage::kStateChunkRequest], 1) << "there are several chunks";
  expect_same_store();
}

TEST_F(SnapshotSyncTest, DetectsEachCorruptionAndPenalizesItsSender) {
  using Falsify = std::function<bool(v1::PeerMessage&)>;  // returns false if it left the message unchanged
  const std::vector<std::pair<const char*, Falsify>> corruptions = {
      {"a chunk with an item altered",
       [](v1::PeerMessage& message) {
         if (!message.has_state_chunk() || message.state_chunk().items().empty()) return false;
         message.mutable_state_chunk()->mutable_items(0)->mutable_value()->append("!");
         return true;
       }},
      {"a chunk with an item left out",
       [](v1::PeerMessage& message) {
         if (!message.has_state_chunk() || message.state_chunk().items().empty()) return false;
         message.mutable_state_chunk()->mutable_items()->RemoveLast();
         return true;
       }},
      {"a leaf altered",
       [](v1::PeerMessage& message) {
         if (!message.has_log_range()) return false;
         message.mutable_log_range()->mutable_leaves(0)->append("!");
         return true;
       }},
      {"an unfinalized record above the real one",
       [](v1::PeerMessage& message) {
         if (!message.has_snapshot_offer()) return false;
         auto header = decode_block_leaf(message.snapshot_offer().record_leaf());
         header->height.value += 100;
         auto& offer = *message.mutable_snapshot_offer();
         offer.set_record_leaf(encode_block_leaf(*header));
         offer.mutable_finalization()->set_block(std::string(block_digest(offer.record_leaf()).view()));
         return true;
       }},
      {"a finalization with too few signatures",
       [](v1::PeerMessage& message) {
         if (!message.has_snapshot_offer()) return false;
         auto& finalization = *message.mutable_snapshot_offer()->mutable_finalization();
         auto header = decode_block_leaf(message.snapshot_offer().record_leaf());
         header->height.value += 100;  // a higher offer is chosen first
         message.mutable_snapshot_offer()->set_record_leaf(encode_block_leaf(*header));
         finalization.set_block(std::string(block_digest(message.snapshot_offer().record_leaf()).view()));
         finalization.mutable_validators()->RemoveLast();
         finalization.mutable_signatures()->RemoveLast();
         return true;
       }},
      {"bytes that are not a record",
       [](v1::PeerMessage& message) {
         if (!message.has_snapshot_offer()) return false;
         message.mutable_snapshot_offer()->set_record_leaf("no record");
         return true;
       }},
  };
  for (const auto& [name, corruption] : corruptions) {
    SCOPED_TRACE(name);
    reset();
    std::optional<std::size_t> byzantine_peer;  // the first peer whose message was corrupted
    tamper_ = [&corruption, &byzantine_peer](std::size_t peer, v1::PeerMessage& message) {
      if (byzantine_peer.value_or(peer) == peer && corruption(message)) byzantine_peer = peer;
      return true;
    };
    ASSERT_TRUE(run());
    ASSERT_TRUE(byzantine_peer);
    EXPECT_TRUE(punished_.contains(*byzantine_peer));
    EXPECT_EQ(punished_.size(), 1U);
    expect_same_store();
  }
}

// One peer offers the right block with a corrupt manifest. The peers that offer the same block correctly must not be
// penalized.
TEST_F(SnapshotSyncTest, CorruptManifestIsNotBlamedOnOtherPeers) {
  const std::vector<std::pair<const char*, std::function<void(v1::SnapshotOffer&)>>> corruptions = {
      {"an invalid signature",
       [](v1::SnapshotOffer& offer) { offer.mutable_finalization()->mutable_signatures(0)->back() ^= 1; }},
      {"another page above the chunks", [](v1::SnapshotOffer& offer) { offer.mutable_top(0)->back() ^= 1; }},
  };
  for (const auto& [name, corruption] : corruptions) {
    SCOPED_TRACE(name);
    reset();
    tamper_ = [&corruption](std::size_t peer, v1::PeerMessage& message) {
      if (peer == 0 && message.has_snapshot_offer()) corruption(*message.mutable_snapshot_offer());
      return true;
    };
    ASSERT_TRUE(run());
    EXPECT_EQ(punished_.size(), 1U);
    EXPECT_TRUE(punished_.contains(0));
    expect_same_store();
  }
}

// A store imported at a block that closes an epoch would lack that epoch's link, and no node could start on it.
TEST_F(SnapshotSyncTest, RejectsASnapshotAtAnEpochBoundary) {
  const auto closing = test::must(storage::StateSnapshot::newest(network_->folder() / "closing"));
  ASSERT_FALSE(closing->header().next_validators.is_zero());
  offered_by_first_ = snapshots_in("closing");
  offered_ = snapshots_in("older");  // lower, so that peer 0's offer would win
  ASSERT_TRUE(run());
  EXPECT_EQ(punished_, (std::map<std::size_t, Reason>{{0, Reason::PROOF_INVALID}}));
  expect_older_store();
}

// On a slow link, responses queue up and each arrives after its timeout.
TEST_F(SnapshotSyncTest, AcceptsLateResponses) {
  constexpr std::int64_t kOneAnswerMs = 3'000;
  FastForwardTime time;
  NodeClock::time_point link_free_at = NodeClock::now();
  delay_ = [&](const v1::PeerMessage& message) -> NodeClock::duration {
    if (!message.has_state_chunk() && !message.has_log_range()) return {};
    link_free_at = std::max(link_free_at, NodeClock::now()) + std::chrono::milliseconds(kOneAnswerMs);
    return link_free_at - NodeClock::now();
  };
  ASSERT_TRUE(run());
  EXPECT_TRUE(punished_.empty());
  const auto offered = storage::StateSnapshot::newest(network_->folder() / "offered");
  const int chunks = 1 << (4 * offered->manifest().depth);
  EXPECT_LE(requests_by_kind_[v1::PeerMessage::kStateChunkRequest], 2 * chunks) << "few chunks are requested twice";
  expect_same_store();
}

// Each chunk is sent only once, by the first peer that is asked for it, and arrives after the timeout.
TEST_F(SnapshotSyncTest, AcceptsAChunkAfterItsTimeout) {
  FastForwardTime time;
  std::set<std::uint32_t> given;
  tamper_ = [&given](std::size_t, v1::PeerMessage& message) {
    return !message.has_state_chunk() || given.insert(message.state_chunk().chunk()).second;
  };
  delay_ = [](const v1::PeerMessage& message) -> NodeClock::duration {
    return std::chrono::milliseconds(message.has_state_chunk() ? kResponseTimeoutMinMs + 1'000 : 0);
  };
  ASSERT_TRUE(run(20'000));
  EXPECT_TRUE(punished_.empty());
  expect_same_store();
}

// Four peers make a valid offer and then ignore all requests.
TEST_F(SnapshotSyncTest, UnresponsivePeersDoNotStallTheDownload) {
  constexpr std::size_t kSilent = 4;
  connected_ = {0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12};
  FastForwardTime time;
  tamper_ = [](std::size_t peer, v1::PeerMessage& message) {
    return peer >= kSilent || (!message.has_epoch_links() && !message.has_state_chunk() && !message.has_log_range());
  };
  const auto begun = NodeClock::now();
  ASSERT_TRUE(run());
  EXPECT_LT(NodeClock::now() - begun, std::chrono::seconds(120));
  EXPECT_TRUE(punished_.empty());
  expect_same_store();
}

TEST_F(SnapshotSyncTest, DoesNotWaitForADisconnectedPeer) {
  connected_ = {0, 1, 2};
  FastForwardTime time;
  tamper_ = [this](std::size_t peer, v1::PeerMessage& message) {
    if (peer != 0 || !message.has_state_chunk()) return true;
    connected_ = {1, 2};
    return false;
  };
  const auto begun = NodeClock::now();
  ASSERT_TRUE(run());
  EXPECT_LT(NodeClock::now() - begun, std::chrono::milliseconds(kOfferWaitMs + kResponseTimeoutMinMs));
  expect_same_store();
}

// For a moment, no peer is connected.
TEST_F(SnapshotSyncTest, ResumesEpochLinksPromptlyAfterAReconnect) {
  FastForwardTime time;
  Timer back(core_);
  bool dropped = false;
  tamper_ = [&](std::size_t, v1::PeerMessage& message) {
    if (!message.has_epoch_links() || std::exchange(dropped, true)) return true;
    connected_.clear();
    back.expires_after(std::chrono::milliseconds(600));
    back.async_wait([this](const auto&) { connected_ = {0, 1, 2}; });
    return false;
  };
  const auto begun = NodeClock::now();
  ASSERT_TRUE(run());
  EXPECT_TRUE(dropped);
  EXPECT_LT(NodeClock::now() - begun, std::chrono::seconds(10));
  expect_same_store();
}

// Peer 0 sends a short page of links and claims that there are many more.
TEST_F(SnapshotSyncTest, SwitchesPeersAfterAShortPageOfLinks) {
  std::map<std::size_t, int> given;
  tamper_ = [&given](std::size_t peer, v1::PeerMessage& message) {
    if (!message.has_epoch_links()) return true;
    ++given[peer];
    if (peer == 0) message.mutable_epoch_links()->set_epochs_ended(1'000);
    return true;
  };
  FastForwardTime time;
  ASSERT_TRUE(run());
  EXPECT_EQ(given.at(0), 1);
  expect_same_store();
}

// Links are requested from one peer at a time, starting with peer 0, so its forged link is always seen.
TEST_F(SnapshotSyncTest, DetectsForgedLinksAndSwitchesPeers) {
  bool tampered = false;
  tamper_ = [&tampered](std::size_t peer, v1::PeerMessage& message) {
    if (peer != 0 || !message.has_epoch_links()) return true;
    tampered = true;
    message.mutable_epoch_links()->mutable_links(0)->mutable_validators(0)->set_participant("ZZ");
    return true;
  };
  ASSERT_TRUE(run());
  EXPECT_TRUE(tampered);
  EXPECT_EQ(punished_.size(), 1U);
  EXPECT_EQ(punished_.at(0), Reason::PROOF_INVALID);
  expect_same_store();
}

// Without immediate verification, a peer could exhaust memory or send links forever.
TEST_F(SnapshotSyncTest, StopsAtTheFirstForgedLink) {
  tamper_ = [](std::size_t peer, v1::PeerMessage& message) {
    if (peer != 0 || !message.has_epoch_links()) return true;
    v1::EpochLink link;
    link.set_record_leaf(std::string(1'000'000, 'r'));
    *message.mutable_epoch_links()->add_links() = link;
    message.mutable_epoch_links()->set_epochs_ended(1'000'000);
    return true;
  };
  ASSERT_TRUE(run());
  EXPECT_EQ(punished_.size(), 1U);
  EXPECT_TRUE(punished_.contains(0));
  EXPECT_EQ(requests_by_kind_[v1::PeerMessage::kEpochLinksRequest], 2)
      << "one request goes to the Byzantine peer and one to another peer";
  expect_same_store();
}

// Peer 0 offers a snapshot that no other peer has, and sends chunks just often enough to avoid the progress timeout.
TEST_F(SnapshotSyncTest, AbandonsAPeerThatTricklesChunks) {
  constexpr std::int64_t kTrickleMs = 8'000;
  constexpr std::size_t kSmallerChunk = 16;
  network_->take(*store_, "trickled", kSmallerChunk);
  offered_by_first_ = snapshots_in("trickled");
  FastForwardTime time;
  auto last = NodeClock::now();
  tamper_ = [&](std::size_t peer, v1::PeerMessage& message) {
    if (peer != 0 || !message.has_state_chunk()) return true;
    if (NodeClock::now() - last < std::chrono::milliseconds(kTrickleMs)) return false;
    last = NodeClock::now();
    return true;
  };
  const auto begun = NodeClock::now();
  ASSERT_TRUE(run());
  const auto took = NodeClock::now() - begun;
  EXPECT_GE(took, std::chrono::milliseconds(kSoleOfferTimeoutMs));
  EXPECT_LT(took, std::chrono::milliseconds(kSoleOfferTimeoutMs + 60'000));
  EXPECT_TRUE(punished_.empty());
  expect_same_store();
}

// Peer 0 offers a snapshot that no other peer has, and responds to each further request with a different offer.
TEST_F(SnapshotSyncTest, AbandonsAPeerThatKeepsChangingItsOffer) {
  FastForwardTime time;
  std::uint64_t ahead = 0;
  tamper_ = [&](std::size_t peer, v1::PeerMessage& message) {
    if (peer != 0 || (!message.has_snapshot_offer() && !message.has_epoch_links())) return true;
    if (!message.ParseFromString(offered_->offer())) return false;
    auto header = decode_block_leaf(message.snapshot_offer().record_leaf());
    header->height.value += ++ahead;
    message.mutable_snapshot_offer()->set_record_leaf(encode_block_leaf(*header));
    return true;
  };
  ASSERT_TRUE(run());
  EXPECT_GT(ahead, 1U) << "the peer changed its offer";
  EXPECT_TRUE(punished_.empty());
  expect_same_store();
}

// Otherwise one Byzantine peer could keep a node from joining a network that has no snapshot yet.
TEST_F(SnapshotSyncTest, ExpectsNoSnapshotFromAPeerThatNeverDelivers) {
  FastForwardTime time;
  const auto begun = NodeClock::now();
  auto last_expected = begun;
  // The sync keeps requesting offers from the silent peers, so this runs every few simulated seconds.
  tamper_ = [&](std::size_t peer, v1::PeerMessage& message) {
    if (sync_->can_expect_snapshot()) last_expected = NodeClock::now();
    if (NodeClock::now() - begun > std::chrono::minutes(10)) core_.stop();
    return peer == 0 && message.has_snapshot_offer();
  };
  EXPECT_FALSE(run());
  EXPECT_GT(last_expected - begun, std::chrono::minutes(2));
  EXPECT_LT(last_expected - begun, std::chrono::minutes(4));
}

// Honest peers can replace their snapshot while a node is joining.
TEST_F(SnapshotSyncTest, FollowsPeersToANewerSnapshot) {
  FastForwardTime time;
  auto newer = std::exchange(offered_, snapshots_in("older"));
  tamper_ = [&](std::size_t, v1::PeerMessage& message) {
    if (newer && message.has_state_chunk()) offered_ = std::move(newer);
    return true;
  };
  ASSERT_TRUE(run());
  EXPECT_TRUE(punished_.empty());
  expect_same_store();
}

// Two peers offer the same block of a nonexistent epoch, which avoids the sole-offer timeout. They send valid links but
// claim that more follow, so the same links are verified repeatedly.
TEST_F(SnapshotSyncTest, RepeatedLinksDoNotCountAsProgress) {
  FastForwardTime time;
  tamper_ = [](std::size_t peer, v1::PeerMessage& message) {
    if (peer == 2) return true;
    if (message.has_epoch_links()) message.mutable_epoch_links()->set_epochs_ended(1'000);
    if (!message.has_snapshot_offer()) return true;
    auto header = decode_block_leaf(message.snapshot_offer().record_leaf());
    header->height.value += 100;
    header->epoch.value += 100;
    message.mutable_snapshot_offer()->set_record_leaf(encode_block_leaf(*header));
    return true;
  };
  ASSERT_TRUE(run());
  EXPECT_TRUE(punished_.empty());
  expect_same_store();
}

// One peer offers a newer snapshot than the others and sends no chunks. A log downloaded for that snapshot would be too
// long for the others' offer.
TEST_F(SnapshotSyncTest, FetchesTheLogOnlyAfterAllChunks) {
  FastForwardTime time;
  offered_by_first_ = std::exchange(offered_, snapshots_in("older"));
  tamper_ = [this](std::size_t peer, v1::PeerMessage& message) {
    if (message.has_log_range()) EXPECT_TRUE(import_->missing().empty());
    return peer != 0 || !message.has_state_chunk();
  };
  ASSERT_TRUE(run());
  EXPECT_TRUE(punished_.empty());
  expect_older_store();
}

// A complete set of chunks must not be dropped for another peer's snapshot just because the log is slow to arrive.
TEST_F(SnapshotSyncTest, KeepsCompleteChunksWhileWaitingForTheLog) {
  constexpr std::int64_t kWithoutLogMs = 3 * kSnapshotStuckMs;
  FastForwardTime time;
  offered_by_first_ = std::exchange(offered_, snapshots_in("older"));
  std::map<std::uint32_t, int> given;
  std::optional<NodeClock::time_point> log_asked_at;
  tamper_ = [&](std::size_t peer, v1::PeerMessage& message) {
    if (message.has_log_range()) {
      if (!log_asked_at) log_asked_at = NodeClock::now();
      return NodeClock::now() - *log_asked_at >= std::chrono::milliseconds(kWithoutLogMs);
    }
    if (!message.has_state_chunk()) return true;
    if (peer != 0) ++given[message.state_chunk().chunk()];
    return peer != 0;
  };
  ASSERT_TRUE(run());
  EXPECT_FALSE(given.empty());
  for (const auto& [chunk, times] : given) EXPECT_EQ(times, 1) << "chunk " << chunk;
  expect_older_store();
}

// The imported log can be longer than every offer, for example after a crash while importing a newer snapshot.
TEST_F(SnapshotSyncTest, RefetchesALogThatIsLongerThanAllOffers) {
  offered_ = snapshots_in("older");
  const auto newest = storage::StateSnapshot::newest(network_->folder() / "offered");
  ASSERT_TRUE(import_->begin(newest->manifest()));
  ASSERT_TRUE(import_->append(*store_->snapshot()->leaves(LogIndex{}, 1'000, 1U << 30U)));
  begin();
  ASSERT_TRUE(run());
  EXPECT_TRUE(punished_.empty());
  expect_older_store();
}

TEST_F(SnapshotSyncTest, SkipsUnresponsivePeers) {
  tamper_ = [](std::size_t peer, v1::PeerMessage& message) {
    return peer != 0 || message.has_snapshot_offer();  // peer 0 makes an offer and then stops responding
  };
  ASSERT_TRUE(run());
  EXPECT_TRUE(punished_.empty());
  expect_same_store();
}

TEST_F(SnapshotSyncTest, ResumesAfterACrashWithoutRefetching) {
  std::size_t chunks = 0;
  tamper_ = [&chunks](std::size_t, v1::PeerMessage& message) { return !message.has_state_chunk() || ++chunks <= 10; };
  run_until([&] { return chunks > 10; });
  ASSERT_FALSE(result_);
  const auto missing = import_->missing().size();
  ASSERT_GT(missing, 0U);
  requests_by_kind_.clear();
  tamper_ = [](std::size_t, v1::PeerMessage& message) { return !message.has_log_range(); };
  begin();
  run_until([&] { return import_->missing().empty(); });
  ASSERT_FALSE(result_);
  ASSERT_TRUE(import_->missing().empty());
  EXPECT_EQ(static_cast<std::size_t>(requests_by_kind_[v1::PeerMessage::kStateChunkRequest]), missing);
  requests_by_kind_.clear();
  tamper_ = nullptr;
  begin();
  ASSERT_TRUE(run());
  EXPECT_EQ(requests_by_kind_[v1::PeerMessage::kStateChunkRequest], 0);
  expect_same_store();
}

TEST_F(SnapshotSyncTest, WithoutAnOfferItWaits) {
  tamper_ = [](std::size_t, v1::PeerMessage& message) { return !message.has_snapshot_offer(); };
  EXPECT_FALSE(run(1'500));
  EXPECT_FALSE(result_);
  tamper_ = nullptr;
  EXPECT_TRUE(run());
}

}  // namespace
}  // namespace kimberlite::runtime
