#include "tests/simulation/whole_node/run.h"

#include <algorithm>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "node/runtime/sync/validator_discovery.h"
#include "tests/simulation/chaos.h"
#include "tests/simulation/whole_node/deployment.h"
#include "tests/simulation/whole_node/disaster.h"
#include "tests/simulation/whole_node/disk_faults.h"

namespace kimberlite::whole_node {

using simulation::LocalClock;
using simulation::Random;
using simulation::RunResult;
using simulation::Violation;

namespace {

/// Virtual time limits: for everything to become final after the last fault (as in tests/simulation/run.cc), for an
/// idle network to stay silent, and for it to settle beforehand.
constexpr std::int64_t kRecoveryLimitMs = 300'000;
constexpr std::int64_t kRecoveryLimitMsPerFaulty = 30'000;
constexpr std::int64_t kQuietMs = 600'000;
constexpr std::int64_t kSettleMs = 60'000;
constexpr std::int64_t kHeartbeatMs = 4 * 3'600'000;
constexpr std::int64_t kHeartbeatOftenMs = 30'000;
/// The maximum duration of a view. Votes for future views keep a network active until those views have passed.
constexpr std::int64_t kViewMs = 31'000;
constexpr std::size_t kApplicantsMax = 3;
/// The probability that a run has Byzantine nodes, and the probability that they stay Byzantine in the liveness phase.
constexpr std::uint64_t kByzantinePerMille = 500;
constexpr std::uint64_t kStayByzantinePerMille = 500;
constexpr std::uint64_t kByzantineDraw = 1902;
/// The probability that the Byzantine nodes never propose.
constexpr std::uint64_t kIdlePerMille = 200;
constexpr std::uint64_t kIdleDraw = 1848;
/// The probability that one founder starts so late that it must catch up.
constexpr std::uint64_t kLatePerMille = 150;
constexpr std::uint64_t kLateDraw = 1608;
constexpr std::int64_t kLateEventsMin = 20;
constexpr std::int64_t kLateEventsMax = 40;
/// The probability that nodes take snapshots, and the maximum interval in blocks.
constexpr std::uint64_t kSnapshotsPerMille = 400;
constexpr std::uint64_t kSnapshotsDraw = 1870;
constexpr std::int64_t kSnapshotEveryMax = 8;
/// The probability that nodes keep so few undecided blocks in memory that they need evicted ones again.
constexpr std::uint64_t kSmallTreePerMille = 300;
constexpr std::uint64_t kSmallTreeDraw = 2026;
constexpr std::int64_t kSmallTreeMax = 6;
constexpr std::uint64_t kSmallDiskBytesMax = 4'000;
/// The probability that links have a bandwidth, and its range in bytes per peer and Δ. Runs with Byzantine nodes have
/// none, because their floods would fill it.
constexpr std::uint64_t kLimitedLinksPerMille = 400;
constexpr std::uint64_t kLimitedLinksDraw = 1858;
constexpr std::int64_t kLinkBytesMin = 3'000;
constexpr std::int64_t kLinkBytesMax = 30'000;
constexpr int kEventsAfterFaults = 3;
/// Fault-free runs submit this many pairs of events. The second event arrives around the time when the first is
/// checkpointed.
constexpr int kPairs = 200;
constexpr std::int64_t kPairGapMsMax = 200;
constexpr std::int64_t kSignedMs = 10'000;

// Returns the number of Byzantine nodes that a defect needs, where `most` is f.
std::size_t byzantine_count_for(Broken broken, std::size_t most) {
  if (broken == Broken::kTooManyByzantine) return most + 1;
  const bool needs_one = broken == Broken::kUndeclaredByzantine || broken == Broken::kAnySignature ||
                         broken == Broken::kAnySnapshot || broken == Broken::kAnyRange ||
                         broken == Broken::kIgnoresRules;
  return needs_one ? std::max<std::size_t>(most, 1) : 0;
}

DeploymentOptions draw_options(const RunOptions& options, std::size_t replicas) {
  Random random(simulation::mix(options.seed, 1866));
  constexpr std::int64_t kDeltasMs[] = {200, 500, 1000};
  DeploymentOptions drawn{.seed = options.seed, .founders = replicas, .broken = options.broken};
  drawn.delta_ms = kDeltasMs[random.below(std::size(kDeltasMs))];
  drawn.heartbeat_ms = random.chance(200) ? kHeartbeatOftenMs : kHeartbeatMs;
  drawn.applicants = random.chance(500) ? random.below(kApplicantsMax + 1) : 0;
  if (random.chance(500)) drawn.changes_per_mille = random.chance(500) ? 40 : 200;
  if (options.calm || options.broken != Broken::kNothing) drawn.heartbeat_ms = kHeartbeatMs;
  // A block with events becomes invalid if only its timestamp changes, so equivocation needs empty heartbeat blocks.
  if (options.broken == Broken::kTooManyByzantine) drawn.heartbeat_ms = kHeartbeatOftenMs;
  // Use a separate random stream, so that runs without Byzantine nodes are unaffected.
  Random byzantine_random(simulation::mix(options.seed, kByzantineDraw));
  const std::size_t most = max_faulty(replicas);
  if (most > 0 && byzantine_random.chance(kByzantinePerMille)) drawn.byzantine_count = 1 + byzantine_random.below(most);
  if (options.calm || options.broken != Broken::kNothing)
    drawn.byzantine_count = byzantine_count_for(options.broken, most);
  drawn.byzantine_idle =
      options.broken == Broken::kNothing && Random(simulation::mix(options.seed, kIdleDraw)).chance(kIdlePerMille);
  Random snapshots(simulation::mix(options.seed, kSnapshotsDraw));
  const bool taken = snapshots.chance(kSnapshotsPerMille) && options.broken == Broken::kNothing && !options.calm;
  if (taken || options.broken == Broken::kAnySnapshot) drawn.snapshot_every = snapshots.between(2, kSnapshotEveryMax);
  Random tree(simulation::mix(options.seed, kSmallTreeDraw));
  if (tree.chance(kSmallTreePerMille)) {
    drawn.undecided_blocks_max = static_cast<std::size_t>(tree.between(1, kSmallTreeMax));
    drawn.undecided_bytes_max = tree.below(kSmallDiskBytesMax);
  }
  return drawn;
}

class Run {
 public:
  Run(const RunOptions& options, std::size_t replicas);
  RunResult result();

 private:
  void start();
  void maybe_run_disaster();
  void heal();
  void require_finality();
  void settle(std::int64_t ms);
  void require_quiescence();
  void check_ends();
  void check_signatures();
  [[nodiscard]] std::set<NodeId> draw_dead();

  RunOptions options_;
  DeploymentOptions setup_;
  Deployment deployment_;
  FrameWorld& world_;
  simulation::Chaos chaos_;
  DiskFaults disk_faults_;
  Disaster disaster_;
  RunResult result_;
};

Run::Run(const RunOptions& options, std::size_t replicas)
    : options_(options),
      setup_(draw_options(options, replicas)),
      deployment_(setup_, options.trace),
      world_(deployment_.world),
      chaos_(deployment_, world_),
      disk_faults_(deployment_, options.seed),
      disaster_(deployment_, options.seed) {
  result_.replicas = replicas;
  Random random(simulation::mix(options.seed, kLimitedLinksDraw));
  const bool is_ordinary = options.broken == Broken::kNothing && setup_.byzantine_count == 0;
  if (!is_ordinary || !random.chance(kLimitedLinksPerMille)) return;
  LimitedLinks::Options links;
  for (NodeId id = 0; id < deployment_.size(); ++id)
    links.bytes_per_s.push_back(random.between(kLinkBytesMin, kLinkBytesMax) * deployment_.size() * 1'000 /
                                setup_.delta_ms);
  deployment_.connections.limit_links(std::move(links));
}

/// Picks the nodes that never return. Together with the impaired nodes, they are at most f.
std::set<NodeId> Run::draw_dead() {
  Random& random = world_.random();
  const std::size_t impaired = deployment_.impaired().size();
  const std::size_t faulty = deployment_.faulty_max();
  std::size_t count = impaired <= faulty ? random.below(faulty - impaired + 1) : 0;
  if (options_.calm) count = 0;
  if (options_.broken == Broken::kTooManyDead) count = faulty + 1;
  std::vector<NodeId> order;
  for (NodeId id = 0; id < setup_.founders; ++id)
    if (!deployment_.impaired().contains(id)) order.push_back(id);
  for (std::size_t i = order.size(); i > 1; --i) std::swap(order[i - 1], order[random.below(i)]);
  return {order.begin(), order.begin() + static_cast<std::ptrdiff_t>(std::min(count, order.size()))};
}

void Run::start() {
  // Use a separate random stream, so that other runs are unaffected.
  Random late(simulation::mix(options_.seed, kLateDraw));
  const bool has_late_founder = late.chance(kLatePerMille) && options_.broken == Broken::kNothing && !options_.calm;
  if (has_late_founder || options_.broken == Broken::kAnyRange || options_.broken == Broken::kAnySnapshot) {
    const auto absent = static_cast<NodeId>(late.below(setup_.founders));
    for (NodeId id = 0; id < deployment_.size(); ++id)
      if (id != absent) deployment_.start(id);
    for (std::int64_t left = late.between(kLateEventsMin, kLateEventsMax); left > 0; --left) {
      deployment_.submit_certificate();
      deployment_.run_for(late.between(setup_.delta_ms / 4, 2 * setup_.delta_ms));
    }
  }
  deployment_.start_all();
  if (options_.calm) return;
  if (options_.broken == Broken::kNothing) disk_faults_.begin();
  if (options_.broken == Broken::kJournalWithStore) disk_faults_.begin_store_losses();
  if (options_.broken == Broken::kRottenJournals) disk_faults_.begin_damage();
}

// Runs a disaster recovery if one is drawn or forced. Existing network faults stay in place, but no further disks are
// lost.
void Run::maybe_run_disaster() {
  const bool any = options_.broken == Broken::kNothing && !options_.calm;
  if (!(any && disaster_.is_drawn()) && !options_.disaster) return;
  chaos_.stop();
  disk_faults_.end();
  disaster_.strike();
}

void Run::heal() {
  Random& random = world_.random();
  chaos_.stop();
  disk_faults_.end();
  deployment_.clear_store_impairments();
  world_.restore_all();
  const std::int64_t delta = setup_.delta_ms;
  world_.network_conditions = simulation::NetworkConditions{.delay_ms_max = random.between(1, delta / 5)};
  const std::int64_t disk_ms_max = random.between(0, delta / 10);
  deployment_.set_speeds(disk_ms_max, disk_ms_max);
  deployment_.setting.crash_per_mille = 0;
  deployment_.correct_clocks();
  if (setup_.byzantine_count > 0 && !random.chance(kStayByzantinePerMille)) deployment_.coalition.active = false;
  const std::set<NodeId> dead = draw_dead();
  std::size_t may_stay_wrong =
      deployment_.faulty_max() - std::min(deployment_.faulty_max(), deployment_.impaired().size() + dead.size());
  for (NodeId id = 0; id < deployment_.size(); ++id) {
    Node& node = deployment_.node(id);
    if (may_stay_wrong > 0 && random.chance(500))
      --may_stay_wrong;
    else
      node.set_clock_rate(LocalClock::kTrueRate);
    if (node.up()) node.resume();
    if (node.up() && dead.contains(id)) node.crash();
    if (!dead.contains(id) && !node.up()) deployment_.start(id);
  }
  deployment_.set_dead(dead);
  deployment_.connect_all();
  deployment_.require_only_pooled();
  deployment_.repeat_registrations();
  for (int i = 0; i < kEventsAfterFaults; ++i) deployment_.submit_certificate();
}

void Run::require_finality() {
  const std::int64_t start_ms = world_.now_ms();
  const std::int64_t limit_ms =
      kRecoveryLimitMs + static_cast<std::int64_t>(deployment_.faulty_max()) * kRecoveryLimitMsPerFaulty;
  std::int64_t discovered_ms = start_ms;
  while (!deployment_.everything_final()) {
    if (world_.now_ms() >= discovered_ms + runtime::kDiscoveryIntervalMs) {
      discovered_ms = world_.now_ms();
      deployment_.discover_validators();
    }
    if (world_.now_ms() >= start_ms + limit_ms)
      throw Violation(
          "L1", "not everything is final after " + std::to_string(limit_ms) + " ms;" + deployment_.describe_nodes());
    deployment_.run_for(setup_.delta_ms / 4);
  }
  result_.recovery_ms = std::max(result_.recovery_ms, world_.now_ms() - start_ms);
}

// Runs for `ms`, and repeats until everything is final. A pending key registration may change the validators meanwhile,
// and require operator action.
void Run::settle(std::int64_t ms) {
  deployment_.run_for(ms);
  while (!deployment_.everything_final()) {
    require_finality();
    deployment_.run_for(ms);
  }
}

void Run::require_quiescence() {
  if (setup_.heartbeat_ms < kQuietMs) return;
  const std::int64_t start_ms = world_.now_ms();
  deployment_.coalition.active = false;
  const auto views_ahead = setup_.byzantine_count > 0 ? static_cast<std::int64_t>(2 * deployment_.size()) : 0;
  const std::int64_t settle_ms = kSettleMs + 60 * setup_.delta_ms + views_ahead * kViewMs;
  settle(settle_ms);
  const std::uint64_t batches = deployment_.batches_written();
  const std::uint64_t packets = world_.packets_sent();
  deployment_.run_for(kQuietMs);
  if (world_.packets_sent() != packets)
    throw Violation("Q1", std::to_string(world_.packets_sent() - packets) + " frames are sent without work;" +
                              deployment_.describe_nodes());
  if (deployment_.batches_written() != batches) throw Violation("Q1", "something is written without work");
  result_.active_ms -= world_.now_ms() - start_ms;
}

// Checks every honest validator's log, state and evidence, and that its checkpoint covers what was final a minute ago.
void Run::check_ends() {
  const LogSize covered = deployment_.oracle.log().size();
  settle(kSettleMs);
  for (NodeId id = 0; id < deployment_.size(); ++id) {
    if (!deployment_.active(id) || !deployment_.honest(id)) continue;
    const Node& node = deployment_.node(id);
    deployment_.oracle.compare(id, node.state());
    const auto evidence = deployment_.node(id).disk().store().evidence();
    deployment_.oracle.check_evidence(id, evidence);
    result_.evidence += evidence.size();
    if (node.checkpoint().size < covered)
      throw Violation("L1", "the checkpoint of node " + std::to_string(id) + " covers " +
                                std::to_string(node.checkpoint().size.value) + " of " + std::to_string(covered.value) +
                                " leaves;" + deployment_.describe_nodes());
  }
}

// Checks that each node eventually signs its whole log, even if a block arrives while it is delaying a checkpoint
// signature.
void Run::check_signatures() {
  for (int i = 0; i < kPairs; ++i) {
    deployment_.submit_certificate();
    deployment_.run_for(world_.random().between(1, kPairGapMsMax));
    deployment_.submit_certificate();
    deployment_.run_for(kSignedMs);
    for (NodeId id = 0; id < deployment_.size(); ++id) {
      if (!deployment_.active(id)) continue;
      const LogSize own = deployment_.node(id).signed_size();
      if (own != deployment_.oracle.log().size())
        throw Violation("L1", "node " + std::to_string(id) + " signed " + std::to_string(own.value) + " of " +
                                  std::to_string(deployment_.oracle.log().size().value) + " leaves;" +
                                  deployment_.describe_nodes());
    }
  }
}

RunResult Run::result() {
  try {
    start();
    if (!options_.calm) chaos_.run();
    maybe_run_disaster();
    heal();
    require_finality();
    require_quiescence();
    deployment_.submit_certificate();
    require_finality();
    check_ends();
    if (options_.calm && options_.broken == Broken::kNothing) check_signatures();
    require_quiescence();
  } catch (const Violation& violation) {
    result_.violation = violation.what();
  }
  result_.trace_hash = world_.trace_hash();
  result_.final_height = deployment_.oracle.log().height().value;
  result_.events_final = deployment_.oracle.log().envelopes();
  result_.faults = world_.faults;
  result_.rollbacks_noticed = deployment_.rollbacks_noticed();
  result_.epochs_ended = deployment_.epochs_ended();
  result_.virtual_ms = world_.now_ms();
  result_.active_ms += world_.now_ms();
  return result_;
}

}  // namespace

std::size_t draw_replicas(std::uint64_t seed) {
  constexpr simulation::ReplicaRange kRanges[] = {{40, 2, 3},   {640, 4, 4}, {280, 5, 10},
                                                  {35, 11, 22}, {4, 23, 46}, {1, 47, 85}};
  return simulation::draw_from(seed, kRanges);
}

RunResult run(const RunOptions& options) {
  const bool any = options.replicas == simulation::kAnyReplicas;
  return Run(options, any ? draw_replicas(options.seed) : options.replicas).result();
}

}  // namespace kimberlite::whole_node
