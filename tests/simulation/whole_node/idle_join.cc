// The check "join": a node that is many epochs behind reaches the tip of an idle network without a restart. The seed
// chooses the kind of node, the number of epochs, and the order, time and latency of its connections.
#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <utility>

#include "kimberlite/v1/peer.pb.h"
#include "tests/simulation/violation.h"
#include "tests/simulation/whole_node/checks.h"
#include "tests/simulation/whole_node/scripted_run.h"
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

class IdleJoin : ScriptedRun {
 public:
  // Any kJoinerKinds consecutive seeds cover all kinds of node.
  explicit IdleJoin(std::uint64_t seed)
      : ScriptedRun(simulation::Random(simulation::mix(seed, kJoinDraw)), std::bind_front(draw_options, seed)),
        kind_(kind_of(seed)) {}

  /// Throws simulation::Violation if the check fails.
  void run() {
    make_history();
    deployment_.run_for(kBecomeIdleMs);
    start_joiner();
    run_until("the node reaches the tip", [this] { return has_joined(); });
    deployment_.run_for(kBecomeIdleMs);
    require(has_joined(), "the node stays at the tip");
    if (kind_ == Joiner::kReplaced) check_rate_limit();
  }

 private:
  static Joiner kind_of(std::uint64_t seed) { return static_cast<Joiner>(seed % kJoinerKinds); }

  static DeploymentOptions draw_options(std::uint64_t seed, simulation::Random& random) {
    DeploymentOptions options{.seed = seed, .heartbeat_ms = kRareHeartbeatMs};
    options.founders = static_cast<std::size_t>(random.between(4, 5));
    if (random.chance(kBySnapshotPerMille)) options.snapshot_every = random.between(2, kJoinSnapshotEveryMax);
    if (kind_of(seed) == Joiner::kCandidate) options.rules = first_version_with(RulesFeature::kCandidateNodes);
    return options;
  }

  [[nodiscard]] bool has_new_key() const { return kind_ == Joiner::kCandidate || kind_ == Joiner::kValidator; }

  void make_history() {
    found_network();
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

  void check_rate_limit() {
    constexpr std::uint64_t kRequests = 50;
    const std::uint64_t before = deployment_.world.packets_sent();
    const FrameBytes request = finalization_request(deployment_.epochs_ended() + 1);
    for (std::uint64_t sent = 0; sent < kRequests; ++sent)
      deployment_.connections.send(id_, deployment_.node(other(0)).key(), request);
    deployment_.run_for(kBecomeIdleMs);
    require(deployment_.world.packets_sent() == before + kRequests + 1, "a burst of requests gets one response");
  }

  Joiner kind_;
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
