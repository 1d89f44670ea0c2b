// The store: one RocksDB database that holds the log, the state and its Merkle map, the indices, and undecided bodies
// and certificates. Once commit() returns, its blocks survive any crash. Readers see only whole blocks. One thread
// writes; any number of threads may read snapshots. The formats are in storage/FORMAT.md.
#pragma once

#include <cstdint>
#include <filesystem>
#include <memory>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "proto/base/error.h"
#include "proto/base/types.h"
#include "proto/crypto/digest.h"
#include "proto/crypto/ed25519.h"
#include "proto/log/block.h"
#include "proto/log/merkle_log.h"
#include "proto/state/state_reader.h"
#include "storage/state_overlay.h"

namespace kimberlite::storage {

inline constexpr std::uint32_t kStoreFormat = 1;
/// Number of recent blocks for which the store records the changed state keys (see Snapshot::changed_since).
inline constexpr std::uint64_t kChangeHistoryBlocks = 16'384;

struct StoreOptions {
  std::filesystem::path directory;
  Digest chain_id;
  StateChanges genesis_state;  ///< written when the store is new
};

/// The newest final block of a store or snapshot. At genesis: height 0, block = chain id, empty log.
struct Tip {
  Height height;
  Digest block;
  View view;  ///< the view in the block's record; 0 at genesis
  TimeMs block_time_ms;
  LogSize log_size;
  Digest log_root;
  Digest state_root;
};

/// A final block, ready to be committed. Its `state` must be an overlay on the previous block's state.
struct FinalBlock {
  std::string record_leaf;
  BlockHeader header;
  std::vector<std::string> envelope_leaves;  ///< serialised LogEntry of each accepted envelope
  std::vector<Digest> envelope_ids;
  std::shared_ptr<const StateOverlay> state;  ///< must have its map pages (seal()) in a commit's last block
  /// The proof of how the epoch ended, which is stored permanently as opaque bytes. Empty unless this block is the last
  /// of its epoch.
  std::string epoch_link;
};

/// The position of an accepted envelope in the log.
struct EnvelopeLocation {
  Height height;
  LogIndex index;
};

struct StateItem {
  std::string key;
  std::string value;
  friend bool operator==(const StateItem&, const StateItem&) = default;
};

/// A consistent view of the store at one final block. Thread-safe and cheap to obtain. While a snapshot exists, the
/// store's directory stays open and locked, and overwritten data cannot be removed from disk.
class Snapshot : public StateSource, public StateLister {
 public:
  [[nodiscard]] const StateLister* lister() const override { return this; }
  [[nodiscard]] std::optional<StateChanges> with_prefix(std::string_view prefix) const override;
  [[nodiscard]] virtual const Tip& tip() const = 0;
  /// Returns up to `limit` items whose key starts with `prefix`, in key order. For paging, only keys greater than the
  /// key `after` are returned; pass an empty string for the first page.
  [[nodiscard]] virtual std::vector<StateItem> list(std::string_view prefix, std::string_view after,
                                                    std::size_t limit) const = 0;
  /// Returns up to `limit` state keys that were written by blocks above `height`, in key order. For paging, only keys
  /// greater than the key `after` are returned; pass an empty string for the first page. Returns nullopt if the change
  /// history does not reach back to that height.
  [[nodiscard]] virtual std::optional<std::set<std::string>> changed_since(Height height, std::string_view after,
                                                                           std::size_t limit) const = 0;
  [[nodiscard]] virtual std::optional<EnvelopeLocation> find_envelope(const Digest& id) const = 0;
  /// Returns consecutive leaves starting at `first`: at most `count` leaves and about `bytes_max` bytes, but at least
  /// one leaf if one exists.
  [[nodiscard]] virtual Result<std::vector<std::string>> leaves(LogIndex first, std::size_t count,
                                                                std::size_t bytes_max) const = 0;
  /// Returns the hash of a node in the log's Merkle tree: the complete subtree of 2^level leaves at position `index` of
  /// its level.
  [[nodiscard]] virtual Result<Digest> log_node(unsigned level, std::uint64_t index) const = 0;
  /// Returns a C2SP tlog-tiles hash tile: `width` (1 to 256) hashes at tile level `level`. Fails with NOT_FOUND beyond
  /// the end of the log.
  [[nodiscard]] virtual Result<std::string> tile(unsigned level, std::uint64_t index, unsigned width) const = 0;
  /// Returns a C2SP tlog-tiles entry bundle: `width` entries, each prefixed with its big-endian 16-bit length.
  [[nodiscard]] virtual Result<std::string> entry_bundle(std::uint64_t index, unsigned width) const = 0;
  /// Look up a final block's record leaf by height, and its height by digest.
  [[nodiscard]] virtual std::optional<std::string> record_leaf(Height height) const = 0;
  [[nodiscard]] virtual std::optional<Height> height_of(const Digest& block) const = 0;
  /// Returns the link that proves how `epoch` ended, or nullopt if it has not ended.
  [[nodiscard]] virtual std::optional<std::string> epoch_link(Epoch epoch) const = 0;
  /// Returns the log's compact range (the right edge of its Merkle tree), which is needed to append.
  [[nodiscard]] virtual CompactRange log_range() const = 0;
};

/// Counters for metrics, and any corruption found so far.
struct StoreStatistics {
  std::uint64_t bytes_on_disk{};
  std::uint64_t synced_writes{};
  std::string damage = {};  ///< the first corruption error that a read hit; empty if none
};

class Store {
 public:
  /// Opens or creates a store. Errors: STORE_OTHER_NETWORK, STORE_NEWER_FORMAT, STORE_LOCKED, STORE_CORRUPT, STORE_IO.
  static Result<std::unique_ptr<Store>> open(const StoreOptions& options);
  virtual ~Store() = default;

  [[nodiscard]] virtual std::shared_ptr<const Snapshot> snapshot() const = 0;

  /// Returns the store's former height if it has lost blocks, and otherwise nullopt. The loss is detected when the
  /// store is opened, and means that a file with the newest blocks was deleted or damaged. Those blocks are final, so
  /// peers still have them.
  [[nodiscard]] virtual std::optional<Height> height_before_loss() const = 0;

  /// Writes consecutive blocks on top of the tip in one synced batch. The same batch stores `finalization`, the last
  /// block's certificate (opaque bytes), in place of the previous one. It also deletes the bodies from put_bodies() at
  /// or below the new height. Asserts that heights, parents, sizes and roots are consistent. After a STORE_IO error the
  /// process must stop.
  virtual Result<void> commit(std::span<const FinalBlock> blocks, std::string_view finalization) = 0;
  /// The finalization written with the newest block; empty at genesis.
  [[nodiscard]] virtual std::string finalization() const = 0;

  /// Durably stores consensus certificates (opaque bytes) until the next commit, which deletes them all.
  /// kept_certificates() reads them back and is thread-safe.
  virtual Result<void> keep_certificates(std::span<const std::string> certificates) = 0;
  [[nodiscard]] virtual std::vector<std::string> kept_certificates() const = 0;

  /// The body of an undecided block (opaque bytes). put_bodies() stores several bodies with a single sync.
  struct Body {
    Digest block;
    Height height;
    std::string bytes;
  };
  virtual Result<void> put_bodies(std::span<const Body> bodies) = 0;
  /// Returns a stored body, or nullopt if it is absent or was deleted by a commit. Thread-safe.
  [[nodiscard]] virtual std::optional<std::string> body(Height height, const Digest& block) const = 0;
  /// Passes every stored block body to the callback `each`, in height order. Bodies are loaded one at a time, because
  /// after a long period without finality they might not all fit in memory.
  virtual void for_each_body(const std::function<void(Body)>& each) const = 0;

  /// Stores the newest published checkpoint with its signatures (opaque bytes). Does not sync, because peers also have
  /// it.
  virtual Result<void> put_checkpoint(std::string_view note) = 0;
  [[nodiscard]] virtual std::string checkpoint() const = 0;
  /// Stores evidence of equivocation (opaque bytes) permanently and syncs. evidence() reads it back and is thread-safe.
  virtual Result<void> put_evidence(std::string_view evidence) = 0;
  [[nodiscard]] virtual std::vector<std::string> evidence() const = 0;

  /// Whether a vote journal was ever created for this node key next to this store. The flag is synced and never
  /// cleared.
  [[nodiscard]] virtual bool journal_created(const PublicKey& node_key) const = 0;
  virtual Result<void> set_journal_created(const PublicKey& node_key) = 0;
  /// Whether this node key is forbidden to vote, regardless of its journal. The flag is synced and never cleared.
  [[nodiscard]] virtual bool key_retired(const PublicKey& node_key) const = 0;
  virtual Result<void> retire_key(const PublicKey& node_key) = 0;

  [[nodiscard]] virtual StoreStatistics statistics() const = 0;
};

}  // namespace kimberlite::storage
