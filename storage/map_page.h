// Pages of the sparse Merkle map defined in proto/state/state_map.h. A page is the unit of storage and covers four
// levels of the tree. There is a page at the root, and for each subtree that has at least two leaves and a depth
// divisible by four.
//
// A page's sixteen slots are the subtrees four levels below it. A slot is empty, holds the subtree's only leaf, or
// holds the hash of a larger subtree that has its own page. The hashes between a page's root and its slots are never
// stored on disk. Thread-safe: plain values.
#pragma once

#include <array>
#include <compare>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "proto/crypto/digest.h"

namespace kimberlite::storage {

inline constexpr unsigned kPageBits = 4;                 ///< levels of the tree in a page
inline constexpr unsigned kPageSlots = 1U << kPageBits;  ///< subtrees below a page
inline constexpr unsigned kPathNibbles = 64;             ///< four-bit digits in a path

/// Returns nibble `index` (0 to 63) of a path, counting from the most significant.
unsigned path_nibble(const Digest& path, unsigned index);

/// A leaf of the map; `hash` is map_leaf_hash(path, value_digest).
struct MapLeaf {
  Digest path;
  Digest value_digest;
  Digest hash;

  MapLeaf(const Digest& leaf_path, const Digest& leaf_value_digest);
  friend bool operator==(const MapLeaf&, const MapLeaf&) = default;
};

/// The position of a page: the first `nibbles` nibbles of a path. The rest of `prefix` is zero.
struct MapPageId {
  std::uint8_t nibbles{};
  Digest prefix;

  friend auto operator<=>(const MapPageId&, const MapPageId&) = default;
  /// Returns the id of the page below `slot`. REQUIRES: nibbles < 63, because a deeper page could not distinguish two
  /// leaves.
  [[nodiscard]] MapPageId child(unsigned slot) const;
  /// Returns the page's database key: the number of nibbles, then the nibbles packed two per byte.
  [[nodiscard]] std::string key() const;
};

/// Hash function for page ids. Do not iterate over a hash table of pages, because the order is not deterministic.
struct MapPageIdHash {
  std::size_t operator()(const MapPageId& id) const noexcept;
};

/// Four levels of the sparse Merkle map.
class MapPage {
 public:
  [[nodiscard]] bool is_empty(unsigned slot) const { return (occupied_ >> slot & 1U) == 0; }
  [[nodiscard]] bool is_leaf(unsigned slot) const { return (leaf_mask_ >> slot & 1U) == 1; }
  /// Returns the leaf in a slot. REQUIRES: is_leaf(slot).
  [[nodiscard]] const MapLeaf& leaf(unsigned slot) const { return leaves_[leaf_position(slot)]; }

  void set_leaf(unsigned slot, const MapLeaf& leaf);
  /// Makes `slot` refer to a subtree with its own page. REQUIRES: `hash` is not zero.
  void set_node(unsigned slot, const Digest& hash);

  /// If exactly one slot in [first, first + width) is occupied and it holds a leaf, returns that slot. The hash of such
  /// a range is the hash of the leaf.
  [[nodiscard]] std::optional<unsigned> lone_leaf(unsigned first, unsigned width) const;
  [[nodiscard]] bool range_empty(unsigned first, unsigned width) const;
  /// Returns the hash of the subtree over slots [first, first + width), or zero if it is empty. `width` must be a power
  /// of two and `first` a multiple of it.
  [[nodiscard]] Digest range_hash(unsigned first, unsigned width) const;
  [[nodiscard]] Digest hash() const { return range_hash(0, kPageSlots); }
  /// Returns hash() and caches the inner hashes, so that a later change recomputes only the hashes above it.
  Digest cache_hashes();

  /// Bit mask of the occupied slots; slot 0 is the lowest bit.
  [[nodiscard]] std::uint16_t occupied() const { return occupied_; }

  /// Encodes all occupied slots, or those in the mask `slots` (storage/FORMAT.md, "Map"). REQUIRES: the selected slots
  /// are occupied.
  [[nodiscard]] std::string encode() const { return encode(occupied_); }
  [[nodiscard]] std::string encode(std::uint16_t slots) const;
  /// Returns nullopt if `bytes` is not a valid page encoding.
  static std::optional<MapPage> decode(std::string_view bytes);
  /// Overwrites slots of the encoded `page` with the encoded `slots`. Returns nullopt if either encoding is invalid.
  static std::optional<std::string> replace_slots(std::string_view page, std::string_view slots);

  /// Compares slot contents, ignoring cached inner hashes.
  friend bool operator==(const MapPage& a, const MapPage& b);

 private:
  // Returns the index in `hashes_` of the hash over slots [first, first + width). The array is laid out as a binary
  // heap: the page's hash at 1, the hashes of its halves at 2 and 3, and the slots at the end.
  static std::size_t hash_position(unsigned first, unsigned width) { return (kPageSlots + first) / width; }
  [[nodiscard]] std::size_t leaf_position(unsigned slot) const;
  // Returns the hash of a range, given the hashes of its halves.
  [[nodiscard]] Digest joined(unsigned first, unsigned width, const Digest& left, const Digest& right) const;

  std::uint16_t occupied_{};
  std::uint16_t leaf_mask_{};
  std::uint16_t dirty_{};  // bit mask of the slots changed since the last cache_hashes()
  std::array<Digest, 2 * kPageSlots> hashes_{};
  std::vector<MapLeaf> leaves_;  // one per bit in `leaf_mask_`, in slot order
};

}  // namespace kimberlite::storage
