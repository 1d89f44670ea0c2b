// The entry point of the storage tests. The crash tests also re-execute this program as their crashing child, because a
// forked copy would lack RocksDB's threads.
#include <gtest/gtest.h>

#include <string>
#include <string_view>

#include "tests/unit/storage/crash_scenario.h"

int main(int argc, char** argv) {
  using namespace kimberlite::storage::testing;
  if (argc == 7 && std::string_view(argv[1]) == kCrashChildFlag) {
    // Arguments: folder, step, torn percentage, kind of cut, file descriptor.
    const std::string_view what = argv[5];
    const PowerCut cut{std::stoull(argv[3]), std::stoull(argv[4]), what == kCutLeavingZeros, what == kCutIgnoringSyncs};
    return run_crash_child(argv[2], cut, what == kCutOpening ? CutFrom::kOpening : CutFrom::kFirstCommit,
                           std::stoi(argv[6]));
  }
  ::testing::InitGoogleTest(&argc, argv);
  return RUN_ALL_TESTS();
}
