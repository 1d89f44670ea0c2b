// The entry point of the GoogleTest programs with real daemons.
#include <gtest/gtest.h>

#include <algorithm>
#include <cstddef>
#include <cstdlib>
#include <string>
#include <vector>

#include "tests/cluster/harness/test_process.h"

namespace {

/// Replaces GoogleTest's sharding with one that keeps each suite in one process. GoogleTest would spread the cases of a
/// suite over all shards, and each shard would then start the network that those cases share.
void shard_by_suite() {
  const char* total = std::getenv("GTEST_TOTAL_SHARDS");
  const char* index = std::getenv("GTEST_SHARD_INDEX");
  if (total == nullptr || index == nullptr) return;
  std::vector<int> cases_by_shard(std::stoul(total));
  const std::ptrdiff_t own = std::stol(index);
  unsetenv("GTEST_TOTAL_SHARDS");
  unsetenv("GTEST_SHARD_INDEX");

  const testing::UnitTest& program = *testing::UnitTest::GetInstance();
  std::string filter = GTEST_FLAG_GET(filter);
  for (int at = 0; at < program.total_test_suite_count(); ++at) {
    const testing::TestSuite& suite = *program.GetTestSuite(at);
    const auto smallest = std::ranges::min_element(cases_by_shard);
    *smallest += suite.total_test_count();
    if (smallest - cases_by_shard.begin() != own)
      filter.append(filter.contains('-') ? ":" : "-").append(suite.name()).append(".*");
  }
  GTEST_FLAG_SET(filter, filter);
}

}  // namespace

int main(int argc, char** argv) {
  kimberlite::cluster::prepare_test_process();
  testing::InitGoogleTest(&argc, argv);
  shard_by_suite();
  return RUN_ALL_TESTS();
}
