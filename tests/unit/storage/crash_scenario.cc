#include "tests/unit/storage/crash_scenario.h"

#include <atomic>
#include <memory>
#include <utility>

#include "proto/base/assert.h"
#include "storage/internal/database_store.h"

namespace kimberlite::storage::testing {

CrashRound crash_round(ChainBuilder& chain, int number) {
  CrashRound round;
  const std::string name = std::to_string(number);
  for (int block = 0; block <= number % 2; ++block) {
    round.blocks.push_back(
        chain.next(2, {{"certificate/" + name, "act " + name}, {"block/" + std::to_string(block), name}}));
    const FinalBlock& built = round.blocks.back();
    round.bodies.push_back({block_digest(built.record_leaf), built.header.height, "body of " + name});
  }
  const Height height = round.blocks.back().header.height;
  round.bodies.push_back({sha256("never final", name), height, "dropped with its height"});
  round.bodies.push_back({sha256("next", name), Height{height.value + 1}, "kept until the next commit"});
  round.finalization = "finalization " + name;
  round.reopen_after = number == 2;
  return round;
}

Crashes crashes_of_script(const std::filesystem::path& folder, CutWhile phase, const std::vector<PowerCut>& cuts) {
  std::set<Crash> distinct;
  std::size_t reports = 0;
  std::atomic<std::size_t> committed{0};
  std::atomic<std::size_t> bodies_put{0};
  const auto report = [&](FolderImage files) {
    distinct.insert(Crash{committed.load(), bodies_put.load(), std::move(files)});
    ++reports;
  };
  ForgetfulEnv disk;
  std::unique_ptr<Store> store;
  const auto open = [&] {
    store.reset();
    Result<std::unique_ptr<Store>> opened = open_store(test_options(folder), disk.env());
    KIMBERLITE_ASSERT(opened, opened ? "" : opened.error().to_string());
    store = std::move(*opened);
  };
  if (phase == CutWhile::kCreating) disk.report_power_cuts(folder, cuts, report);
  open();
  if (phase == CutWhile::kCommittingWithoutSyncs) disk.ignore_syncs();
  disk.report_power_cuts(folder, phase == CutWhile::kCreating ? std::vector<PowerCut>() : cuts, report);
  for (int number = 0; number < kCrashRounds; ++number) {
    bool reopen = false;
    {
      ChainBuilder chain(store->snapshot());
      const CrashRound round = crash_round(chain, number);
      const Result<void> put = store->put_bodies(round.bodies);
      KIMBERLITE_ASSERT(put, "the script stores its bodies");
      ++bodies_put;
      const Result<void> done = store->commit(round.blocks, round.finalization);
      KIMBERLITE_ASSERT(done, "the script commits its blocks");
      ++committed;
      reopen = round.reopen_after;
    }
    if (reopen) open();
  }
  store.reset();
  return {std::move(distinct), reports / cuts.size()};
}

}  // namespace kimberlite::storage::testing
