// The vote journal: a small preallocated file used as a ring buffer. A vote is synced to it before being sent, because
// a sent vote must never be forgotten.
//
// Each block has a checksum, its own number and the node key, and is written to both halves of the file. This
// distinguishes a torn last write from later corruption. A torn write is discarded, since its vote was never sent.
// Corruption in one half is repaired from the other. Corruption in both halves makes the replica stop voting. The
// format and its rationale are in storage/FORMAT.md.
//
// Not thread-safe. append() blocks until the data is durable.
#pragma once

#include <cstdint>
#include <filesystem>
#include <memory>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "proto/base/error.h"
#include "proto/crypto/ed25519.h"

namespace kimberlite::storage {

/// Size of a new journal file, enough for two copies of about 2,000 votes with their certificates.
inline constexpr std::uint64_t kJournalBytes = 16ULL * 1024 * 1024;
/// Largest payload of one record (a vote and a certificate of 85 signatures fit).
inline constexpr std::size_t kJournalPayloadMax = 16 * 1024;

/// A journal record with an opaque payload. Sequence numbers are consecutive.
struct JournalEntry {
  std::uint64_t sequence{};
  std::string payload;
};

/// The file operations that the journal needs. Tests substitute an implementation that can fail or tear any call.
class JournalFile {
 public:
  virtual ~JournalFile() = default;
  virtual Result<std::string> read(std::uint64_t offset, std::size_t size) = 0;
  virtual Result<void> write(std::uint64_t offset, std::string_view bytes) = 0;
  virtual Result<void> sync() = 0;
  [[nodiscard]] virtual std::uint64_t size() const = 0;
};

/// Create or open a journal file and lock it against other processes. A new file is filled with zeros, synced under a
/// temporary name, and then renamed.
/// Errors: STORE_LOCKED; STORE_IO, also if the file to create exists or the file to open does not.
Result<std::unique_ptr<JournalFile>> create_journal_file(const std::filesystem::path& path, std::uint64_t bytes);
Result<std::unique_ptr<JournalFile>> open_journal_file(const std::filesystem::path& path);

class VoteJournal {
 public:
  /// Opens the journal: reads all records and discards a torn last write. The file holds two copies of each block, and
  /// a damaged copy is repaired from the other. A file of zeros becomes a new journal. Errors: JOURNAL_CORRUPT,
  /// JOURNAL_OTHER_KEY, STORE_IO.
  static Result<std::unique_ptr<VoteJournal>> open(std::unique_ptr<JournalFile> file, const PublicKey& identity);

  /// Reads the file as open() does, but takes no lock and changes nothing. Returns what is_new() would, or the error of
  /// open(). If a node is writing to the file, JOURNAL_CORRUPT may go away at the next call.
  static Result<bool> inspect(const std::filesystem::path& path, const PublicKey& identity);

  /// The records that open() read back, oldest first, with consecutive sequence numbers.
  [[nodiscard]] const std::vector<JournalEntry>& recovered() const { return recovered_; }
  /// True if open() found a file of zeros and started a new journal. If Store::journal_created() is also true, an
  /// earlier journal existed and its votes are lost.
  [[nodiscard]] bool is_new() const { return is_new_; }
  /// The sequence that the next record must have (1 in a new journal).
  [[nodiscard]] std::uint64_t next_sequence() const { return next_sequence_; }
  /// Writes the records and syncs them to disk. One sync covers at most 16 blocks of 4,008 payload bytes each, so a
  /// large call syncs several times. REQUIRES: the sequence numbers continue from next_sequence(). After a STORE_IO
  /// error the process must stop, and all later calls fail.
  Result<void> append(std::span<const JournalEntry> entries);
  [[nodiscard]] std::uint64_t synced_writes() const { return synced_writes_; }

 private:
  VoteJournal(std::unique_ptr<JournalFile> file, const PublicKey& identity);
  Result<void> write_block(std::uint64_t number, std::string_view block);
  Result<void> write_group(std::span<const JournalEntry> entries, std::uint64_t blocks);
  Result<void> sync();

  std::unique_ptr<JournalFile> file_;
  PublicKey identity_;
  std::vector<JournalEntry> recovered_;
  bool is_new_{false};
  bool failed_{false};
  std::uint64_t next_sequence_{1};
  std::uint64_t next_block_{1};
  std::uint64_t synced_writes_{};
};

}  // namespace kimberlite::storage
