// Recovers the vote journal after a restart. The two halves of the journal file are copies of the same ring buffer.
// Recovery reads the synced records from them, and computes the writes that make the copies identical again. Does no
// I/O. Thread-safe.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "proto/base/error.h"
#include "proto/crypto/ed25519.h"
#include "storage/vote_journal.h"

namespace kimberlite::storage {

/// The result of reading a journal back.
struct JournalRecovery {
  struct Repair {
    std::uint64_t offset{};  ///< byte offset in the file
    std::string block;
  };
  bool is_new{};
  std::vector<JournalEntry> entries;
  std::uint64_t next_sequence{1};
  std::uint64_t next_block{1};
  std::vector<Repair> repairs;  ///< writes that restore damaged copies and erase a torn last write
};

/// Recovers a journal from the content of its whole file. Errors: JOURNAL_CORRUPT, JOURNAL_OTHER_KEY.
Result<JournalRecovery> recover_journal(std::string_view file, const PublicKey& identity);

}  // namespace kimberlite::storage
