// The sparse Merkle map is stored as a binary trie whose bottom nodes are pages of leaves.
#include "cli/audit/disk_map.h"

#include <algorithm>
#include <array>
#include <type_traits>
#include <utility>
#include <vector>

#include "proto/state/state_map.h"

namespace kimberlite::cli {
namespace {

constexpr std::uint32_t kPageMarker = 0;  // Index 0 is the root, which is never a child.
/// Maximum leaves per page. Larger pages take longer to rehash, and smaller pages need more inner nodes.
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

std::optional<std::string> DiskMap::find(std::string_view key) const {
  const auto location = location_of(map_path(key));
  if (!location) return std::nullopt;
  return std::move(records_.read(*location).value);
}

Result<void> DiskMap::update(const StringMap<std::string>& changes) {
  std::vector<Leaf> leaves;
  for (const auto& [key, value] : changes) {
    const Digest path = map_path(key);
    leaves.push_back({path, map_leaf_hash(path, map_value_digest(value))});
    TRY_ASSIGN(const auto location, records_.add(key, value));
    const std::lock_guard lock(mutex_);
    TRY_ASSIGN(const auto replaced, locations_.exchange(path, location));
    if (replaced) records_.remove(*replaced);
  }
  std::ranges::sort(leaves, {}, &Leaf::path);
  TRY(update(0, 0, leaves));
  return {};
}

DiskMap::Page DiskMap::read_page(const Node& node) const {
  Page page;
  // An empty page has a zero hash and was never written to the file.
  if (!node.hash.is_zero())
    page_file_.read(node.right * sizeof page, std::span(reinterpret_cast<char*>(&page), sizeof page));
  return page;
}

Result<Digest> DiskMap::update(std::uint32_t number, unsigned depth, Leaves changed) {
  Node node = nodes_.get(number);
  if (changed.empty()) return node.hash;
  if (node.left != kPageMarker) {
    const std::size_t middle = count_left(changed, depth);
    TRY_ASSIGN(const Digest left, update(node.left, depth + 1, changed.first(middle)));
    TRY_ASSIGN(const Digest right, update(node.right, depth + 1, changed.subspan(middle)));
    node.hash = map_node_hash(left, right);
  } else {
    const Page page = read_page(node);
    std::vector<Leaf> merged(changed.begin(), changed.end());
    for (const Leaf& leaf : page.used()) {
      const auto at = std::ranges::lower_bound(merged, leaf.path, {}, &Leaf::path);
      if (at == merged.end() || at->path != leaf.path) merged.insert(at, leaf);
    }
    TRY_ASSIGN(node, store_leaves(node.right, depth, merged));
  }
  TRY(nodes_.set(number, node));
  return node.hash;
}

Result<DiskMap::Node> DiskMap::store_leaves(std::uint32_t page_number, unsigned depth, Leaves leaves) {
  if (leaves.size() <= kPageLeavesMax) {
    Page page;
    page.count = leaves.size();
    std::ranges::copy(leaves, page.leaves.begin());
    if (!leaves.empty())
      TRY(page_file_.write(page_number * sizeof page, {reinterpret_cast<const char*>(&page), sizeof page}));
    return Node{hash_of(leaves, depth), kPageMarker, page_number};
  }
  const std::size_t middle = count_left(leaves, depth);
  TRY_ASSIGN(const Node left, store_leaves(page_number, depth + 1, leaves.first(middle)));
  TRY_ASSIGN(const Node right, store_leaves(pages_++, depth + 1, leaves.subspan(middle)));
  const auto first = static_cast<std::uint32_t>(nodes_.size());
  TRY(nodes_.push_back(left));
  TRY(nodes_.push_back(right));
  return Node{map_node_hash(left.hash, right.hash), first, first + 1};
}

void DiskMap::for_each_leaf(const Node& node, const std::function<void(const Leaf& leaf)>& visit) const {
  if (node.left != kPageMarker) {
    for_each_leaf(nodes_.get(node.left), visit);
    return for_each_leaf(nodes_.get(node.right), visit);
  }
  const Page page = read_page(node);
  for (const Leaf& leaf : page.used()) visit(leaf);
}

std::optional<RecordFile::Location> DiskMap::location_of(const Digest& path) const {
  const std::lock_guard lock(mutex_);
  return locations_.find(path);
}

void DiskMap::for_each(const RecordVisitor& visit) const {
  for_each_leaf(nodes_.front(), [&](const Leaf& leaf) {
    const auto [key, value] = records_.read(location_of(leaf.path).value());
    visit(key, value);
  });
}

void DiskMap::for_each_by_key(const RecordVisitor& visit) const {
  std::vector<std::pair<std::string, RecordFile::Location>> locations;
  for_each_leaf(nodes_.front(), [&](const Leaf& leaf) {
    const RecordFile::Location location = location_of(leaf.path).value();
    locations.emplace_back(records_.read(location).key, location);
  });
  std::ranges::sort(locations);
  for (const auto& [key, location] : locations) visit(key, records_.read(location).value);
}

}  // namespace kimberlite::cli
