// Converts final blocks into one RocksDB write batch, checking that each block extends the previous one. Not
// thread-safe.
#pragma once

#include <map>
#include <string_view>

#include "storage/internal/log_batch.h"
#include "storage/store.h"

namespace kimberlite::storage {

class BlockBatch final : public LogBatch {
 public:
  BlockBatch(const Database& database, const Digest& chain_id, TipRecord record);

  /// Adds the next block's leaves, tile hashes and index entries, and collects its state changes. Aborts the process if
  /// the block does not extend the tip.
  void add(const FinalBlock& block);
  /// Adds the collected state changes, the tip and the finalization. Call once. REQUIRES: at least one block was added,
  /// and StateOverlay::seal() has computed the map pages of the last block.
  void finish(std::string_view finalization);
  /// Adds a page of the state's Merkle map to the batch. Writes only the changed slots, as a RocksDB merge operand, or
  /// the whole page if all its slots changed.
  void put_page(const MapPageId& id, const ChangedPage& changed);
  /// The latest version of each page changed by the blocks added so far.
  [[nodiscard]] const MapPages& pages() const { return pages_; }

 private:
  void check_follows(const FinalBlock& block) const;

  const Digest chain_id_;
  const Height first_;  // height of the first block in the batch
  // When several blocks change the same key or page, only the last version is written.
  std::map<std::string_view, std::string_view> values_;
  MapPages pages_;
  bool has_map_pages_{};  // `pages_` is complete, because the last block's pages were computed
};

}  // namespace kimberlite::storage
