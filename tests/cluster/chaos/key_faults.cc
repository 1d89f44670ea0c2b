// Faults after which a node no longer knows every vote of its key: a lost disk, a restored old backup, or a second
// machine with the same key. The key must never vote again and the log must not fork. Each fault is healed with a new
// key.
#include <fcntl.h>
#include <signal.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <system_error>

#include "proto/block.h"
#include "tests/cluster/chaos/calls.h"
#include "tests/cluster/chaos/fault.h"
#include "tests/cluster/chaos/key_change.h"

namespace kimberlite::chaos {
namespace {

namespace fs = std::filesystem;

constexpr std::int64_t kKeyTimeoutMs = 60'000;
/// Number of blocks that a node votes for after its backup is taken.
constexpr std::uint64_t kBlocksForgotten = 5;

Result<v1::GetStatusResponse> status_of(Stage& stage, std::size_t node) {
  return cli::NodeClient(stage.network().address(stage.code(node)), kQuickResponseMs).status();
}

/// Fails if the node reports that it is a validator. A node that does not respond passes.
Result<void> must_not_vote(Stage& stage, std::size_t node) {
  const auto status = status_of(stage, node);
  if (!status || !status->validator()) return {};
  return fail(Reason::JOURNAL_ROLLED_BACK, stage.code(node), "votes with a key whose votes it has lost");
}

/// Waits until the node reports that its key is retired. Fails as soon as `meanwhile` fails.
Result<void> wait_retired(Stage& stage, std::size_t node, const std::function<Result<void>()>& meanwhile) {
  Result<void> held;
  std::string why;
  const bool retired = cluster::wait_until(kKeyTimeoutMs, [&] {
    held = meanwhile();
    const auto status = status_of(stage, node);
    why = status ? status->why() : status.error().to_string();
    return !held || why.find(reason_name(Reason::JOURNAL_ROLLED_BACK)) != std::string::npos;
  });
  if (!held || retired) return held;
  return fail(Reason::JOURNAL_ROLLED_BACK, stage.code(node), "does not say that its key is retired: " + why);
}

/// Waits until the node reports that its key is retired. Fails if it reports being a validator first.
Result<void> must_retire(Stage& stage, std::size_t node) {
  return wait_retired(stage, node, [&] { return must_not_vote(stage, node); });
}

/// Like must_retire(), but the node may act as a validator until its peers reveal the votes that it has forgotten.
Result<void> must_notice(Stage& stage, std::size_t node) {
  return wait_retired(stage, node, []() -> Result<void> { return {}; });
}

/// Checks that a node with a retired key still follows the log.
Result<void> must_follow(Stage& stage, std::size_t node) {
  TRY_ASSIGN(const auto others, status_of(stage, (node + 1) % stage.nodes()));
  const bool follows = cluster::wait_until(kKeyTimeoutMs, [&] {
    const auto status = status_of(stage, node);
    return status && status->final_height() >= others.final_height();
  });
  if (follows) return {};
  return fail(Reason::UNAVAILABLE, stage.code(node),
              "does not reach height " + std::to_string(others.final_height()) + " as a follower");
}

/// Checks that the key stays retired across a restart, and then replaces it.
Result<void> heal_retired(Stage& stage, std::size_t node) {
  TRY(must_retire(stage, node));
  stop(stage, node);
  stage.network().start(stage.code(node));
  TRY(must_retire(stage, node));
  TRY(must_follow(stage, node));
  return replace_key(stage, node);
}

/// Waits until a new block proposed by the node is final. The log then proves that its key has voted.
Result<void> wait_for_own_block(Stage& stage, std::size_t node) {
  const std::string& code = stage.code(node);
  auto& client = stage.network().client(code);
  TRY_ASSIGN(const auto begin, client.status());
  std::uint64_t next = begin.log_size();
  bool found = false;
  cluster::wait_until(kKeyTimeoutMs, [&] {
    const auto status = client.status();
    if (!status || status->log_size() <= next) return false;
    const auto read = client.watch(next, [&](const v1::WatchResponse& response) {
      const auto record = decode_block_leaf(response.leaf());
      found = record && record->proposer == code;
      return ++next < status->log_size() && !found;
    });
    return read && found;
  });
  return found ? Result<void>{} : fail(Reason::UNAVAILABLE, code, "no block of its making becomes final");
}

void remove_contents(const fs::path& folder) {
  for (const auto& item : fs::directory_iterator(folder)) fs::remove_all(item.path());
}

// The log shows that the key has proposed a block, so the wiped node detects the loss before it votes.
Result<ActiveFault> lose_disk(Stage& stage, Chance& chance) {
  const auto node = chance.some(1, stage.nodes()).front();
  TRY(wait_for_own_block(stage, node));
  stop(stage, node);
  stage.begin_life(node);
  remove_contents(stage.data(node));
  stage.network().start(stage.code(node));
  return ActiveFault{.what = describe("disk lost:", stage, {node}),
                     .affected = {node},
                     .tick = [&stage, node] { return must_not_vote(stage, node); },
                     .heal = [&stage, node] { return heal_retired(stage, node); }};
}

/// Stops the node, copies its data folder and restarts it. Returns the copy's path.
fs::path back_up(Stage& stage, std::size_t node) {
  const auto backup = stage.network().node_folder(stage.code(node)) / "backup";
  stop(stage, node);
  fs::copy(stage.data(node), backup, fs::copy_options::recursive);
  stage.network().start(stage.code(node));
  return backup;
}

/// Syncs the file system, as an operator must after restoring a backup. Otherwise a later power cut could lose the
/// restored files, which the store never rewrites.
void sync_disk(const fs::path& folder) {
  const int opened = open(folder.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC);
  const bool synced = opened >= 0 && syncfs(opened) == 0;
  if (opened >= 0) close(opened);
  if (!synced) throw std::system_error(errno, std::generic_category(), folder.string());
}

/// Returns the highest final height among the nodes that are not paused.
std::uint64_t height_without(Stage& stage, const std::vector<std::size_t>& paused) {
  std::uint64_t highest = 0;
  for (std::size_t node = 0; node < stage.nodes(); ++node) {
    if (std::ranges::count(paused, node) > 0) continue;
    if (const auto status = status_of(stage, node)) highest = std::max(highest, status->final_height());
  }
  return highest;
}

/// Lets the node vote for a few blocks, and then restores its backup. REQUIRES: no block above `height` can be final
/// without this node's vote, so that every later certificate contains its signature.
Result<void> roll_back(Stage& stage, std::size_t node, std::uint64_t height, const fs::path& backup) {
  const bool voted = cluster::wait_until(kKeyTimeoutMs, [&] {
    const auto status = status_of(stage, node);
    return status && status->final_height() >= height + kBlocksForgotten;
  });
  if (!voted) return fail(Reason::UNAVAILABLE, stage.code(node), "nothing is decided with its vote");
  stage.recorder().excuse(stage.network().node_key(stage.code(node)));
  stop(stage, node);
  stage.begin_life(node);
  remove_contents(stage.data(node));
  fs::copy(backup, stage.data(node), fs::copy_options::recursive);
  sync_disk(stage.data(node));
  fs::remove_all(backup);
  stage.network().start(stage.code(node));
  return {};
}

// Pauses just enough other nodes that every quorum needs the victim. Otherwise the certificates that it later receives
// might all lack its vote. It could then detect the rollback only from a later block of its own, which need not exist.
Result<ActiveFault> put_backup_back(Stage& stage, Chance& chance) {
  auto drawn = chance.some(stage.nodes() - quorum(stage.nodes()) + 1, stage.nodes());
  const auto node = drawn.back();
  drawn.pop_back();
  const std::string& code = stage.code(node);
  const auto backup = back_up(stage, node);
  if (!stage.network().wait_ready(code, kKeyTimeoutMs)) return fail(Reason::UNAVAILABLE, code, "not ready in time");
  for (const auto paused : drawn) stage.network().signal(stage.code(paused), SIGSTOP);
  auto noticed = roll_back(stage, node, height_without(stage, drawn), backup);
  if (noticed) noticed = must_notice(stage, node);
  for (const auto paused : drawn) stage.network().signal(stage.code(paused), SIGCONT);
  TRY(noticed);
  return ActiveFault{.what = describe("started on an old backup:", stage, {node}),
                     .affected = {node},
                     .quorum_since_us = now_us(),
                     .tick = [&stage, node] { return must_not_vote(stage, node); },
                     .heal = [&stage, node] { return heal_retired(stage, node); }};
}

/// Returns the node with the smallest key. That node initiates all its connections, so peers also accept a second
/// process with its key.
std::size_t node_with_smallest_key(Stage& stage) {
  std::vector<std::pair<PublicKey, std::size_t>> keys;
  for (std::size_t node = 0; node < stage.nodes(); ++node)
    keys.emplace_back(stage.network().node_key(stage.code(node)), node);
  return std::ranges::min(keys).second;
}

Result<void> must_run(Stage& stage, const std::string& name) {
  const auto ended = stage.network().reap(name);
  if (!ended) return {};
  return fail(Reason::UNAVAILABLE, name, "ended by itself with wait status " + std::to_string(*ended));
}

// A peer keeps only the newest connection per key, so the two processes take turns. Usually one soon sees a vote of the
// other and retires the key. If both vote in the same view before that, peers record evidence.
Result<ActiveFault> run_twice(Stage& stage, Chance& /*random*/) {
  auto& network = stage.network();
  const auto node = node_with_smallest_key(stage);
  const std::string& code = stage.code(node);
  stage.recorder().excuse(network.node_key(code));
  stop(stage, node);
  const cli::NodeAddress copy = network.copy_node(code);
  network.start(code);
  network.start(copy.name);
  return ActiveFault{.what = describe("two processes with the key of", stage, {node}),
                     .affected = {node},
                     .tick = [&stage, node, copy]() -> Result<void> {
                       cli::NodeClient client(copy, kQuickResponseMs);
                       look_at_double(stage, node, client);
                       auto runs = must_run(stage, stage.code(node));
                       return runs ? must_run(stage, copy.name) : runs;
                     },
                     .heal = [&stage, node, copy]() -> Result<void> {
                       stage.network().remove_copy(copy.name);
                       return replace_key(stage, node);
                     }};
}

}  // namespace

std::vector<FaultKind> key_fault_kinds() {
  return {
      {"disk-lost", Need::kNothing, "started with an empty folder: follows, and its key never votes again", lose_disk},
      {"old-backup", Need::kNothing, "set back to an old copy of its folder: notices, and its key never votes again",
       put_backup_back},
      {"key-twice", Need::kNothing, "a second process with the same key and a copy of all files", run_twice},
  };
}

}  // namespace kimberlite::chaos
