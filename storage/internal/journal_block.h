// Encoding of the vote journal's blocks (storage/FORMAT.md, "The vote journal"). Each block contains its own number and
// the node key, so a block that is misplaced, left from an earlier pass over the ring, or written for another key is
// never mistaken for the expected one. Pure and thread-safe.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "proto/ed25519.h"

namespace kimberlite::storage {

/// Blocks are written whole, so synced data never shares a sector with a later write.
inline constexpr std::size_t kJournalBlockBytes = 4096;
inline constexpr std::size_t kJournalBlockFields = 80;
inline constexpr std::size_t kJournalChecksumBytes = 8;
inline constexpr std::size_t kJournalBlockPayload = kJournalBlockBytes - kJournalBlockFields - kJournalChecksumBytes;
/// Maximum number of blocks covered by one sync, and therefore the most that a power cut can tear.
inline constexpr std::uint64_t kJournalGroupBlocksMax = 16;
/// Minimum number of blocks in each half of the file, excluding the header.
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
/// Returns nullopt if the checksum or the structure is invalid.
std::optional<ReadBlock> decode_journal_block(std::string_view bytes);

/// Encodes the first block of each half: format version, file size and node key.
std::string encode_journal_header(std::uint64_t file_bytes, const PublicKey& identity);
struct JournalHeader {
  std::uint64_t file_bytes{};
  PublicKey identity;
};
/// Returns nullopt if the checksum, the magic bytes or the format version is wrong.
std::optional<JournalHeader> decode_journal_header(std::string_view bytes);

}  // namespace kimberlite::storage
