// Encoding of the store's keys and small values (storage/FORMAT.md). Integers are big-endian so that RocksDB's key
// order is numeric order. Pure and thread-safe.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "proto/crypto/digest.h"
#include "proto/log/merkle_log.h"
#include "storage/store.h"

namespace kimberlite::storage {

inline constexpr std::string_view kFormatKey = "format";
inline constexpr std::string_view kChainIdKey = "chain";
inline constexpr std::string_view kTipKey = "tip";
inline constexpr std::string_view kFinalizationKey = "finalization";
inline constexpr std::string_view kCheckpointKey = "checkpoint";
inline constexpr std::string_view kKeptPrefix = "kept";

/// Encodes a number as eight big-endian bytes.
std::string encode_number(std::uint64_t number);
/// Returns nullopt unless `bytes` has exactly eight bytes.
std::optional<std::uint64_t> decode_number(std::string_view bytes);
/// Encodes a format version as four big-endian bytes.
std::string encode_format(std::uint32_t format);
std::optional<std::uint32_t> decode_format(std::string_view bytes);

/// Returns the database key of a hash in the log's Merkle tree, at tree level 8 x `tile_level`.
std::string tile_key(unsigned tile_level, std::uint64_t index);
/// Keys of the block index: by height and by block digest.
std::string height_key(Height height);
std::string digest_key(const Digest& block);
/// Returns the database key for the body of a block that is not yet final: the block's height, then its digest.
std::string body_key(Height height, const Digest& block);
struct BodyKey {
  Height height;
  Digest block;
};
std::optional<BodyKey> decode_body_key(std::string_view bytes);

/// Key of the flag that records that a vote journal was created for this node key.
std::string journal_key(const PublicKey& node_key);
/// Key of the flag that forbids this node key from voting again.
std::string retired_key(const PublicKey& node_key);
/// Key of the link that proves how an epoch ended. These keys sort by epoch.
std::string epoch_key(Epoch epoch);
std::string kept_key(const Digest& certificate);

/// The state keys changed by one commit, and the heights of the commit's first and last block.
struct ChangedRecord {
  Height first;
  Height last;
  std::vector<std::string_view> keys;  ///< the strings must outlive this record
};
/// Returns the database key of the ChangedRecord for a commit whose last block has the height `last`. Keys are reused
/// every kChangeHistoryBlocks heights, which bounds the history.
std::string changed_key(Height last);
std::string encode_changed(const ChangedRecord& changed);
std::optional<ChangedRecord> decode_changed(std::string_view bytes);

std::string encode_location(const EnvelopeLocation& location);
std::optional<EnvelopeLocation> decode_location(std::string_view bytes);

/// The tip, with the compact range (the right edge of the log's Merkle tree) needed to append.
struct TipRecord {
  Tip tip;
  CompactRange range;
};
std::string encode_tip(const Tip& tip, const CompactRange& range);
std::optional<TipRecord> decode_tip(std::string_view bytes);

}  // namespace kimberlite::storage
