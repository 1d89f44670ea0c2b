#include "storage/internal/log_batch.h"

#include <utility>

#include "proto/base/assert.h"
#include "proto/log/tile_path.h"

namespace kimberlite::storage {
namespace {

// A leaf must fit the 16-bit length of a tile entry (C2SP tlog-tiles).
constexpr std::size_t kLeafBytesMax = 0xffff;

}  // namespace

LogBatch::LogBatch(const Database& database, TipRecord record) : database_(database), record_(std::move(record)) {}

void LogBatch::put(Family family, std::string_view key, std::string_view value) {
  const rocksdb::Status status = batch_.Put(database_.family(family), slice(key), slice(value));
  KIMBERLITE_ASSERT(status.ok(), "adding a value to an in-memory batch succeeds");
}

void LogBatch::remove(Family family, std::string_view key) {
  const rocksdb::Status status = batch_.Delete(database_.family(family), slice(key));
  KIMBERLITE_ASSERT(status.ok(), "adding a deletion to an in-memory batch succeeds");
}

void LogBatch::merge(Family family, std::string_view key, std::string_view value) {
  const rocksdb::Status status = batch_.Merge(database_.family(family), slice(key), slice(value));
  KIMBERLITE_ASSERT(status.ok(), "adding a merge to an in-memory batch succeeds");
}

void LogBatch::append_leaf(std::string_view leaf) {
  KIMBERLITE_ASSERT(leaf.size() <= kLeafBytesMax, "a leaf fits a tile entry");
  put(Family::kLeaves, encode_number(record_.range.size().value), leaf);
  record_.range.append(leaf_hash(leaf), [this](unsigned level, std::uint64_t index, const Digest& hash) {
    if (level % kTileHeight == 0) put(Family::kTiles, tile_key(level / kTileHeight, index), hash.view());
  });
}

void LogBatch::append_envelope(std::string_view leaf, const Digest& id) {
  const EnvelopeLocation location{Height{record_.tip.height.value + 1}, LogIndex{record_.range.size().value}};
  put(Family::kEnvelopes, id.view(), encode_location(location));
  append_leaf(leaf);
}

void LogBatch::append_record(std::string_view leaf, const BlockHeader& header) {
  const LogIndex index{record_.range.size().value};
  append_leaf(leaf);
  Tip& tip = record_.tip;
  tip = {header.height,        block_digest(leaf),   header.view,      header.time_ms,
         record_.range.size(), record_.range.root(), header.state_root};
  put(Family::kBlocks, height_key(tip.height), encode_number(index.value));
  put(Family::kBlocks, digest_key(tip.block), encode_number(tip.height.value));
}

}  // namespace kimberlite::storage
