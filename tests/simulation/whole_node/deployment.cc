#include "tests/simulation/whole_node/deployment.h"

#include <algorithm>
#include <utility>

#include "kimberlite/v1/proof.pb.h"
#include "proto/base/assert.h"
#include "proto/log/block.h"
#include "proto/validators/epoch_chain.h"
#include "tests/simulation/whole_node/byzantine/byzantine_node.h"

namespace kimberlite::whole_node {

using simulation::Fault;
using simulation::Random;

namespace {

constexpr std::int64_t kFastClockMs = 3'600'000;
// The longest that an operator takes to install a key, in multiples of delta_ms.
constexpr std::int64_t kOperatorDeltas = 4;
constexpr std::int64_t kLeavingDeltas = 20;
// How often a client checks whether its envelope was lost, in multiples of delta_ms.
constexpr std::int64_t kResubmitDeltas = 20;
constexpr std::int64_t kNeverIdleIntervalMs = 60'000;
// Joining from a snapshot: the random stream's salt, the probability per node, and how long the node waits for an
// offer.
constexpr std::uint64_t kSnapshotSyncsDraw = 1869;
constexpr std::uint64_t kSnapshotSyncPerMille = 700;
constexpr std::int64_t kSnapshotWaitMs = 30'000;
constexpr std::uint64_t kJournalBytes[] = {512 * 1024, 1024 * 1024, 4096 * 1024};
constexpr std::uint64_t kKeptPerMille[] = {0, 300, 900};

Participants make_participants(const DeploymentOptions& options) {
  return Participants({.seed = options.seed,
                       .founders = options.founders,
                       .applicants = options.applicants,
                       .delta_ms = options.delta_ms,
                       .heartbeat_ms = options.heartbeat_ms,
                       .genesis_time_ms = TimeMs{kWorldBeginMs - 1'000},
                       .rules = options.rules});
}

/// Returns the height of the block that decided this epoch's validators, which is the previous epoch's last block.
Height decided_at(const Replay& log, Epoch epoch) {
  Height height = log.height();
  while (decode_block_leaf(log.record_leaf(height))->epoch >= epoch) --height.value;
  return height;
}

}  // namespace

Deployment::Deployment(const DeploymentOptions& options, simulation::World::TraceSink trace)
    : world(simulation::mix(options.seed, options.founders), options.founders + options.applicants, std::move(trace)),
      time(world),
      connections(world),
      participants(make_participants(options)),
      oracle(participants, participants.size(), time),
      setting{.world = world,
              .time = time,
              .connections = connections,
              .participants = participants,
              .oracle = oracle,
              .delta_ms = options.delta_ms,
              .heartbeat_ms = options.heartbeat_ms,
              .snapshot_every = options.snapshot_every,
              .undecided_blocks_max = options.undecided_blocks_max,
              .undecided_bytes_max = options.undecided_bytes_max,
              .broken = options.broken},
      options_(options) {
  Random& random = world.random();
  setting.journal_bytes = kJournalBytes[random.below(std::size(kJournalBytes))];
  setting.kept_per_mille = kKeptPerMille[random.below(std::size(kKeptPerMille))];
  setting.reopened_per_mille = random.chance(500) ? 100 : 0;
  setting.crash_per_mille = random.chance(500) ? 4 : 0;
  for (NodeId id = 0; id < participants.size(); ++id) {
    nodes_.push_back(std::make_unique<Node>(setting, id));
    nodes_.back()->set_wall_offset(random.between(-kNormalClockOffsetMsMax, kNormalClockOffsetMsMax));
    if (options.broken == Broken::kFastClocks) nodes_.back()->set_wall_offset(kFastClockMs);
    connections.add(*nodes_.back());
    if (id < participants.founders()) members_.insert(id);
  }
  for (std::size_t i = 0; i < faulty_max(); ++i) wrong_clocks_.insert(static_cast<NodeId>(random.below(size())));
  corrupt(options.byzantine_count);
  draw_snapshot_syncs();
  oracle.notarized_first = [this](NodeId id, const PublicKey& key, const consensus::Vote& vote) {
    return nodes_[id]->disk().notarized_first(key, vote.epoch, vote.view);
  };
  oracle.voters_changed = [this](const ledger::VotingSet& voters) { voters_changed(voters); };
  world.on_send([this](NodeId from, NodeId to, const FramePtr& frame) {
    const std::string& bytes = *frame->bytes;
    world.note(from, simulation::mix(std::hash<std::string>()(bytes), to),
               [&] { return "to " + std::to_string(to) + ": " + describe_frame(bytes); });
    oracle.sent(from, frame->from, frame->bytes);
  });
}

void Deployment::corrupt(std::size_t byzantine_count) {
  while (impaired_.size() < byzantine_count) {
    const auto id = static_cast<NodeId>(world.random().below(participants.founders()));
    if (!honest(id)) continue;
    const auto submit = [this, id](const std::string& envelope) {
      world.after(0, [this, id, envelope] {
        if (nodes_[id]->started()) nodes_[id]->submit(envelope, [](const runtime::SubmitResult&) {});
      });
    };
    const ByzantineEnvironment environment{world,
                                           connections,
                                           participants,
                                           oracle.log(),
                                           options_.delta_ms,
                                           options_.snapshot_every > 0,
                                           options_.broken == Broken::kAnySnapshot,
                                           options_.broken == Broken::kAnyRange,
                                           options_.byzantine_idle,
                                           submit};
    nodes_[id]->set_interceptor(std::make_unique<ByzantineNode>(environment, id, coalition));
    if (options_.broken != Broken::kUndeclaredByzantine) oracle.mark_byzantine(id);
    impair(id);
  }
}

// Chooses which nodes join from a snapshot when they have no store. It uses a separate random stream, so other choices
// are unaffected.
void Deployment::draw_snapshot_syncs() {
  if (options_.snapshot_every == 0) return;
  Random random(simulation::mix(options_.seed, kSnapshotSyncsDraw));
  for (NodeId id = 0; id < size(); ++id)
    if (random.chance(kSnapshotSyncPerMille) && honest(id)) by_snapshot_.insert(id);
}

bool Deployment::any_snapshot_exists() const {
  return std::ranges::any_of(nodes_, [](const auto& one) { return one->disk().has_snapshot(); });
}

bool Deployment::snapshot_is_offered(NodeId to) const {
  return std::ranges::any_of(connections.peers_of(to), [this, least = nodes_[to]->imported()](const PublicKey& peer) {
    const auto at = connections.find(peer);
    return at && honest(*at) && active(*at) && nodes_[*at]->started() &&
           nodes_[*at]->snapshot_size() >= std::optional(least);
  });
}

// A joining node that is offered no useful snapshot looks for the other nodes' current keys. If that does not help, it
// starts from the genesis document. This stands in for node/runtime/daemon/snapshot_start.cc, which needs sockets.
void Deployment::watch_snapshot_join(NodeId id, bool has_discovered) {
  world.after(kSnapshotWaitMs, [this, id, has_discovered, life = nodes_[id]->incarnation()] {
    Node& one = *nodes_[id];
    if (!one.joining() || one.incarnation() != life) return;
    if (snapshot_is_offered(id)) return watch_snapshot_join(id, false);
    if (!has_discovered) {
      discover_validators(id);
      return watch_snapshot_join(id, true);
    }
    one.stop();
    one.sync_by_snapshot(false);
    one.start();
  });
}

NodeId Deployment::leader_seen_by(NodeId id) const {
  if (!nodes_[id]->started()) return id;
  const auto status = nodes_[id]->status();
  const ValidatorSet* voters = oracle.log().voters(status.epoch);
  if (voters == nullptr || status.replica.leader >= voters->size()) return id;
  return participants.id_of((*voters)[status.replica.leader].participant);
}

void Deployment::start(NodeId id) {
  if (!members_.contains(id) || dead_.contains(id) || nodes_[id]->up()) return;
  nodes_[id]->sync_by_snapshot(by_snapshot_.contains(id) && any_snapshot_exists());
  nodes_[id]->start();
  if (nodes_[id]->joining()) watch_snapshot_join(id, false);
}

void Deployment::start_all() {
  for (NodeId id = 0; id < size(); ++id) start(id);
  if (options_.broken == Broken::kNeverIdle) submit_forever();
}

void Deployment::submit_forever() {
  if (nodes_.front()->started())
    nodes_.front()->submit(participants.issue(0, 1, time.true_wall_ms()), [](const runtime::SubmitResult&) {});
  world.after(kNeverIdleIntervalMs, [this] { submit_forever(); });
}

void Deployment::jump_clock(NodeId id, std::int64_t ahead_ms) {
  nodes_[id]->jump_clock(ahead_ms);
  if (wrong_clocks_.contains(id)) nodes_[id]->set_wall_offset(world.random().chance(500) ? ahead_ms : -ahead_ms);
}

void Deployment::correct_clocks() {
  for (const NodeId id : wrong_clocks_) nodes_[id]->set_wall_offset(0);
}

void Deployment::lose_disk(NodeId id) {
  Node& one = *nodes_[id];
  if (one.up()) one.crash();
  const bool everything = world.random().chance(500);
  world.note(id, everything ? 1 : 0, [&] { return std::string(everything ? "DISK is lost" : "JOURNALS are lost"); });
  if (!everything) one.disk().lose_journals();
  const PublicKey key = everything ? destroy_disk(id) : participants.new_key(id);
  wanted_keys_.insert_or_assign(id, key);
  register_key(id);
}

PublicKey Deployment::destroy_disk(NodeId id) {
  Node& one = *nodes_[id];
  one.disk().lose_all();
  lost_keys_.insert(one.used_keys().begin(), one.used_keys().end());
  oracle.disk_lost(id);
  one.set_key(participants.new_key(id));
  return one.configured_key();
}

void Deployment::wipe_disk(NodeId id) {
  Node& one = *nodes_[id];
  if (one.up()) one.crash();
  world.faults.add(Fault::kRolledBack);
  world.note(id, 0, [] { return std::string("DISK is wiped, but the key stays"); });
  one.disk().lose_all();
  // A vote that no connected peer holds stays unnoticed, so the node counts as faulty.
  for (const PublicKey& key : one.used_keys()) oracle.rolled_back(id, key);
  rolled_back_.emplace(one.configured_key(), id);
  impair(id);
}

void Deployment::lose_store(NodeId id) {
  Node& one = *nodes_[id];
  if (one.up()) one.crash();
  world.faults.add(Fault::kStoreLost);
  world.note(id, 0, [] { return std::string("STORE is lost"); });
  one.disk().lose_store();
  if (options_.broken == Broken::kJournalWithStore) one.disk().lose_journals();
  excuse_store(id);
}

void Deployment::excuse_store(NodeId id) {
  oracle.disk_lost(id);
  storeless_.insert(id);
  impair(id);
}

void Deployment::rot_store(NodeId id, Random& random) {
  Node& one = *nodes_[id];
  if (one.joining()) return;
  if (one.up()) one.crash();
  world.faults.add(Fault::kStoreCorruption);
  world.note(id, 0, [] { return std::string("STORE rots"); });
  one.disk().rot_store(random);
  excuse_store(id);
}

void Deployment::damage_journal(NodeId id, Random& random) {
  Node& one = *nodes_[id];
  if (!one.up() || one.joining()) return;  // Each start repairs the damaged copy, so both are never damaged at once.
  one.crash();
  world.faults.add(Fault::kJournalDamaged);
  world.note(id, 0, [] { return std::string("JOURNAL is damaged in one copy"); });
  one.disk().damage_journal(one.key(), random, options_.broken == Broken::kRottenJournals);
}

void Deployment::clear_store_impairments() {
  for (const NodeId id : storeless_) impaired_.erase(id);
}

void Deployment::back_up(NodeId id) {
  if (nodes_[id]->up() && !nodes_[id]->joining()) nodes_[id]->disk().back_up();
}

bool Deployment::has_backup(NodeId id) const {
  return nodes_[id]->disk().has_backup();
}

void Deployment::roll_back(NodeId id) {
  Node& one = *nodes_[id];
  if (one.up()) one.crash();
  world.note(id, 0, [] { return std::string("DISK is put back to its backup"); });
  one.disk().restore();
  oracle.rolled_back(id, one.configured_key());
  rolled_back_.emplace(one.configured_key(), id);
}

std::uint64_t Deployment::rollbacks_noticed() const {
  return static_cast<std::uint64_t>(std::ranges::count_if(
      rolled_back_, [this](const auto& one) { return nodes_[one.second]->disk().key_retired(one.first); }));
}

void Deployment::set_speeds(std::int64_t disk_ms_max, std::int64_t execute_ms_max) {
  setting.disk_ms_max = disk_ms_max;
  setting.execute_ms_max = execute_ms_max;
}

void Deployment::connect(NodeId a, NodeId b) {
  if (a != b) connections.refresh(a);
}

void Deployment::run_for(std::int64_t ms) {
  const std::int64_t end_ms = world.now_ms() + ms;
  world.after(ms, [] {});  // Advances time even if no node is up and the event queue is empty.
  world.run_until(end_ms);
}

// ---- Operators ----

// Called in the middle of a node's step, so all reactions are scheduled for later.
void Deployment::voters_changed(const ledger::VotingSet& voters) {
  const Height closed = decided_at(oracle.log(), voters.epoch);
  std::set<NodeId> named;
  for (const Validator& validator : voters.validators.all()) {
    const NodeId id = participants.id_of(validator.participant);
    named.insert(id);
    if (nodes_[id]->configured_key() == validator.key && members_.contains(id)) continue;
    world.after(world.random().between(0, kOperatorDeltas * options_.delta_ms),
                [this, id, key = validator.key, closed] { give_key(id, key, closed); });
  }
  for (const NodeId id : members_)
    if (!named.contains(id))
      world.after(world.random().between(0, kLeavingDeltas * options_.delta_ms), [this, id] { withdraw(id); });
  std::erase_if(wanted_keys_, [&](const auto& wanted) {
    return std::ranges::any_of(voters.validators.all(),
                               [&](const Validator& validator) { return validator.key == wanted.second; });
  });
}

bool Deployment::epoch_end_is_known_without(NodeId id, Height closed) const {
  std::size_t others = 0;
  std::size_t know = 0;
  for (const NodeId other : members_) {
    if (other == id) continue;
    ++others;
    if (impaired_.contains(other) || dead_.contains(other) || oracle.reported_by(other) >= closed) ++know;
  }
  return know >= std::min(others, quorum(options_.founders));
}

void Deployment::give_key(NodeId id, const PublicKey& key, Height closed) {
  const auto& newest = oracle.log().newest_voters().validators;
  if (!newest.index_of(key) || lost_keys_.contains(key)) {  // The key has been or will be replaced.
    next_keys_.erase(id);
    return;
  }
  // The old key's votes are needed until enough nodes know that the epoch has ended (deploy/manual/operations/keys.md).
  if (!epoch_end_is_known_without(id, closed)) {
    world.after(kOperatorDeltas * options_.delta_ms, [this, id, key, closed] { give_key(id, key, closed); });
    return;
  }
  next_keys_.erase(id);
  members_.insert(id);
  Node& one = *nodes_[id];
  const bool runs = one.up() && one.key() == key;
  one.set_key(key);
  if (runs) return;
  if (one.up() && world.random().chance(500))
    one.stop();
  else if (one.up())
    one.crash();
  start(id);
}

void Deployment::withdraw(NodeId id) {
  members_.erase(id);
  if (nodes_[id]->up()) nodes_[id]->stop();
}

void Deployment::register_key(NodeId id) {
  const auto wanted = wanted_keys_.find(id);
  const auto at = pick_available_node();
  if (wanted == wanted_keys_.end() || !at) return;
  submit_at(*at, participants.register_node(id, wanted->second, time.true_wall_ms()), [this, id](const auto& result) {
    if (result.outcome != runtime::Outcome::kRefused) return;
    world.after(kOperatorDeltas * options_.delta_ms, [this, id] { register_key(id); });
  });
}

void Deployment::repeat_registrations() {
  const auto wanted = wanted_keys_;
  for (const auto& [id, key] : wanted) register_key(id);
}

void Deployment::discover_validators() {
  for (NodeId id = 0; id < size(); ++id)
    if (nodes_[id]->started() && nodes_[id]->lacks_peers()) discover_validators(id);
}

// Stands in for runtime::ValidatorDiscovery, which uses sockets and tries all addresses in turn.
void Deployment::discover_validators(NodeId id) {
  const storage::Snapshot* newest = nullptr;
  for (NodeId other = 0; other < size(); ++other) {
    const Node& source = *nodes_[other];
    if (!honest(other) || !source.started() || !source.has_peer(nodes_[id]->key())) continue;
    if (world.is_cut(id, other) || world.is_cut(other, id)) continue;
    if (newest == nullptr || source.state().tip().height > newest->tip().height) newest = &source.state();
  }
  if (newest == nullptr) return;
  EpochSets epochs{{participants.genesis().validators}, {}, {}};
  while (const auto bytes = newest->epoch_link(Epoch{epochs.sets.size()})) {
    v1::EpochLink link;
    if (!link.ParseFromString(*bytes) || !extend_epoch_chain(participants.genesis(), epochs, link))
      throw simulation::Violation("S1", "a stored epoch link is invalid");
  }
  nodes_[id]->discovered(std::move(epochs));
}

// ---- Clients ----

std::optional<NodeId> Deployment::pick_available_node() {
  std::vector<NodeId> open;
  for (NodeId id = 0; id < size(); ++id)
    if (honest(id) && nodes_[id]->started() && !nodes_[id]->paused()) open.push_back(id);
  if (open.empty()) return std::nullopt;
  return open[world.random().below(open.size())];
}

void Deployment::submit_at(NodeId at, const std::string& envelope,
                           std::function<void(const runtime::SubmitResult&)> on_result) {
  const Digest id = (*open_envelope(envelope, participants.genesis().chain_id))->id();
  world.note(at, simulation::mix(id.bytes[0], id.bytes[1]), [&] { return "CLIENT hands in " + id.hex().substr(0, 8); });
  nodes_[at]->submit(envelope, [this, at, id, answered = std::move(on_result)](const runtime::SubmitResult& result) {
    oracle.responded(at, id, result);
    if (result.outcome == runtime::Outcome::kRefused) {
      world.note(at, id.bytes[0], [&] {
        return "REFUSES " + id.hex().substr(0, 8) + ": " + std::string(reason_name(result.refusal.reason)) + " " +
               result.refusal.message.text();
      });
    }
    answered(result);
  });
}

void Deployment::submit_somewhere() {
  if (world.random().chance(options_.changes_per_mille))
    submit_change();
  else
    submit_certificate();
}

void Deployment::submit_certificate() {
  const auto at = pick_available_node();
  if (!at) return;
  const auto exporter = static_cast<NodeId>(world.random().below(participants.founders()));
  const auto others = world.random().below(participants.founders() - 1);
  const auto importer = static_cast<NodeId>((exporter + 1 + others) % participants.founders());
  const std::string envelope = participants.issue(exporter, importer, time.true_wall_ms());
  const Digest id = (*open_envelope(envelope, participants.genesis().chain_id))->id();
  required_.emplace(id, envelope);
  world.after(kResubmitDeltas * options_.delta_ms, [this, id] { resubmit_if_lost(id); });
  submit_at(*at, envelope, [this, id, node = *at](const runtime::SubmitResult& result) {
    // Until the first block, a node with a slow clock can conclude that the network has not begun.
    if (wrong_clocks_.contains(node) && result.refusal.field == "genesis_time") return;
    if (result.outcome == runtime::Outcome::kRefused && required_.contains(id) &&
        result.refusal.reason != Reason::UNAVAILABLE && result.refusal.reason != Reason::OVERLOADED)
      throw simulation::Violation("L1", "an acceptable event is refused: " + result.refusal.message.text());
  });
}

void Deployment::resubmit_if_lost(const Digest& envelope) {
  const auto demand = required_.find(envelope);
  if (demand == required_.end() || oracle.log().find(envelope)) return;
  world.after(kResubmitDeltas * options_.delta_ms, [this, envelope] { resubmit_if_lost(envelope); });
  const auto at = pick_available_node();
  if (at && !is_in_a_pool(envelope)) submit_at(*at, demand->second, [](const runtime::SubmitResult&) {});
}

bool Deployment::is_in_a_pool(const Digest& envelope) const {
  for (NodeId at = 0; at < size(); ++at)
    if (active(at) && !impaired_.contains(at) && nodes_[at]->holds(envelope)) return true;
  return false;
}

void Deployment::submit_change() {
  const auto at = pick_available_node();
  if (!at) return;
  world.faults.add(Fault::kValidatorChange);
  const auto ignore = [](const runtime::SubmitResult&) {};
  const TimeMs now = time.true_wall_ms();
  const auto id = static_cast<NodeId>(world.random().below(size()));
  const bool applicant = id >= participants.founders();
  if (!applicant || (members_.contains(id) && world.random().chance(300))) {
    // Reuse the pending key until the node has installed it.
    if (!next_keys_.contains(id)) next_keys_.emplace(id, participants.new_key(id));
    return submit_at(*at, participants.register_node(id, next_keys_.at(id), now), ignore);
  }
  // A participant that has withdrawn is never readmitted.
  if (members_.contains(id)) {
    leaving_.insert(id);
    return submit_at(*at, participants.withdraw(id, now), ignore);
  }
  if (!leaving_.contains(id)) submit_at(*at, participants.admit(id, participants.new_key(id), now), ignore);
}

void Deployment::require_only_pooled() {
  std::erase_if(required_, [this](const auto& demand) { return !is_in_a_pool(demand.first); });
}

// ---- Progress checks ----

bool Deployment::active(NodeId id) const {
  return nodes_[id]->up() && !nodes_[id]->joining() && votes(id);
}

bool Deployment::votes(NodeId id) const {
  return nodes_[id]->up() && oracle.log().newest_voters().validators.index_of(nodes_[id]->key()).has_value();
}

bool Deployment::everything_final() const {
  for (NodeId id = 0; id < size(); ++id) {
    if (!honest(id) || !votes(id)) continue;
    if (nodes_[id]->joining() || nodes_[id]->state().tip().height < oracle.log().height()) return false;
  }
  return std::ranges::all_of(required_,
                             [this](const auto& demand) { return oracle.log().find(demand.first).has_value(); });
}

std::string Deployment::describe_nodes() const {
  std::string words;
  for (NodeId id = 0; id < size(); ++id) {
    words += "\n  node " + std::to_string(id) + " of " + participants.code(id) + ": ";
    if (nodes_[id]->joining()) {
      words += "is building its store, has " + std::to_string(nodes_[id]->imported().value) + " leaves";
      continue;
    }
    if (!nodes_[id]->started()) {
      words += members_.contains(id) ? "down" : "not a member";
      continue;
    }
    const auto status = nodes_[id]->status();
    words += "epoch " + std::to_string(status.epoch.value) + ", height " +
             std::to_string(nodes_[id]->state().tip().height.value) + ", view " +
             std::to_string(status.replica.view.value) + ", pool " + std::to_string(status.pool_envelopes) + ", " +
             (status.votes ? "votes" : "follows") + ", " + (active(id) ? "" : "not a validator, ") +
             (impaired_.contains(id) ? honest(id) ? "impaired, " : "lies, " : "") + status.why + " / " +
             status.replica.wait_reason;
  }
  return words;
}

std::uint64_t Deployment::batches_written() const {
  std::uint64_t sum = 0;
  for (const auto& one : nodes_) sum += one->batches_written();
  return sum;
}

}  // namespace kimberlite::whole_node
