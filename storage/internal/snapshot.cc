#include "storage/internal/snapshot.h"

#include <algorithm>
#include <limits>
#include <utility>

#include "proto/base/assert.h"
#include "proto/log/tile_path.h"

namespace kimberlite::storage {
namespace {

// Unwraps the result of a read that cannot return an error. Aborts on damage, because a replica that cannot trust its
// disk must not continue.
template <typename T>
T value_or_abort(Result<T> result) {
  KIMBERLITE_ASSERT(result.has_value(), result.error().to_string());
  return std::move(*result);
}

std::unexpected<Error> missing(Family family, std::string_view what, std::uint64_t number) {
  return fail(Reason::STORE_CORRUPT, std::string(kFamilyNames[static_cast<std::size_t>(family)]),
              std::string(what) + " " + std::to_string(number) + " is missing or damaged");
}

std::unexpected<Error> beyond_log(std::string_view what, LogSize size) {
  return fail(Reason::NOT_FOUND, std::string(what),
              "the request is beyond the end of the log, which has " + std::to_string(size.value) + " entries",
              "Request an earlier part of the log, or try again when the log has grown.");
}

Digest digest_at(std::string_view hashes, std::size_t index) {
  return *Digest::from_bytes(hashes.substr(index * Digest::kSize, Digest::kSize));
}

}  // namespace

DatabaseSnapshot::DatabaseSnapshot(std::shared_ptr<const Database> database, std::shared_ptr<PageCache> pages,
                                   TipRecord tip)
    : database_(std::move(database)),
      pages_(std::move(pages)),
      record_(std::move(tip)),
      snapshot_(database_->rocks().GetSnapshot()) {
  // A secondary instance rejects snapshots. It needs none, because it never catches up with the writer.
  if (!database_->is_secondary()) options_.snapshot = snapshot_;
}

DatabaseSnapshot::~DatabaseSnapshot() {
  database_->rocks().ReleaseSnapshot(snapshot_);
}

Result<std::optional<std::string>> DatabaseSnapshot::read(Family family, std::string_view key) const {
  return database_->get(options_, family, key);
}

std::optional<std::string> DatabaseSnapshot::get(std::string_view key) const {
  return value_or_abort(read(Family::kState, key));
}

Result<MapPagePtr> DatabaseSnapshot::read_page(const MapPageId& id) const {
  TRY_ASSIGN(std::optional<std::string> bytes, read(Family::kMap, id.key()));
  if (!bytes) return MapPagePtr();
  std::optional<MapPage> page = MapPage::decode(*bytes);
  if (!page)
    return fail(Reason::STORE_CORRUPT, "map",
                "the page at " + id.prefix.hex() + " in the stored hash tree of ledger records cannot be decoded");
  return std::make_shared<const MapPage>(std::move(*page));
}

MapPagePtr DatabaseSnapshot::page(const MapPageId& id) const {
  if (auto cached = pages_->find(id, record_.tip.height)) return *std::move(cached);
  MapPagePtr page = value_or_abort(read_page(id));
  pages_->put(id, record_.tip.height, page);
  return page;
}

std::vector<StateItem> DatabaseSnapshot::list(std::string_view prefix, std::string_view after,
                                              std::size_t limit) const {
  std::vector<StateItem> items;
  if (limit == 0) return items;
  const Result<void> scanned = database_->scan(options_, Family::kState, std::max(prefix, after),
                                               [&](std::string_view key, std::string_view value) {
                                                 if (key == after && !after.empty()) return true;
                                                 if (!key.starts_with(prefix)) return false;
                                                 items.push_back({std::string(key), std::string(value)});
                                                 return items.size() < limit;
                                               });
  KIMBERLITE_ASSERT(scanned.has_value(), scanned.error().to_string());
  return items;
}

std::optional<std::set<std::string>> DatabaseSnapshot::changed_since(Height height, std::string_view after,
                                                                     std::size_t limit) const {
  std::set<std::string> keys;
  for (Height last = record_.tip.height; last > height;) {
    const std::optional<std::string> bytes = value_or_abort(read(Family::kMeta, changed_key(last)));
    const std::optional<ChangedRecord> changed = bytes ? decode_changed(*bytes) : std::nullopt;
    // The record may be missing or belong to another commit: its key is reused by later commits, and older releases did
    // not write it.
    if (!changed || changed->last != last) return std::nullopt;
    for (const std::string_view key : changed->keys) {
      if (key <= after || (keys.size() >= limit && (keys.empty() || key > *keys.rbegin()))) continue;
      keys.emplace(key);
      if (keys.size() > limit) keys.erase(std::prev(keys.end()));
    }
    last = Height{changed->first.value - 1};
  }
  return keys;
}

std::optional<EnvelopeLocation> DatabaseSnapshot::find_envelope(const Digest& id) const {
  const std::optional<std::string> bytes = value_or_abort(read(Family::kEnvelopes, id.view()));
  if (!bytes) return std::nullopt;
  const std::optional<EnvelopeLocation> location = decode_location(*bytes);
  KIMBERLITE_ASSERT(location && location->index.value < record_.tip.log_size.value,
                    "every indexed envelope is in the log");
  return location;
}

Result<std::vector<std::string>> DatabaseSnapshot::leaves(LogIndex first, std::size_t count,
                                                          std::size_t bytes_max) const {
  std::vector<std::string> found;
  const std::uint64_t size = record_.tip.log_size.value;
  if (first.value >= size || count == 0) return found;
  const std::uint64_t wanted = std::min<std::uint64_t>(count, size - first.value);
  std::size_t bytes = 0;
  bool full = false;
  const Result<void> scanned = database_->scan(options_, Family::kLeaves, encode_number(first.value),
                                               [&](std::string_view key, std::string_view leaf) {
                                                 if (decode_number(key) != first.value + found.size()) return false;
                                                 full = !found.empty() && bytes + leaf.size() > bytes_max;
                                                 if (full) return false;
                                                 bytes += leaf.size();
                                                 found.emplace_back(leaf);
                                                 return found.size() < wanted;
                                               });
  TRY(scanned);
  if (!full && found.size() < wanted) return missing(Family::kLeaves, "log entry", first.value + found.size());
  return found;
}

Result<std::string> DatabaseSnapshot::hashes(unsigned tile_level, std::uint64_t first, unsigned count) const {
  std::string found;
  found.reserve(count * Digest::kSize);
  std::uint64_t next = first;
  const Result<void> scanned = database_->scan(options_, Family::kTiles, tile_key(tile_level, first),
                                               [&](std::string_view key, std::string_view hash) {
                                                 if (key != tile_key(tile_level, next) || hash.size() != Digest::kSize)
                                                   return false;
                                                 found.append(hash);
                                                 return ++next < first + count;
                                               });
  TRY(scanned);
  if (next < first + count)
    return missing(Family::kTiles, "the hash at tree level " + std::to_string(kTileHeight * tile_level) + ", index",
                   next);
  return found;
}

Result<Digest> DatabaseSnapshot::log_node(unsigned level, std::uint64_t index) const {
  const std::uint64_t size = record_.tip.log_size.value;
  if (level >= 64 || index >= size >> level) return beyond_log("log node", record_.tip.log_size);
  const unsigned above = level % kTileHeight;
  const unsigned width = 1U << above;
  TRY_ASSIGN(const std::string bottom, hashes(level / kTileHeight, index << above, width));
  std::vector<Digest> nodes(width);
  for (unsigned at = 0; at < width; ++at) nodes[at] = digest_at(bottom, at);
  for (unsigned left = width / 2; left > 0; left /= 2)
    for (unsigned at = 0; at < left; ++at) nodes[at] = node_hash(nodes[2 * at], nodes[2 * at + 1]);
  return nodes.front();
}

Result<std::string> DatabaseSnapshot::tile(unsigned level, std::uint64_t index, unsigned width) const {
  if (width == 0 || width > kTileWidth)
    return fail(Reason::NOT_FOUND, "tile",
                "a tile (a file of log hashes) must have 1 to 256 hashes, not " + std::to_string(width),
                "Request a tile width in that range.");
  const std::uint64_t nodes = level >= 64 / kTileHeight ? 0 : record_.tip.log_size.value >> (kTileHeight * level);
  if (index > nodes >> kTileHeight || index * kTileWidth + width > nodes)
    return beyond_log("tile", record_.tip.log_size);
  return hashes(level, index * kTileWidth, width);
}

Result<std::string> DatabaseSnapshot::entry_bundle(std::uint64_t index, unsigned width) const {
  if (width == 0 || width > kTileWidth)
    return fail(
        Reason::NOT_FOUND, "entries",
        "an entry bundle (a file of consecutive log entries) must have 1 to 256 entries, not " + std::to_string(width),
        "Request a number of entries in that range.");
  const std::uint64_t size = record_.tip.log_size.value;
  if (index > size >> kTileHeight || index * kTileWidth + width > size)
    return beyond_log("entries", record_.tip.log_size);
  TRY_ASSIGN(const std::vector<std::string> entries,
             leaves(LogIndex{index * kTileWidth}, width, std::numeric_limits<std::size_t>::max()));
  std::string bundle;
  for (const std::string& entry : entries) {
    bundle.push_back(static_cast<char>(entry.size() >> 8));
    bundle.push_back(static_cast<char>(entry.size() & 0xff));
    bundle.append(entry);
  }
  return bundle;
}

Result<std::optional<LogIndex>> DatabaseSnapshot::record_index(Height height) const {
  TRY_ASSIGN(const std::optional<std::string> bytes, read(Family::kBlocks, height_key(height)));
  if (!bytes) return std::optional<LogIndex>();
  const std::optional<std::uint64_t> index = decode_number(*bytes);
  if (!index || *index >= record_.tip.log_size.value) return missing(Family::kBlocks, "block", height.value);
  return std::optional(LogIndex{*index});
}

std::optional<std::string> DatabaseSnapshot::record_leaf(Height height) const {
  const std::optional<LogIndex> index = value_or_abort(record_index(height));
  if (!index) return std::nullopt;
  std::optional<std::string> leaf = value_or_abort(read(Family::kLeaves, encode_number(index->value)));
  KIMBERLITE_ASSERT(leaf.has_value(), "the record of a final block is a leaf of the log");
  return leaf;
}

std::optional<std::string> DatabaseSnapshot::epoch_link(Epoch epoch) const {
  return value_or_abort(read(Family::kCertificates, epoch_key(epoch)));
}

std::optional<Height> DatabaseSnapshot::height_of(const Digest& block) const {
  const std::optional<std::string> bytes = value_or_abort(read(Family::kBlocks, digest_key(block)));
  if (!bytes) return std::nullopt;
  const std::optional<std::uint64_t> height = decode_number(*bytes);
  KIMBERLITE_ASSERT(height.has_value(), "the height of a block is eight bytes");
  return Height{*height};
}

}  // namespace kimberlite::storage
