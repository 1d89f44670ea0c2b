// The check "wipe": in a later epoch, a node is wiped or put back to an old copy while the network waits for a quorum.
// It keeps its key, and no id stops it, so it must learn of its lost votes from its peers.
#include <cstddef>
#include <cstdint>
#include <functional>
#include <string>
#include <vector>

#include "tests/simulation/violation.h"
#include "tests/simulation/whole_node/checks.h"
#include "tests/simulation/whole_node/scripted_run.h"
#include "tests/world/full_run.h"

namespace kimberlite::whole_node {
namespace {

enum class Loss : std::uint8_t {
  kNewKeyWiped,  ///< The key is new, so only undecided votes show that it has run.
  kOldKeyWiped,  ///< The key has voted since the first epoch.
  kAbsentCopy,   ///< The copy is from the first epoch, and the node has missed the later ones.
  kPresentCopy,  ///< The copy is from the first epoch, and the node has voted in the later ones.
};
constexpr std::uint64_t kLossKinds = 4;

constexpr std::uint64_t kLossDraw = 1871;
constexpr std::int64_t kEpochsLaterMax = 4;
constexpr std::int64_t kReturnDelayMsMax = 5'000;
constexpr std::int64_t kWatchIntervalMs = 20;

class LostVotes : ScriptedRun {
 public:
  // Any kLossKinds consecutive seeds cover all kinds of loss.
  LostVotes(std::uint64_t seed, Broken broken)
      : ScriptedRun(simulation::Random(simulation::mix(seed, kLossDraw)),
                    [seed, broken](simulation::Random& random) {
                      return DeploymentOptions{.seed = seed,
                                               .founders = static_cast<std::size_t>(random.between(4, 7)),
                                               .heartbeat_ms = kRareHeartbeatMs,
                                               .broken = broken};
                    }),
        loss_(static_cast<Loss>(seed % kLossKinds)) {}

  /// Throws simulation::Violation if the check fails.
  void run() {
    make_history();
    const NodeId returning = vote_without_quorum();
    node_.crash();
    if (is_wiped())
      deployment_.wipe_disk(id_);
    else
      deployment_.roll_back(id_);
    node_.start();
    // With this node, a quorum is running again. The key needs all of it for a first vote, and so hears every echo.
    deployment_.world.after(random_.between(0, kReturnDelayMsMax),
                            [this, returning] { deployment_.node(returning).start(); });
    if (is_wiped()) watch_for_vote();
    run_until("the node retires its key", [this] { return node_.disk().key_retired(node_.key()); });
    deployment_.run_for(kBecomeIdleMs);
    require(!node_.status().votes, "the retired key does not vote");
  }

 private:
  [[nodiscard]] bool is_wiped() const { return loss_ == Loss::kNewKeyWiped || loss_ == Loss::kOldKeyWiped; }

  void make_history() {
    found_network();
    deployment_.run_for(kBecomeIdleMs);
    deployment_.back_up(id_);
    deployment_.set_dead({id_});  // The simulated operators must not start it.
    if (loss_ == Loss::kAbsentCopy) node_.stop();
    for (std::int64_t turn = random_.between(2, kEpochsLaterMax); turn > 0; --turn) {
      change_key(other(turn));
      add_blocks(random_.between(0, 1));
    }
    if (loss_ == Loss::kNewKeyWiped) change_key(id_);
    node_.start();
    run_until("the node has caught up",
              [this] { return node_.started() && node_.status().votes && deployment_.everything_final(); });
    deployment_.run_for(kBecomeIdleMs);
  }

  /// Stops one node too many, and lets the others vote on an event. Returns a stopped node.
  NodeId vote_without_quorum() {
    const auto stopped = static_cast<std::int64_t>(deployment_.size() - quorum(deployment_.size()) + 1);
    for (std::int64_t turn = 0; turn < stopped; ++turn) deployment_.node(other(turn)).stop();
    const std::uint64_t written = node_.batches_written();
    node_.submit(deployment_.participants.issue(id_, other(0), deployment_.time.true_wall_ms()),
                 [](const runtime::SubmitResult&) {});
    deployment_.run_for(kBecomeIdleMs);
    require(node_.batches_written() > written, "the node votes on the event");
    return other(0);
  }

  void watch_for_vote() {
    if (node_.started() && node_.status().votes)
      throw simulation::Violation("S3",
                                  "a wiped node votes again in epoch " + std::to_string(node_.status().epoch.value));
    deployment_.world.after(kWatchIntervalMs, [this] { watch_for_vote(); });
  }

  Loss loss_;
};

/// Returns the violations of consecutive seeds.
std::vector<std::string> violations_of(std::uint64_t first_seed, std::uint64_t seeds, Broken broken) {
  std::vector<std::string> violations;
  for (std::uint64_t seed = first_seed; seed < first_seed + seeds; ++seed) {
    try {
      LostVotes(seed, broken).run();
    } catch (const simulation::Violation& violation) {
      violations.push_back("seed " + std::to_string(seed) + ": " + violation.what());
    }
  }
  return violations;
}

}  // namespace

bool check_lost_votes(std::uint64_t first_seed) {
  constexpr std::uint64_t kRounds = 3;
  constexpr std::uint64_t kFullRunRounds = 50;
  const std::uint64_t seeds = kLossKinds * (test::is_full_run() ? kFullRunRounds : kRounds);
  const auto violations = violations_of(first_seed, seeds, Broken::kNothing);
  for (const std::string& violation : violations) simulation::expect(false, violation);
  const bool good = simulation::expect(
      violations.empty(), "a key with lost votes is retired in each of " + std::to_string(seeds) + " runs");
  for (const std::string& violation : violations_of(first_seed, kLossKinds * kRounds, Broken::kDropsEarlyEchoes))
    if (violation.contains("a wiped node votes again"))
      return simulation::expect(true, "nodes that drop the echoes of later epochs: " + violation) && good;
  return simulation::expect(false, "nodes that drop the echoes of later epochs vote again");
}

}  // namespace kimberlite::whole_node
