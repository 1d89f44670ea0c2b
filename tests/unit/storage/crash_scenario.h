// The scripted writes of the child process in the crash tests. The parent uses the same script to work out what must
// survive.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "storage/store.h"
#include "tests/unit/storage/forgetful_env.h"
#include "tests/unit/storage/test_chain.h"

namespace kimberlite::storage::testing {

/// First argument that makes the test program run as the crashing child.
inline constexpr const char* kCrashChildFlag = "--crash-child";

/// Values of the child's fifth argument, which selects when and how the power cut happens.
inline constexpr const char* kCutOpening = "opening";
inline constexpr const char* kCutCommitting = "committing";
inline constexpr const char* kCutLeavingZeros = "committing-and-zeros-are-left";
inline constexpr const char* kCutIgnoringSyncs = "committing-on-a-lying-disk";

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

/// The one-byte acknowledgements that the child writes after each completed operation.
inline constexpr char kOpened = 'o';
inline constexpr char kBodiesPut = 'b';
inline constexpr char kCommitted = 'c';

/// The point from which file system steps are counted toward the power cut.
enum class CutFrom { kOpening, kFirstCommit };

/// Runs all rounds in `folder` and exits at the power cut. Writes acknowledgements to the file descriptor
/// `acknowledge_to`. Returns 0 if the script ended before the cut.
int run_crash_child(const std::filesystem::path& folder, const PowerCut& cut, CutFrom from, int acknowledge_to);

}  // namespace kimberlite::storage::testing
