// Tests the replication of documents between many nodes, with real files, a simulated clock and an in-memory network.
// tests/cluster/documents/ tests it with real daemons.
#include <gtest/gtest.h>

#include <deque>
#include <filesystem>
#include <functional>
#include <map>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "node/runtime/documents/replicator.h"
#include "proto/messages/strict.h"
#include "tests/world/ledger.h"
#include "tests/world/temporary_folder.h"

namespace kimberlite::runtime::documents {
namespace {

/// Presents a test world's state as a store's snapshot. Replication reads nothing but the state and the tip.
class WorldSnapshot final : public storage::Snapshot {
 public:
  WorldSnapshot(const test::World& world, Height height) : state_(world.state()) {
    tip_.height = height;
    tip_.block_time_ms = world.now();
  }
  std::optional<std::string> get(std::string_view key) const override { return state_.get(key); }
  const storage::Tip& tip() const override { return tip_; }
  std::vector<storage::StateItem> list(std::string_view prefix, std::string_view after,
                                       std::size_t limit) const override {
    std::vector<storage::StateItem> items;
    for (const auto& [key, value] : state_.records())
      if (key.starts_with(prefix) && key > after && items.size() < limit) items.push_back({key, value});
    return items;
  }
  storage::MapPagePtr page(const storage::MapPageId&) const override { std::abort(); }
  Digest state_root() const override { std::abort(); }
  std::optional<std::set<std::string>> changed_since(Height, std::string_view, std::size_t) const override {
    std::abort();
  }
  std::optional<storage::EnvelopeLocation> find_envelope(const Digest&) const override { std::abort(); }
  Result<std::vector<std::string>> leaves(LogIndex, std::size_t, std::size_t) const override { std::abort(); }
  Result<Digest> log_node(unsigned, std::uint64_t) const override { std::abort(); }
  Result<std::string> tile(unsigned, std::uint64_t, unsigned) const override { std::abort(); }
  Result<std::string> entry_bundle(std::uint64_t, unsigned) const override { std::abort(); }
  std::optional<std::string> record_leaf(Height) const override { std::abort(); }
  std::optional<Height> height_of(const Digest&) const override { std::abort(); }
  std::optional<std::string> epoch_link(Epoch) const override { std::abort(); }
  CompactRange log_range() const override { std::abort(); }

 private:
  test::MemoryState state_;
  storage::Tip tip_;
};

constexpr std::uint64_t kSimulatedRate = 256'000;
constexpr std::int64_t kSimulatedStepMs = 50;

class DocumentReplication : public testing::Test {
 protected:
  struct Packet {
    std::size_t from;
    std::size_t to;
    DocumentId id;
    v1::DocumentMessage message;
  };

  struct Replica final : net::PeerNetwork {
    Replica(DocumentReplication& owner, std::size_t place)
        : fixture(owner), index(place), folder(owner.folder_.path() / std::to_string(place)), files(folder, {}) {}
    void send(std::size_t peer, net::Priority priority, std::shared_ptr<const std::string> frame) override {
      EXPECT_EQ(priority, net::Priority::kCatchUp);
      auto [id, message] = decode_document_frame(*frame).value();
      sent_bytes += message.piece().data().size();
      if (fixture.link_bytes_per_step_ == 0) return fixture.packets_.push_back({index, peer, id, message});
      queues[peer].emplace_back(frame->size(), Packet{index, peer, id, message});
    }
    /// Sends one step's bytes over a link that all peers share.
    void drain_queues() {
      for (auto& [peer, queue] : queues) {
        auto& [bytes, packet] = queue.front();
        bytes -= std::min(bytes, fixture.link_bytes_per_step_ / queues.size());
        if (bytes > 0) continue;
        fixture.packets_.push_back(std::move(packet));
        queue.pop_front();
      }
      std::erase_if(queues, [](const auto& queue) { return queue.second.empty(); });
    }
    std::vector<net::PeerState> states() const override { return fixture.peers_; }
    std::size_t backlog(std::size_t peer, net::Priority) const override { return queued_bytes + queues.count(peer); }
    std::vector<std::optional<std::size_t>> set_peers(const std::vector<net::PeerAddress>&) override { std::abort(); }
    void punish(std::size_t, const Error&) override { std::abort(); }
    std::uint16_t port() const override { std::abort(); }

    DocumentReplication& fixture;
    std::size_t index;
    std::filesystem::path folder;
    FileStore files;
    CopyCounter copies;
    Replicator replicator{*this, files, copies, kSimulatedRate};
    std::uint64_t sent_bytes{};
    std::size_t queued_bytes{};
    std::map<std::size_t, std::deque<std::pair<std::size_t, Packet>>> queues;  // by peer, with the unsent bytes
  };

  /// Connects `count` nodes. All use BW's node key, unless a test has filled in `peers_`.
  void connect_nodes(std::size_t count) {
    peers_.resize(count, {.participant = "BW", .key = test::node("BW").public_key()});
    for (std::size_t index = 0; index < count; ++index) nodes_.push_back(std::make_unique<Replica>(*this, index));
    publish_state();
    for (const auto& node : nodes_)
      for (std::size_t peer = 0; peer < count; ++peer)
        if (peer != node->index) node->replicator.connected(peer);
  }

  void publish_state() {
    state_ = std::make_shared<const WorldSnapshot>(world_, Height{++height_});
    for (const auto& node : nodes_) node->replicator.advance(state_, now_);
  }

  void upload(std::size_t node, const DocumentId& id, const std::string& content) {
    const auto file = nodes_[node]->files.begin(id, content.size()).value();
    ASSERT_TRUE(file->append(content) && file->finish() && nodes_[node]->files.add_incoming(id, *file));
  }

  /// Lists a document of BW, after uploading it to the nodes in `holders`.
  DocumentId add(const std::string& content, const std::vector<std::size_t>& holders = {0}) {
    DocumentId id{"BW", sha256(content)};
    for (const std::size_t node : holders) upload(node, id, content);
    accept(world_, test::root("BW"),
           test::with(R"({"action":"document.add","type":"other","audience":"participants"})",
                      {{"digest", id.digest.hex()}, {"bytes", content.size()}}));
    publish_state();
    for (const auto& node : nodes_) node->replicator.refresh(id);
    return id;
  }

  /// Runs until `done` returns true or the simulated seconds have passed. Returns the last result of `done`.
  bool run_until(std::int64_t seconds, const std::function<bool()>& done) {
    for (const TimeMs end{now_.value + seconds * 1'000}; now_ < end && !done();) {
      now_.value += kSimulatedStepMs;
      for (const auto& node : nodes_) node->replicator.advance(state_, now_);
      for (const auto& node : nodes_) node->drain_queues();
      for (Packet& packet : std::exchange(packets_, {}))
        if (tamper_(packet)) nodes_[packet.to]->replicator.receive(packet.from, packet.id, packet.message);
      for (const auto& node : nodes_) node->replicator.tick();
    }
    return done();
  }

  std::size_t holders_of(std::uint64_t documents = 1) const {
    return std::ranges::count_if(nodes_,
                                 [=](const auto& node) { return node->replicator.counts().stored == documents; });
  }
  bool node_gets_file(std::size_t node, std::int64_t seconds) {
    return run_until(seconds, [&] { return nodes_[node]->replicator.counts().stored == 1; });
  }

  /// Lets only node 2 talk to the others. Node 1 ends each turn after five pieces, as a busy node on a thin link does.
  /// `alter` may change the pieces of node 0.
  void use_short_turns(std::function<void(v1::DocumentMessage&)> alter) {
    tamper_ = [alter = std::move(alter), pieces = 0](Packet& packet) mutable {
      if (packet.to != 2 || !packet.message.has_piece()) return packet.to == 2 || packet.from == 2;
      if (packet.from == 0) {
        alter(packet.message);
        return true;
      }
      pieces = packet.message.piece().offset() == 0 ? 1 : pieces + 1;
      if (pieces > 5) packet.message.mutable_busy();
      return true;
    };
  }
  /// Sends wrong bytes for most of `megabyte_`, and is busy for the rest.
  static void send_a_long_wrong_start(v1::DocumentMessage& message) {
    (*message.mutable_piece()->mutable_data())[0] ^= 1;
    if (message.piece().offset() >= 14 * kPieceBytes) message.mutable_busy();
  }

  test::TemporaryFolder folder_;
  test::World world_{test::small_genesis(4)};
  std::shared_ptr<const storage::Snapshot> state_;
  std::uint64_t height_{};
  TimeMs now_{1'000'000};
  std::vector<net::PeerState> peers_;
  std::vector<std::unique_ptr<Replica>> nodes_;
  std::deque<Packet> packets_;
  std::size_t link_bytes_per_step_{};  // 0 for links without a limit
  /// May change a packet, and returns false to drop it.
  std::function<bool(Packet&)> tamper_ = [](Packet&) { return true; };
  const std::string megabyte_ = std::string(1'024'000, 'x');  // four seconds at kSimulatedRate
};

TEST_F(DocumentReplication, ReachesSixtyNodesWithoutOverloadingTheFirst) {
  connect_nodes(60);
  add(megabyte_);
  // The first node alone would need 59 x 4 = 236 seconds.
  EXPECT_TRUE(run_until(60, [&] { return holders_of() == 60; })) << holders_of();
  EXPECT_LE(nodes_[0]->sent_bytes, 12 * megabyte_.size());
}

TEST_F(DocumentReplication, KeepsToTheRateLimit) {
  connect_nodes(3);
  add(megabyte_);
  EXPECT_FALSE(run_until(7, [&] { return holders_of() > 1; })) << "two peers share 256 kB/s";
  EXPECT_TRUE(run_until(3, [&] { return holders_of() == 3; }));
}

TEST_F(DocumentReplication, ReachesEveryNodeOnLinksFarBelowTheRateLimit) {
  link_bytes_per_step_ = 12'500 * kSimulatedStepMs / 1'000;
  connect_nodes(5);
  add(megabyte_);
  // The first node alone would need 4 x 82 = 328 seconds.
  EXPECT_TRUE(run_until(450, [&] { return holders_of() == 5; })) << holders_of();
}

TEST_F(DocumentReplication, APeerThatSpoilsAResumedDownloadDoesNotStopIt) {
  connect_nodes(3);
  add(megabyte_, {0, 1});
  std::size_t spoiled = 0;
  tamper_ = [&](Packet& packet) {
    if (packet.from == 1) return spoiled > 0;
    if (packet.from != 0 || !packet.message.has_piece()) return true;
    if (packet.message.piece().offset() > 0)
      packet.message.mutable_busy();
    else if (++spoiled == 1)
      nodes_[2]->replicator.connected(1);
    if (packet.message.has_piece()) (*packet.message.mutable_piece()->mutable_data())[0] ^= 1;
    return true;
  };
  EXPECT_TRUE(node_gets_file(2, 60));
  EXPECT_GT(spoiled, 0U);
}

TEST_F(DocumentReplication, AFileThatCannotBeCompletedDoesNotStopOthersFromResuming) {
  connect_nodes(3);
  use_short_turns(send_a_long_wrong_start);
  add(megabyte_ + "never complete");
  ASSERT_FALSE(node_gets_file(2, 6));
  nodes_[2]->replicator.disconnected(0);
  add(megabyte_, {1});
  EXPECT_TRUE(node_gets_file(2, 60));
}

TEST_F(DocumentReplication, ALongWrongStartDoesNotDisplaceAnHonestPeersPieces) {
  connect_nodes(3);
  use_short_turns(send_a_long_wrong_start);
  add(megabyte_, {0, 1});
  EXPECT_TRUE(node_gets_file(2, 120));
}

TEST_F(DocumentReplication, APeerThatTakesBackItsOfferDoesNotDestroyAnHonestPeersPieces) {
  connect_nodes(3);
  use_short_turns([](v1::DocumentMessage& message) { message = holding_message(false); });
  const DocumentId id = add(megabyte_, {0, 1});
  EXPECT_TRUE(run_until(120, [&] {
    nodes_[2]->replicator.receive(0, id, holding_message(true));
    return nodes_[2]->replicator.counts().stored == 1;
  }));
}

TEST_F(DocumentReplication, APeerThatStartsAgainAfterASlowPieceIsServed) {
  connect_nodes(2);
  const DocumentId id = add(megabyte_);
  tamper_ = [](Packet&) { return false; };
  v1::DocumentMessage first_piece;
  first_piece.mutable_request();
  for (const std::size_t pieces : {1U, 2U}) {
    nodes_[0]->replicator.receive(1, id, first_piece);
    EXPECT_TRUE(run_until(1, [&] { return nodes_[0]->sent_bytes == pieces * kPieceBytes; })) << pieces;
    nodes_[0]->queued_bytes = 1;
    run_until(2 * kReceiverIdleMs / 1'000, [] { return false; });
    nodes_[0]->queued_bytes = 0;
  }
}

TEST_F(DocumentReplication, FetchesSmallFilesFirst) {
  connect_nodes(2);
  for (const char* last : {"1", "2", "3"}) add(megabyte_ + last);
  for (const char* content : {"a", "b", "c"}) add(content);
  EXPECT_TRUE(run_until(3, [&] { return nodes_[1]->replicator.counts().stored == 3; }));
}

TEST_F(DocumentReplication, WaitsWhileTheLogIsBeingSent) {
  connect_nodes(2);
  nodes_[0]->queued_bytes = 1;
  add(megabyte_);
  EXPECT_FALSE(node_gets_file(1, 15));
  EXPECT_EQ(nodes_[0]->sent_bytes, 0U);
  nodes_[0]->queued_bytes = 0;
  EXPECT_TRUE(node_gets_file(1, 60));
}

TEST_F(DocumentReplication, MovesOnFromPeersThatAlterOrWithholdPieces) {
  connect_nodes(6);
  add(megabyte_, {0, 1, 2, 3, 4});
  bool is_honest_node_reachable = false;
  std::set<std::size_t> asked;
  tamper_ = [&](Packet& packet) {
    if (packet.message.has_request()) asked.insert(packet.to);
    if (packet.from == 4) return is_honest_node_reachable;
    if (!packet.message.has_piece()) return true;
    std::string& data = *packet.message.mutable_piece()->mutable_data();
    if (packet.from == 0) data[0] ^= 1;
    if (packet.from == 1) data.pop_back();
    if (packet.from == 2) packet.message.mutable_busy();
    return packet.from != 3;
  };
  EXPECT_FALSE(node_gets_file(5, 100));
  EXPECT_EQ(asked, (std::set<std::size_t>{0, 1, 2, 3}));
  is_honest_node_reachable = true;
  nodes_[5]->replicator.connected(4);
  EXPECT_TRUE(node_gets_file(5, 40));
}

TEST_F(DocumentReplication, PeersCannotKeepTheSendersSlots) {
  connect_nodes(4);
  const DocumentId id = add(megabyte_);
  tamper_ = [](Packet& packet) { return packet.to != 1 && packet.to != 2; };
  v1::DocumentMessage first_piece;
  first_piece.mutable_request();
  EXPECT_TRUE(run_until(60, [&] {
    for (const std::size_t hog : {1, 2}) nodes_[0]->replicator.receive(hog, id, first_piece);
    return nodes_[3]->replicator.counts().stored == 1;
  }));
}

TEST_F(DocumentReplication, FilesThatNobodyHasDoNotDelayOthers) {
  connect_nodes(3);
  for (int phantom = 0; phantom < 300; ++phantom) add(std::to_string(phantom), {});
  add(megabyte_);
  EXPECT_TRUE(run_until(15, [&] { return holders_of() == 3; }));
  EXPECT_EQ(nodes_[1]->replicator.counts(), (Counts{.stored = 1, .missing = 300}));
}

TEST_F(DocumentReplication, SendsNothingToANodeWithoutAValidKey) {
  peers_ = {{.participant = "BW", .key = test::node("BW").public_key()},
            {.participant = "IN", .key = test::sample_key(9).public_key()},
            {.participant = "IN", .key = test::node("IN").public_key()}};
  connect_nodes(3);
  tamper_ = [](Packet& packet) {
    EXPECT_NE(packet.to, 1U);
    return true;
  };
  const DocumentId id = add(megabyte_);
  v1::DocumentMessage first_piece;
  first_piece.mutable_request();
  nodes_[0]->replicator.receive(1, id, first_piece);
  EXPECT_TRUE(node_gets_file(2, 10));
  EXPECT_FALSE(node_gets_file(1, 10));
}

TEST_F(DocumentReplication, DropsAnUnlistedUploadAfterEightDaysOfBlocks) {
  connect_nodes(1);
  const DocumentId id{"BW", sha256("draft")};
  upload(0, id, "draft");
  const std::filesystem::path file = nodes_[0]->folder / "incoming" / "BW" / id.digest.hex();
  const std::chrono::sys_time<std::chrono::milliseconds> uploaded(std::chrono::milliseconds(world_.now().value));
  std::filesystem::last_write_time(file, std::chrono::file_clock::from_sys(uploaded));
  const auto is_dropped_after = [&](int days) {
    world_.advance_days(days);
    publish_state();
    nodes_[0]->replicator.refresh_all();
    return run_until(1, [&] { return !std::filesystem::exists(file); });
  };
  EXPECT_FALSE(is_dropped_after(8));
  EXPECT_TRUE(is_dropped_after(1));
}

TEST_F(DocumentReplication, LimitsAPartysUnlistedUploads) {
  connect_nodes(1);
  const auto fits = [&](const std::string& party, std::uint64_t bytes) {
    return nodes_[0]->files.check_incoming_limits({party, sha256("next")}, bytes).has_value();
  };
  const DocumentId id{"BW", sha256("draft")};
  upload(0, id, "draft");
  std::filesystem::resize_file(nodes_[0]->folder / "incoming" / "BW" / id.digest.hex(), 127 << 20);
  EXPECT_TRUE(fits("BW", 1 << 20));
  EXPECT_FALSE(fits("BW", (1 << 20) + 1));
  EXPECT_TRUE(fits("IN", 32 << 20));
}

}  // namespace
}  // namespace kimberlite::runtime::documents
