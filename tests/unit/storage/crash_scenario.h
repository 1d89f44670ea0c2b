// The scripted writes of the crash tests. The tests use the same script to work out what must survive.
#pragma once

#include <cstddef>
#include <filesystem>
#include <set>
#include <string>
#include <vector>

#include "storage/store.h"
#include "tests/unit/storage/forgetful_env.h"
#include "tests/unit/storage/test_chain.h"

namespace kimberlite::storage::testing {

/// One round of the script: stores bodies, commits their blocks in one batch, and optionally reopens the store.
struct CrashRound {
  std::vector<FinalBlock> blocks;
  std::vector<Store::Body> bodies;  ///< the bodies of `blocks`, plus some that never become final
  std::string finalization;
  bool reopen_after{};
};
inline constexpr int kCrashRounds = 5;

/// Returns round `number`, built on the blocks that `chain` has built so far.
CrashRound crash_round(ChainBuilder& chain, int number);

/// What a power cut left on the disk, and how many operations of the script had returned before it.
struct Crash {
  std::size_t committed{};
  std::size_t bodies_put{};
  FolderImage files;
  friend auto operator<=>(const Crash&, const Crash&) = default;
};

struct Crashes {
  std::set<Crash> distinct;  ///< Many steps leave the same files, which need to be checked only once.
  std::size_t steps{};
};

enum class CutWhile { kCreating, kCommitting, kCommittingWithoutSyncs };

/// Creates a store in `folder`, runs all rounds and closes the store. Returns the result of each of the `cuts` at each
/// file operation of the given phase.
Crashes crashes_of_script(const std::filesystem::path& folder, CutWhile phase, const std::vector<PowerCut>& cuts);

}  // namespace kimberlite::storage::testing
