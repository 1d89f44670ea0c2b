// Faults that corrupt, truncate or delete stores and journals. Each is healed as
// deploy/manual/operations/recover.md instructs.
#include <signal.h>

#include <algorithm>
#include <fstream>

#include "tests/cluster/chaos/exit_monitor.h"
#include "tests/cluster/chaos/fault.h"

namespace kimberlite::chaos {
namespace {

namespace fs = std::filesystem;

/// Returns the store's non-empty files, sorted by name.
std::vector<fs::path> store_files(const fs::path& store) {
  std::vector<fs::path> files;
  for (const auto& item : fs::directory_iterator(store)) {
    // Skip RocksDB's text log, which the node never reads.
    const bool text = item.path().filename().string().starts_with("LOG");
    if (item.is_regular_file() && item.file_size() > 0 && !text) files.push_back(item.path());
  }
  std::ranges::sort(files);
  return files;
}

void flip_bits(const fs::path& file, SeededRandom& random) {
  constexpr int kBits = 8;
  std::fstream stream(file, std::ios::in | std::ios::out | std::ios::binary);
  const auto size = static_cast<std::int64_t>(fs::file_size(file));
  for (int i = 0; i < kBits; ++i) {
    const std::int64_t at = random.between(0, size - 1);
    stream.seekg(at);
    const char byte = static_cast<char>(stream.get() ^ (1 << random.between(0, 7)));
    stream.seekp(at);
    stream.put(byte);
  }
}

void cut_short(const fs::path& file, SeededRandom& random) {
  fs::resize_file(file,
                  static_cast<std::uintmax_t>(random.between(0, static_cast<std::int64_t>(fs::file_size(file)) - 1)));
}

/// Restarts the node with an empty store, so that it fetches and verifies the log from its peers. It keeps its vote
/// journal, so it may continue to vote.
Result<void> rebuild_store(Testbed& testbed, std::size_t node) {
  const std::string& code = testbed.code(node);
  if (testbed.network().runs(code)) testbed.network().signal(code, SIGKILL);
  testbed.begin_incarnation(node);
  fs::remove_all(testbed.data(node) / "store");
  testbed.network().start(code);
  return {};
}

Result<ActiveFault> damage(Testbed& testbed, SeededRandom& random, const std::string& how,
                           void (*harm)(const fs::path& file, SeededRandom& random)) {
  const auto node = random.pick_nodes(1, testbed.nodes()).front();
  const std::string& code = testbed.code(node);
  testbed.network().signal(code, SIGKILL);
  const auto files = store_files(testbed.data(node) / "store");
  const auto& file = files.at(static_cast<std::size_t>(random.between(0, static_cast<std::int64_t>(files.size()) - 1)));
  testbed.begin_incarnation(node);
  const ExitMonitor monitor(testbed, node);
  harm(file, random);
  // The node may refuse to start, stop when it hits the damage, or never read the damaged part. It must not return
  // wrong data, which the checker would detect.
  testbed.network().start(code);
  return ActiveFault{.what = describe(file.filename().string() + " " + how + ":", testbed, {node}),
                     .affected = {node},
                     .heal = [&testbed, node, monitor]() -> Result<void> {
                       TRY(monitor.check_exit_reason());
                       return rebuild_store(testbed, node);
                     }};
}

Result<ActiveFault> rot(Testbed& testbed, SeededRandom& random) {
  return damage(testbed, random, "with flipped bits", flip_bits);
}

Result<ActiveFault> truncate(Testbed& testbed, SeededRandom& random) {
  return damage(testbed, random, "cut short", cut_short);
}

Result<ActiveFault> lose_store(Testbed& testbed, SeededRandom& random) {
  const auto node = random.pick_nodes(1, testbed.nodes()).front();
  TRY(rebuild_store(testbed, node));
  return ActiveFault{.what = describe("store lost:", testbed, {node}),
                     .affected = {node},
                     .heal = []() -> Result<void> { return {}; }};
}

// A node without its journal must not vote. The journal is restored afterwards, and is still complete because the node
// cast no vote in between.
Result<ActiveFault> lose_journal(Testbed& testbed, SeededRandom& random) {
  constexpr std::int64_t kResponseTimeoutMs = 30'000;
  const auto node = random.pick_nodes(1, testbed.nodes()).front();
  const std::string& code = testbed.code(node);
  const auto journal = testbed.network().journal_file(code);
  const auto aside = testbed.data(node) / "journal.aside";
  testbed.network().signal(code, SIGKILL);
  fs::rename(journal, aside);
  testbed.network().start(code);
  if (!testbed.network().wait_ready(code, kResponseTimeoutMs, false))
    return fail(Reason::JOURNAL_MISSING, code, "does not serve readers without its journal");
  const auto status = testbed.network().client(code).status();
  if (!status || status->why().find("JOURNAL_MISSING") == std::string::npos) {
    return fail(Reason::JOURNAL_MISSING, code,
                "does not report that it is a follower: " + (status ? status->why() : status.error().to_string()));
  }
  return ActiveFault{.what = describe("journal lost:", testbed, {node}),
                     .affected = {node},
                     .heal = [&testbed, node, journal, aside]() -> Result<void> {
                       testbed.network().signal(testbed.code(node), SIGKILL);
                       if (fs::exists(journal))
                         return fail(Reason::JOURNAL_MISSING, testbed.code(node), "created a new vote journal");
                       fs::rename(aside, journal);
                       testbed.network().start(testbed.code(node));
                       return {};
                     }};
}

}  // namespace

std::vector<FaultKind> store_fault_kinds() {
  return {
      {"store-rot", Need::kNothing, "bits flipped in a file of the store; rebuilt from peers", rot},
      {"store-cut-short", Need::kNothing, "a file of the store truncated; rebuilt from peers", truncate},
      {"store-lost", Need::kNothing, "started with an empty store", lose_store},
      {"journal-lost", Need::kNothing, "the node starts without its vote journal, and must serve reads but not vote",
       lose_journal},
  };
}

}  // namespace kimberlite::chaos
