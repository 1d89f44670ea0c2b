// A key-value store in temporary files that maintains the root of a sparse Merkle map (proto/state/state_map.h). Its
// memory does not grow with the number of records. It deliberately shares no code with the node's storage,
// so that an audit does not repeat a bug of the node.
//
// Only one thread may write. Another thread may concurrently look up records that are not being changed.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <mutex>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <unordered_map>

#include "cli/audit/disk_array.h"
#include "cli/audit/disk_index.h"
#include "cli/audit/record_file.h"
#include "cli/audit/scratch_file.h"
#include "proto/base/error.h"
#include "proto/crypto/digest.h"

namespace kimberlite::cli {

struct StringHash {
  using is_transparent = void;
  std::size_t operator()(std::string_view text) const { return std::hash<std::string_view>()(text); }
};
template <typename Value>
using StringMap = std::unordered_map<std::string, Value, StringHash, std::equal_to<>>;

class DiskMap {
 public:
  /// Writes the records and updates the root. Each affected tree node is hashed once per call. Fails with STORE_IO.
  Result<void> update(const StringMap<std::string>& changes);
  [[nodiscard]] std::optional<std::string> find(std::string_view key) const;
  /// Returns the Merkle root, which is zero for an empty map.
  [[nodiscard]] const Digest& root() const { return nodes_.front().hash; }
  using RecordVisitor = std::function<void(std::string_view key, std::string_view value)>;
  /// Calls `visit` for each record in the order of the Merkle paths, which is the fastest order for inserting them
  /// again.
  void for_each(const RecordVisitor& visit) const;
  /// Calls `visit` for each record in key order. Holds all keys in memory during the call.
  void for_each_by_key(const RecordVisitor& visit) const;

 private:
  struct Leaf {
    Digest path;
    Digest hash;
  };
  /// A tree node: either an inner node with two children, or a page of leaves. A page is small enough to rehash
  /// whenever one of its leaves changes.
  struct Node {
    Digest hash;
    std::uint32_t left;   ///< index of the left child, or kPageMarker if this node is a page
    std::uint32_t right;  ///< index of the right child, or the page number
  };
  struct Page;
  using Leaves = std::span<const Leaf>;

  [[nodiscard]] std::optional<RecordFile::Location> location_of(const Digest& path) const;
  void for_each_leaf(const Node& node, const std::function<void(const Leaf& leaf)>& visit) const;
  [[nodiscard]] Page read_page(const Node& node) const;
  /// Returns the node's new hash.
  Result<Digest> update(std::uint32_t number, unsigned depth, Leaves changed);
  /// Returns the top node of a new subtree, which reuses the page `page_number`.
  Result<Node> store_leaves(std::uint32_t page_number, unsigned depth, Leaves leaves);

  mutable std::mutex mutex_;  // guards locations_
  DiskIndex locations_;       ///< by Merkle path
  RecordFile records_;
  DiskArray<Node> nodes_;  ///< index 0 is the root, which starts as the empty page 0
  std::uint32_t pages_ = 1;
  ScratchFile page_file_;
};

}  // namespace kimberlite::cli
