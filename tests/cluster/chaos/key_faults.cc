// Faults after which a node no longer knows every vote of its key: a lost disk, a restored old backup, or a second
// machine with the same key. The key must never vote again and the log must not fork. Each fault is healed with a new
// key.
#include <fcntl.h>
#include <signal.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <system_error>

#include "proto/log/block.h"
#include "tests/cluster/chaos/calls.h"
#include "tests/cluster/chaos/fault.h"
#include "tests/cluster/chaos/key_change.h"

namespace kimberlite::chaos {
namespace {

namespace fs = std::filesystem;

constexpr std::int64_t kKeyTimeoutMs = 60'000;
/// Number of blocks that a node votes for after its backup is taken.
constexpr std::uint64_t kBlocksForgotten = 5;

Result<v1::GetStatusResponse> status_of(Testbed& testbed, std::size_t node) {
  return cli::NodeClient(testbed.network().address(testbed.code(node)), kQuickResponseMs).status();
}

/// Fails if the node reports that it is a validator. A node that does not respond passes.
Result<void> must_not_vote(Testbed& testbed, std::size_t node) {
  const auto status = status_of(testbed, node);
  if (!status || !status->validator()) return {};
  return fail(Reason::JOURNAL_ROLLED_BACK, testbed.code(node), "votes with a key whose votes it has lost");
}

/// Waits until the node reports that its key is retired. Fails as soon as `meanwhile` fails.
Result<void> wait_retired(Testbed& testbed, std::size_t node, const std::function<Result<void>()>& meanwhile) {
  Result<void> held;
  std::string why;
  const bool retired = cluster::wait_until(kKeyTimeoutMs, [&] {
    held = meanwhile();
    const auto status = status_of(testbed, node);
    why = status ? status->why() : status.error().to_string();
    return !held || why.find(reason_name(Reason::JOURNAL_ROLLED_BACK)) != std::string::npos;
  });
  if (!held || retired) return held;
  return fail(Reason::JOURNAL_ROLLED_BACK, testbed.code(node), "does not report that its key is retired: " + why);
}

/// Waits until the node reports that its key is retired. Fails if it reports being a validator first.
Result<void> must_retire(Testbed& testbed, std::size_t node) {
  return wait_retired(testbed, node, [&] { return must_not_vote(testbed, node); });
}

/// Like must_retire(), but the node may act as a validator until its peers reveal the votes that it has forgotten.
Result<void> must_notice(Testbed& testbed, std::size_t node) {
  return wait_retired(testbed, node, []() -> Result<void> { return {}; });
}

/// Checks that a node with a retired key still follows the log.
Result<void> must_follow(Testbed& testbed, std::size_t node) {
  TRY_ASSIGN(const auto others, status_of(testbed, (node + 1) % testbed.nodes()));
  const bool follows = cluster::wait_until(kKeyTimeoutMs, [&] {
    const auto status = status_of(testbed, node);
    return status && status->final_height() >= others.final_height();
  });
  if (follows) return {};
  return fail(Reason::UNAVAILABLE, testbed.code(node),
              "does not reach height " + std::to_string(others.final_height()) + " as a follower");
}

/// Checks that the key stays retired across a restart, and then replaces it.
Result<void> heal_retired(Testbed& testbed, std::size_t node) {
  TRY(must_retire(testbed, node));
  stop(testbed, node);
  testbed.network().start(testbed.code(node));
  TRY(must_retire(testbed, node));
  TRY(must_follow(testbed, node));
  return replace_key(testbed, node);
}

/// Waits until a new block proposed by the node is final. The log then proves that its key has voted.
Result<void> wait_for_own_block(Testbed& testbed, std::size_t node) {
  const std::string& code = testbed.code(node);
  auto& client = testbed.network().client(code);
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
  return found ? Result<void>{} : fail(Reason::UNAVAILABLE, code, "no block that it proposed became final");
}

void remove_contents(const fs::path& folder) {
  for (const auto& item : fs::directory_iterator(folder)) fs::remove_all(item.path());
}

// The key's tie is lost too, or the node would not start. The log shows that the key has proposed a block, so the wiped
// node detects the loss before it votes.
Result<ActiveFault> lose_disk(Testbed& testbed, SeededRandom& random) {
  const auto node = random.pick_nodes(1, testbed.nodes()).front();
  TRY(wait_for_own_block(testbed, node));
  stop(testbed, node);
  testbed.begin_incarnation(node);
  remove_contents(testbed.data(node));
  fs::remove_all(testbed.network().node_folder(testbed.code(node)) / "data-ids");
  testbed.network().start(testbed.code(node));
  return ActiveFault{.what = describe("disk lost:", testbed, {node}),
                     .affected = {node},
                     .tick = [&testbed, node] { return must_not_vote(testbed, node); },
                     .heal = [&testbed, node] { return heal_retired(testbed, node); }};
}

/// Stops the node, copies its data folder and restarts it. Returns the copy's path.
fs::path back_up(Testbed& testbed, std::size_t node) {
  const auto backup = testbed.network().node_folder(testbed.code(node)) / "backup";
  stop(testbed, node);
  fs::copy(testbed.data(node), backup, fs::copy_options::recursive);
  testbed.network().start(testbed.code(node));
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
std::uint64_t height_without(Testbed& testbed, const std::vector<std::size_t>& paused) {
  std::uint64_t highest = 0;
  for (std::size_t node = 0; node < testbed.nodes(); ++node) {
    if (std::ranges::count(paused, node) > 0) continue;
    if (const auto status = status_of(testbed, node)) highest = std::max(highest, status->final_height());
  }
  return highest;
}

/// Lets the node vote for a few blocks, and then restores its backup. REQUIRES: no block above `height` can be final
/// without this node's vote, so that every later certificate contains its signature.
Result<void> roll_back(Testbed& testbed, std::size_t node, std::uint64_t height, const fs::path& backup) {
  const bool voted = cluster::wait_until(kKeyTimeoutMs, [&] {
    const auto status = status_of(testbed, node);
    return status && status->final_height() >= height + kBlocksForgotten;
  });
  if (!voted) return fail(Reason::UNAVAILABLE, testbed.code(node), "no block was finalized with its vote");
  testbed.recorder().excuse(testbed.network().node_key(testbed.code(node)));
  stop(testbed, node);
  testbed.begin_incarnation(node);
  remove_contents(testbed.data(node));
  fs::copy(backup, testbed.data(node), fs::copy_options::recursive);
  sync_disk(testbed.data(node));
  fs::remove_all(backup);
  testbed.network().start(testbed.code(node));
  return {};
}

// Pauses just enough other nodes that every quorum needs the victim. Otherwise the certificates that it later receives
// might all lack its vote. It could then detect the rollback only from a later block of its own, which need not exist.
Result<ActiveFault> put_backup_back(Testbed& testbed, SeededRandom& random) {
  auto drawn = random.pick_nodes(testbed.nodes() - quorum(testbed.nodes()) + 1, testbed.nodes());
  const auto node = drawn.back();
  drawn.pop_back();
  const std::string& code = testbed.code(node);
  const auto backup = back_up(testbed, node);
  if (!testbed.network().wait_ready(code, kKeyTimeoutMs)) return fail(Reason::UNAVAILABLE, code, "not ready in time");
  for (const auto paused : drawn) testbed.network().signal(testbed.code(paused), SIGSTOP);
  auto noticed = roll_back(testbed, node, height_without(testbed, drawn), backup);
  if (noticed) noticed = must_notice(testbed, node);
  for (const auto paused : drawn) testbed.network().signal(testbed.code(paused), SIGCONT);
  TRY(noticed);
  return ActiveFault{.what = describe("started on an old backup:", testbed, {node}),
                     .affected = {node},
                     .quorum_since_us = now_us(),
                     .tick = [&testbed, node] { return must_not_vote(testbed, node); },
                     .heal = [&testbed, node] { return heal_retired(testbed, node); }};
}

/// Returns the node with the smallest key. That node initiates all its connections, so peers also accept a second
/// process with its key.
std::size_t node_with_smallest_key(Testbed& testbed) {
  std::vector<std::pair<PublicKey, std::size_t>> keys;
  for (std::size_t node = 0; node < testbed.nodes(); ++node)
    keys.emplace_back(testbed.network().node_key(testbed.code(node)), node);
  return std::ranges::min(keys).second;
}

Result<void> must_run(Testbed& testbed, const std::string& name) {
  const auto ended = testbed.network().reap(name);
  if (!ended) return {};
  return fail(Reason::UNAVAILABLE, name, "exited unexpectedly with wait status " + std::to_string(*ended));
}

// A peer keeps only the newest connection per key, so the two processes take turns. Usually one soon sees a vote of the
// other and retires the key. If both vote in the same view before that, peers record evidence.
Result<ActiveFault> run_twice(Testbed& testbed, SeededRandom& /*random*/) {
  auto& network = testbed.network();
  const auto node = node_with_smallest_key(testbed);
  const std::string& code = testbed.code(node);
  testbed.recorder().excuse(network.node_key(code));
  stop(testbed, node);
  const cli::NodeAddress copy = network.copy_node(code);
  network.start(code);
  network.start(copy.name);
  return ActiveFault{.what = describe("two processes with the key of", testbed, {node}),
                     .affected = {node},
                     .tick = [&testbed, node, copy]() -> Result<void> {
                       cli::NodeClient client(copy, kQuickResponseMs);
                       record_twin_status(testbed, node, client);
                       auto runs = must_run(testbed, testbed.code(node));
                       return runs ? must_run(testbed, copy.name) : runs;
                     },
                     .heal = [&testbed, node, copy]() -> Result<void> {
                       testbed.network().remove_copy(copy.name);
                       return replace_key(testbed, node);
                     }};
}

}  // namespace

std::vector<FaultKind> key_fault_kinds() {
  return {
      {"disk-lost", Need::kNothing, "the node starts with an empty data folder, and must never vote with its key again",
       lose_disk},
      {"old-backup", Need::kNothing,
       "the node is restored from an old backup, and must detect this and never vote with its key again",
       put_backup_back},
      {"key-twice", Need::kNothing, "a second process with the same key and a copy of all files", run_twice},
  };
}

}  // namespace kimberlite::chaos
