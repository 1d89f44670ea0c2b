// The sparse Merkle map is stored as a binary trie whose bottom nodes are pages of leaves.
#include "cli/audit/disk_map.h"

#include <algorithm>
#include <array>
#include <cstring>
#include <type_traits>
#include <utility>
#include <vector>

#include "proto/state/state_map.h"

namespace kimberlite::cli {
namespace {

constexpr std::uint32_t kPageMarker = 0;  // Index 0 is the root, which is never a child.
// No record has location 0, because a location includes the record's size, which is never 0.
constexpr RecordFile::Location kNoLocation = 0;
/// Maximum leaves per page. Larger pages take longer to rehash, and smaller pages need more inner nodes in memory.
constexpr std::size_t kPageLeavesMax = 8;
/// Returns how many leaves belong to the left child of a node at `depth`. REQUIRES: `leaves` is sorted by path.
template <typename Leaves>
std::size_t count_left(const Leaves& leaves, unsigned depth) {
  return static_cast<std::size_t>(
      std::ranges::partition_point(leaves, [&](const auto& leaf) { return !map_path_bit(leaf.path, depth); }) -
      leaves.begin());
}

template <typename Leaves>
Digest hash_of(const Leaves& leaves, unsigned depth) {
  if (leaves.empty()) return {};
  if (leaves.size() == 1) return leaves.front().hash;
  const std::size_t left = count_left(leaves, depth);
  return map_node_hash(hash_of(leaves.first(left), depth + 1), hash_of(leaves.subspan(left), depth + 1));
}

}  // namespace

struct DiskMap::Page {
  std::uint64_t count{};
  std::array<Leaf, kPageLeavesMax> leaves{};

  [[nodiscard]] Leaves used() const { return Leaves(leaves).first(count); }
};

DiskMap::DiskMap() {
  nodes_.push_back({{}, kPageMarker, pages_++});
}

DiskMap::PathPrefix DiskMap::path_prefix(const Digest& path) {
  PathPrefix prefix;
  std::memcpy(&prefix.first, path.bytes.data(), sizeof prefix.first);
  std::memcpy(&prefix.second, path.bytes.data() + sizeof prefix.first, sizeof prefix.second);
  return prefix;
}

std::optional<std::string> DiskMap::find(std::string_view key) const {
  const Digest path = map_path(key);
  std::unique_lock lock(mutex_);
  const auto found = locations_.find(path_prefix(path));
  if (found == locations_.end()) return std::nullopt;
  const RecordFile::Location location = found->second;
  lock.unlock();
  return std::move(records_.read(location).value);
}

Result<void> DiskMap::update(const StringMap<std::string>& changes) {
  std::vector<Leaf> leaves;
  std::vector<RecordFile::Location> locations;
  for (const auto& [key, value] : changes) {
    const Digest path = map_path(key);
    leaves.push_back({path, map_leaf_hash(path, map_value_digest(value))});
    TRY_ASSIGN(const auto location, records_.add(key, value));
    locations.push_back(location);
  }
  {
    const std::lock_guard lock(mutex_);
    for (std::size_t at = 0; at < leaves.size(); ++at) {
      const auto [known, is_new] = locations_.try_emplace(path_prefix(leaves[at].path), locations[at]);
      // Reuse `locations` to collect the records' old locations, which are freed below.
      if (is_new)
        locations[at] = kNoLocation;
      else
        std::swap(known->second, locations[at]);
    }
  }
  for (const RecordFile::Location location : locations)
    if (location != kNoLocation) records_.remove(location);
  std::ranges::sort(leaves, {}, &Leaf::path);
  return leaves.empty() ? Result<void>() : update(0, 0, leaves);
}

DiskMap::Page DiskMap::read_page(const Node& node) const {
  Page page;
  // An empty page has a zero hash and was never written to the file.
  if (!node.hash.is_zero())
    page_file_.read(node.right * sizeof page, std::span(reinterpret_cast<char*>(&page), sizeof page));
  return page;
}

Result<void> DiskMap::update(std::uint32_t number, unsigned depth, Leaves changed) {
  Node& node = nodes_[number];
  if (node.left != kPageMarker) {
    const std::size_t left = count_left(changed, depth);
    if (left > 0) TRY(update(node.left, depth + 1, changed.first(left)));
    if (left < changed.size()) TRY(update(node.right, depth + 1, changed.subspan(left)));
    node.hash = map_node_hash(nodes_[node.left].hash, nodes_[node.right].hash);
    return {};
  }
  const Page page = read_page(node);
  std::vector<Leaf> merged(changed.begin(), changed.end());
  for (const Leaf& leaf : page.used()) {
    const auto at = std::ranges::lower_bound(merged, leaf.path, {}, &Leaf::path);
    if (at == merged.end() || at->path != leaf.path) merged.insert(at, leaf);
  }
  return store_leaves(number, depth, merged);
}

Result<void> DiskMap::store_leaves(std::uint32_t number, unsigned depth, Leaves leaves) {
  Node& node = nodes_[number];
  if (leaves.size() <= kPageLeavesMax) {
    Page page;
    page.count = leaves.size();
    std::ranges::copy(leaves, page.leaves.begin());
    node.hash = hash_of(leaves, depth);
    if (leaves.empty()) return {};
    return page_file_.write(node.right * sizeof page, {reinterpret_cast<const char*>(&page), sizeof page});
  }
  // `node` stays valid, because push_back on a deque does not invalidate references.
  const auto left = static_cast<std::uint32_t>(nodes_.size());
  nodes_.push_back({{}, kPageMarker, node.right});
  nodes_.push_back({{}, kPageMarker, pages_++});
  node.left = left;
  node.right = left + 1;
  const std::size_t middle = count_left(leaves, depth);
  TRY(store_leaves(node.left, depth + 1, leaves.first(middle)));
  TRY(store_leaves(node.right, depth + 1, leaves.subspan(middle)));
  node.hash = map_node_hash(nodes_[node.left].hash, nodes_[node.right].hash);
  return {};
}

void DiskMap::for_each_leaf(const Node& node, const std::function<void(const Leaf& leaf)>& visit) const {
  if (node.left != kPageMarker) {
    for_each_leaf(nodes_[node.left], visit);
    return for_each_leaf(nodes_[node.right], visit);
  }
  const Page page = read_page(node);
  for (const Leaf& leaf : page.used()) visit(leaf);
}

RecordFile::Location DiskMap::location_of(const Digest& path) const {
  const std::lock_guard lock(mutex_);
  return locations_.at(path_prefix(path));
}

void DiskMap::for_each(const RecordVisitor& visit) const {
  for_each_leaf(nodes_.front(), [&](const Leaf& leaf) {
    const auto [key, value] = records_.read(location_of(leaf.path));
    visit(key, value);
  });
}

void DiskMap::for_each_by_key(const RecordVisitor& visit) const {
  std::vector<std::pair<std::string, RecordFile::Location>> locations;
  for_each_leaf(nodes_.front(), [&](const Leaf& leaf) {
    const RecordFile::Location location = location_of(leaf.path);
    locations.emplace_back(records_.read(location).key, location);
  });
  std::ranges::sort(locations);
  for (const auto& [key, location] : locations) visit(key, records_.read(location).value);
}

}  // namespace kimberlite::cli
