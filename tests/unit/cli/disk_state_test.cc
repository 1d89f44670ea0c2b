// Tests the audit's state root against a reference implementation.
#include "cli/audit/disk_state.h"

#include <gtest/gtest.h>

#include <map>

#include "proto/state/state_map.h"

namespace kimberlite::cli {
namespace {

/// Reference implementation: computes the sparse Merkle root recursively from all leaves.
Digest by_definition(const std::map<Digest, Digest>& leaves, unsigned depth) {
  if (leaves.empty()) return {};
  if (leaves.size() == 1) return map_leaf_hash(leaves.begin()->first, leaves.begin()->second);
  std::map<Digest, Digest> left;
  std::map<Digest, Digest> right;
  for (const auto& leaf : leaves) (map_path_bit(leaf.first, depth) ? right : left).insert(leaf);
  return map_node_hash(by_definition(left, depth + 1), by_definition(right, depth + 1));
}

TEST(DiskState, RootMatchesReferenceImplementation) {
  DiskState state;
  EXPECT_TRUE(state.root().is_zero());
  std::map<Digest, Digest> leaves;
  for (int step = 0; step < 300; ++step) {
    const std::string key = "key/" + std::to_string(step % 200);
    const std::string value = "value " + std::to_string(step);
    state.apply({{key, value}});
    ASSERT_EQ(state.get(key), value);
    ASSERT_TRUE(state.commit());
    leaves[map_path(key)] = map_value_digest(value);
    ASSERT_EQ(state.root(), by_definition(leaves, 0)) << step;
    ASSERT_EQ(state.get(key), value);
  }
  EXPECT_EQ(state.get("key/absent"), std::nullopt);
}

/// The records change size, so that freed space is reused, and together they exceed the cache.
TEST(DiskState, ManyRecordsChangeAtOnce) {
  constexpr std::size_t kKeys = 3'000;
  constexpr std::size_t kLargest = 40'000;
  DiskState state;
  std::map<std::string, std::string> records;
  for (std::size_t round = 0; round < 3; ++round) {
    StateChanges changes;
    for (std::size_t key = round; key < kKeys; key += round + 1)
      changes["key/" + std::to_string(key)] = std::string((key * 7'919 + round * 104'729) % kLargest, 'a');
    state.apply(changes);
    ASSERT_TRUE(state.commit());
    for (const auto& [key, value] : changes) records[key] = value;
    std::map<Digest, Digest> leaves;
    for (const auto& [key, value] : records) leaves[map_path(key)] = map_value_digest(value);
    ASSERT_EQ(state.root(), by_definition(leaves, 0));
    for (const auto& [key, value] : records) ASSERT_EQ(state.get(key), value);
  }
  std::map<std::string, std::string> found;
  state.committed().for_each([&found](std::string_view key, std::string_view value) { found.emplace(key, value); });
  EXPECT_EQ(found, records);
}

}  // namespace
}  // namespace kimberlite::cli
