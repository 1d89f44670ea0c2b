// An in-memory layer on top of another state: the changes of one undecided block and the map pages that they alter. The
// bottom layer is the final state in RocksDB. Above it are at most 16 certified blocks, or the blocks that catch-up has
// executed but not yet stored. A read searches the layers from the top. The rules read about a dozen values per event,
// so a miss in one layer is kept to a few nanoseconds.
//
// An overlay accepts changes until it is sealed or deferred. seal() computes its Merkle root and map pages. defer()
// takes the root on trust, and leaves the map pages to a later seal() of this or a higher layer.
//
// Not thread-safe, with two exceptions. Any thread may call changes(), page_changes() and base_root() on a sealed
// overlay, or on a deferred one that will not be sealed later. Any thread may call map_update() on a deferred overlay,
// as long as the owner does not seal or rebase it or any layer below it.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <unordered_map>
#include <vector>

#include "proto/crypto/digest.h"
#include "proto/state/state_map.h"
#include "proto/state/state_reader.h"
#include "storage/map_page.h"

namespace kimberlite::storage {

using MapPagePtr = std::shared_ptr<const MapPage>;
/// A page after an update, with a bit mask of its changed slots (slot 0 is the lowest bit).
struct ChangedPage {
  MapPagePtr page;
  std::uint16_t slots{};
};
/// Changed pages by position.
using MapPages = std::map<MapPageId, ChangedPage>;

/// The map after an update: its root and the pages that differ from the source's.
struct MapUpdate {
  Digest root;
  MapPages pages;
};

/// A state that an overlay can be built on: a store's final state or another overlay.
class StateSource : public StateReader {
 public:
  /// Returns the Merkle map's page at `id`, or null if there is none. The root page exists unless the map is empty. Any
  /// other page exists only if its subtree has at least two leaves.
  [[nodiscard]] virtual MapPagePtr page(const MapPageId& id) const = 0;
  [[nodiscard]] virtual Digest state_root() const = 0;
};

/// Returns a proof that `key` is present in or absent from `source`, verifiable against source.state_root().
StateMapProof prove_state(const StateSource& source, std::string_view key);

/// A set of state changes on top of a parent state.
class StateOverlay final : public StateSource {
 public:
  explicit StateOverlay(std::shared_ptr<const StateSource> parent);

  /// Adds changes, overwriting earlier changes to the same keys. REQUIRES: neither seal() nor defer() has been called.
  void apply(const StateChanges& changes);
  /// Computes the new Merkle root and the changed map pages, and makes the overlay immutable. The pages also cover any
  /// layers directly below that skipped this computation with defer(). Costs about log2(keys) hashes per changed key.
  void seal();
  /// Computes the new Merkle root and the changed map pages without modifying the overlay. Pass the result to seal().
  [[nodiscard]] MapUpdate map_update() const;
  /// Makes the overlay immutable and stores its new Merkle root and map pages. `update` is a result of map_update(), so
  /// the hashing can be done on another thread.
  void seal(MapUpdate update);
  /// Makes the overlay immutable and takes `root` as its state root on trust, without updating the Merkle map. The next
  /// seal() of a layer above updates the map for both layers, so a run of blocks known to be final needs only one map
  /// update. Calling seal() on this layer later computes the true root.
  void defer(const Digest& root);
  /// Returns true if defer() was called and seal() has not yet computed this layer's map pages.
  [[nodiscard]] bool deferred() const { return deferred_; }
  /// Replaces the parent layer, once it has been committed, with the store's state at the same block. This frees the
  /// old parent's memory. REQUIRES: seal() or defer() has been called, and the new parent has the same root as the old
  /// one.
  void rebase(std::shared_ptr<const StateSource> parent);

  [[nodiscard]] std::optional<std::string> get(std::string_view key) const override;
  [[nodiscard]] MapPagePtr page(const MapPageId& id) const override;
  /// Returns the Merkle root of the state with this overlay's changes. REQUIRES: seal() or defer() has been called.
  [[nodiscard]] Digest state_root() const override;

  [[nodiscard]] const StateChanges& changes() const { return *changes_; }
  /// Like changes(), for callers that keep the changes longer than the overlay.
  [[nodiscard]] std::shared_ptr<const StateChanges> shared_changes() const { return changes_; }
  /// Returns the changed map pages that a commit must write. The result is empty until seal() computes them. REQUIRES:
  /// seal() or defer() has been called.
  [[nodiscard]] const MapPages& page_changes() const;
  /// Returns the parent's state root. REQUIRES: seal() or defer() has been called.
  [[nodiscard]] const Digest& base_root() const;

 private:
  /// A key with its hash, computed once for all layers.
  struct HashedKey {
    std::string_view text;
    std::size_t hash;
    explicit HashedKey(std::string_view key) : text(key), hash(std::hash<std::string_view>()(key)) {}
    friend bool operator==(const HashedKey& a, const HashedKey& b) { return a.hash == b.hash && a.text == b.text; }
  };
  struct KeyHash {
    std::size_t operator()(const HashedKey& key) const noexcept { return key.hash; }
  };

  void set_parent(std::shared_ptr<const StateSource> parent);
  struct Change {
    std::string_view key;
    std::size_t depth;  // 0 for this layer, 1 for the layer below, and so on
    const std::string* value;
  };
  [[nodiscard]] std::vector<Change> changes_with_deferred() const;

  std::shared_ptr<const StateSource> parent_;
  const StateOverlay* below_{};  // `parent_` if that is an overlay, otherwise null
  std::shared_ptr<StateChanges> changes_ = std::make_shared<StateChanges>();
  MapPages pages_;
  // Hash indices into `changes_` and `pages_`, whose entries have stable addresses. Never iterated.
  std::unordered_map<HashedKey, const std::string*, KeyHash> values_;
  std::unordered_map<MapPageId, const MapPagePtr*, MapPageIdHash> page_index_;
  Digest base_root_;
  std::optional<Digest> root_;
  bool deferred_{};
};

}  // namespace kimberlite::storage
