// Encoding of the vote journal's blocks (storage/FORMAT.md, "The vote journal"). Each block contains its own number and
// the node key. This exposes a block that was written to the wrong position, is left over from an earlier lap of the
// ring buffer, or belongs to another node. Pure and thread-safe.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "proto/crypto/ed25519.h"

namespace kimberlite::storage {

/// Size of a journal block. Blocks are written whole, so synced data never shares a disk sector with a later write.
inline constexpr std::size_t kJournalBlockBytes = 4096;
inline constexpr std::size_t kJournalBlockFields = 80;
inline constexpr std::size_t kJournalChecksumBytes = 8;
inline constexpr std::size_t kJournalBlockPayload = kJournalBlockBytes - kJournalBlockFields - kJournalChecksumBytes;
/// Maximum number of blocks covered by one sync, and therefore the most that a power cut can tear.
inline constexpr std::uint64_t kJournalGroupBlocksMax = 16;
/// Minimum number of blocks in the journal's ring buffer, excluding the header. Each half of the file holds one copy of
/// the ring.
inline constexpr std::uint64_t kJournalHalfBlocksMin = 2 * kJournalGroupBlocksMax;

/// One block, which holds a journal record or a part of one.
struct JournalBlock {
  std::uint64_t number{};       ///< starts at 1; stored at position (number - 1) mod (blocks per half)
  std::uint64_t group_first{};  ///< numbers of the first and last block covered by the same sync
  std::uint64_t group_last{};
  std::uint64_t sequence{};  ///< sequence number of the record
  std::uint16_t part{};      ///< index of this block among the record's `parts` blocks
  std::uint16_t parts{};
  std::string payload;  ///< at most kJournalBlockPayload bytes
};

std::string encode_journal_block(const JournalBlock& block, const PublicKey& identity);

/// A decoded block, with the node key that it was written for.
struct ReadBlock {
  JournalBlock block;
  PublicKey identity;
};
/// Decodes a journal block. Returns nullopt if its checksum or its structure is invalid.
std::optional<ReadBlock> decode_journal_block(std::string_view bytes);

/// Encodes the journal's header block: format version, file size and node key. The file holds two copies of the
/// journal, and each starts with this block.
std::string encode_journal_header(std::uint64_t file_bytes, const PublicKey& identity);
struct JournalHeader {
  std::uint64_t file_bytes{};
  PublicKey identity;
};
/// Decodes the journal's header block. Returns nullopt if the checksum, the magic bytes or the format version is wrong.
std::optional<JournalHeader> decode_journal_header(std::string_view bytes);

}  // namespace kimberlite::storage
