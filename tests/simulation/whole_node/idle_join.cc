// The check "join": a node that is many epochs behind reaches the tip of an idle network without a restart. The seed
// chooses the kind of node, the number of epochs, and the order, time and latency of its connections.
#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <utility>

#include "kimberlite/v1/peer.pb.h"
#include "node/runtime/sync/validator_discovery.h"
#include "tests/simulation/violation.h"
#include "tests/simulation/whole_node/checks.h"
#include "tests/simulation/whole_node/deployment.h"
#include "tests/world/full_run.h"

namespace kimberlite::whole_node {
namespace {

enum class Joiner : std::uint8_t {
  kCandidate,  ///< Has a new key and no store, and must ask for its validator slot.
  kValidator,  ///< Has a new key and no store, and is a validator as soon as the key is registered.
  kReturning,  ///< Was offline while the others changed their keys.
  kReplaced,   ///< Was offline too, and its own key was replaced last.
};
constexpr std::uint64_t kJoinerKinds = 4;

constexpr std::uint64_t kJoinDraw = 1867;
/// Far longer than a run, so that no heartbeat block ends a stall.
constexpr std::int64_t kRareHeartbeatMs = 4 * 3'600'000;
constexpr std::int64_t kJoinLimitMs = 180'000;
constexpr std::int64_t kBecomeIdleMs = 20'000;
constexpr std::int64_t kKeyChangesMax = 7;
constexpr std::int64_t kDistanceMsMax = 300;
constexpr std::int64_t kLateLinkMsMax = 15'000;
constexpr std::uint64_t kLateLinkPerMille = 200;
constexpr std::uint64_t kLateEventPerMille = 250;
constexpr std::uint64_t kBySnapshotPerMille = 400;
constexpr std::int64_t kJoinSnapshotEveryMax = 8;

FrameBytes finalization_request(std::uint64_t epoch) {
  v1::PeerMessage message;
  message.mutable_certificate_request()->set_epoch(epoch);
  message.mutable_certificate_request()->set_finalization_only(true);
  return std::make_shared<const std::string>(message.SerializeAsString());
}

class IdleJoin {
 public:
  // Any kJoinerKinds consecutive seeds cover all kinds of node.
  explicit IdleJoin(std::uint64_t seed)
      : random_(simulation::mix(seed, kJoinDraw)),
        kind_(static_cast<Joiner>(seed % kJoinerKinds)),
        deployment_(draw_options(seed), {}),
        id_(static_cast<NodeId>(random_.below(deployment_.size()))),
        node_(deployment_.node(id_)) {}

  /// Throws simulation::Violation if the check fails.
  void run() {
    make_history();
    deployment_.run_for(kBecomeIdleMs);
    start_joiner();
    run_until("the node reaches the tip", [this] { return has_joined(); });
    deployment_.run_for(kBecomeIdleMs);
    require(has_joined(), "the node stays at the tip");
    require(!warns_of_firewall(), "the node does not blame its firewall");
    if (kind_ == Joiner::kReplaced) check_rate_limit();
    // Among four validators, a candidate has opened all its connections before it gets its slot.
    if (kind_ == Joiner::kCandidate && deployment_.size() == 4) check_blocked_port();
  }

 private:
  DeploymentOptions draw_options(std::uint64_t seed) {
    DeploymentOptions options{.seed = seed, .heartbeat_ms = kRareHeartbeatMs};
    options.founders = static_cast<std::size_t>(random_.between(4, 5));
    if (random_.chance(kBySnapshotPerMille)) options.snapshot_every = random_.between(2, kJoinSnapshotEveryMax);
    if (kind_ == Joiner::kCandidate) options.rules = first_version_with(RulesFeature::kCandidateNodes);
    return options;
  }

  [[nodiscard]] bool has_new_key() const { return kind_ == Joiner::kCandidate || kind_ == Joiner::kValidator; }
  [[nodiscard]] NodeId other(std::int64_t turn) const {
    return static_cast<NodeId>((id_ + 1 + turn % (deployment_.size() - 1)) % deployment_.size());
  }

  void require(bool holds, const std::string& what) const {
    if (!holds)
      throw simulation::Violation(
          "L1", "expected that " + what + "; it is node " + std::to_string(id_) + ", and the " + "log has height " +
                    std::to_string(deployment_.oracle.log().height().value) + deployment_.describe_nodes());
  }

  void run_until(const std::string& what, const std::function<bool()>& condition) {
    for (std::int64_t waited_ms = 0; !condition(); waited_ms += runtime::kDiscoveryIntervalMs) {
      require(waited_ms < kJoinLimitMs, what);
      deployment_.run_for(runtime::kDiscoveryIntervalMs);
      deployment_.discover_validators();
    }
  }

  void add_blocks(std::int64_t count) {
    for (; count > 0; --count) {
      deployment_.submit_certificate();
      run_until("an event becomes final", [this] { return deployment_.everything_final(); });
    }
  }

  void register_key(NodeId id, const PublicKey& key) {
    auto result = std::make_shared<runtime::SubmitResult>(runtime::Outcome::kPending);
    deployment_.node(id == other(0) ? other(1) : other(0))
        .submit(deployment_.participants.register_node(id, key, deployment_.time.true_wall_ms()),
                [result](const runtime::SubmitResult& outcome) { *result = outcome; });
    run_until("a registration is decided", [&] { return result->outcome != runtime::Outcome::kPending; });
    require(result->outcome == runtime::Outcome::kFinal,
            "a registration is accepted: " + result->refusal.message.text());
  }

  void change_key(NodeId id) {
    Node& node = deployment_.node(id);
    const PublicKey key = deployment_.participants.new_key(id);
    node.set_key(key);
    register_key(id, key);
    node.stop();
    node.start();
    run_until("a new key votes", [&] { return node.started() && node.status().votes; });
  }

  void make_history() {
    deployment_.setting.crash_per_mille = 0;
    deployment_.start_all();
    deployment_.run_for(kBecomeIdleMs);
    add_blocks(1);
    deployment_.set_dead({id_});  // The simulated operators must not start it.
    if (!has_new_key()) node_.stop();
    for (std::int64_t turn = random_.between(2, kKeyChangesMax); turn > 0; --turn) {
      change_key(other(turn));
      add_blocks(random_.between(0, 2));
    }
    if (has_new_key()) {
      node_.crash();
      register_key(id_, deployment_.destroy_disk(id_));
    }
    if (kind_ == Joiner::kReplaced) {
      node_.set_key(deployment_.participants.new_key(id_));
      register_key(id_, node_.configured_key());
      deployment_.run_for(kBecomeIdleMs);
      node_.set_key(deployment_.participants.first_key(id_));
    }
    add_blocks(random_.between(kind_ == Joiner::kReplaced ? 1 : 0, 2));
  }

  void cut_link(NodeId peer, bool is_cut) {
    deployment_.world.cut(id_, peer, is_cut);
    deployment_.world.cut(peer, id_, is_cut);
    if (is_cut) deployment_.connections.disconnect(id_, peer);
    deployment_.connections.refresh(id_);
  }

  void start_joiner() {
    FrameWorld& world = deployment_.world;
    bool is_snapshot_offered = false;
    for (NodeId turn = 0; turn + 1 < deployment_.size(); ++turn) {
      const NodeId peer = other(turn);
      is_snapshot_offered = is_snapshot_offered || deployment_.node(peer).snapshot_size();
      const std::int64_t distance_ms = random_.between(0, kDistanceMsMax);
      world.set_distance(id_, peer, distance_ms);
      world.set_distance(peer, id_, distance_ms);
      if (!random_.chance(kLateLinkPerMille)) continue;
      cut_link(peer, true);
      world.after(random_.between(0, kLateLinkMsMax), [this, peer] { cut_link(peer, false); });
    }
    if (random_.chance(kLateEventPerMille))
      world.after(random_.between(0, kLateLinkMsMax), [this] { deployment_.submit_certificate(); });
    node_.sync_by_snapshot(is_snapshot_offered);
    node_.start();
  }

  [[nodiscard]] bool has_joined() const {
    const Replay& log = deployment_.oracle.log();
    return node_.started() && node_.state().tip().height == log.height() && node_.checkpoint().size == log.size() &&
           node_.status().votes == (kind_ != Joiner::kReplaced);
  }

  [[nodiscard]] bool warns_of_firewall() const {
    return std::ranges::any_of(node_.status().warnings, [](const auto& text) { return text.contains("peer port"); });
  }

  void check_rate_limit() {
    constexpr std::uint64_t kRequests = 50;
    const std::uint64_t before = deployment_.world.packets_sent();
    const FrameBytes request = finalization_request(deployment_.epochs_ended() + 1);
    for (std::uint64_t sent = 0; sent < kRequests; ++sent)
      deployment_.connections.send(id_, deployment_.node(other(0)).key(), request);
    deployment_.run_for(kBecomeIdleMs);
    require(deployment_.world.packets_sent() == before + kRequests + 1, "a burst of requests gets one response");
  }

  // Ends the connections that only the peer would open again, as happens when the node's port is blocked.
  void check_blocked_port() {
    bool awaits_any = false;
    for (NodeId peer = 0; peer < deployment_.size(); ++peer) {
      if (deployment_.node(peer).key() >= node_.key()) continue;
      awaits_any = true;
      cut_link(peer, true);
    }
    deployment_.run_for(runtime::kNoInboundWarningMs / 2);
    require(!warns_of_firewall(), "the peers get time to reconnect");
    deployment_.run_for(runtime::kNoInboundWarningMs);
    require(warns_of_firewall() == awaits_any, "the node reports a blocked port if a peer should connect to it");
  }

  simulation::Random random_;
  Joiner kind_;
  Deployment deployment_;
  NodeId id_;
  Node& node_;
};

}  // namespace

bool check_idle_join(std::uint64_t first_seed) {
  constexpr std::uint64_t kRounds = 6;
  constexpr std::uint64_t kFullRunRounds = 60;
  const std::uint64_t seeds = kJoinerKinds * (test::is_full_run() ? kFullRunRounds : kRounds);
  bool good = true;
  for (std::uint64_t seed = first_seed; seed < first_seed + seeds; ++seed) {
    try {
      IdleJoin(seed).run();
    } catch (const simulation::Violation& violation) {
      good = simulation::expect(false, "seed " + std::to_string(seed) + ": " + violation.what());
    }
  }
  return simulation::expect(good, "a node joins an idle network in each of " + std::to_string(seeds) + " runs");
}

}  // namespace kimberlite::whole_node
