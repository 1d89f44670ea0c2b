// The disk of one simulated machine: a real store on an in-memory file system, and a vote journal for each key that the
// node has had. It outlives the node's processes, and models torn writes, corruption and backups. Not thread-safe.
#pragma once

#include <rocksdb/env.h>

#include <cstdint>
#include <filesystem>
#include <limits>
#include <map>
#include <memory>
#include <optional>
#include <string>

#include "proto/crypto/ed25519.h"
#include "proto/state/state_reader.h"
#include "storage/store.h"
#include "storage/store_import.h"
#include "storage/vote_journal.h"
#include "tests/simulation/random.h"

namespace kimberlite::whole_node {

/// The contents of a vote journal file.
struct JournalImage {
  static constexpr std::uint64_t kNoCut = std::numeric_limits<std::uint64_t>::max();
  std::string bytes;
  std::uint64_t bytes_until_power_cut{kNoCut};  ///< Writes beyond this many bytes are silently lost.
  std::uint64_t newest_write{};                 ///< Offset of the last write, in either copy.
};

/// The opened store and journal with which a node starts.
struct DiskContents {
  storage::Store* store{};
  std::unique_ptr<storage::VoteJournal> journal;  ///< Null if the key must not vote.
  std::string follower_reason;                    ///< Why `journal` is null.
};

class Disk {
 public:
  /// `genesis_state` initializes a new store.
  Disk(const Digest& chain_id, StateChanges genesis_state, std::uint64_t journal_bytes);
  ~Disk();
  Disk(const Disk&) = delete;
  Disk& operator=(const Disk&) = delete;

  /// Opens or creates the store and the key's journal, as node startup does. Throws Violation S4 if the store cannot be
  /// opened, and S3 if the journal cannot.
  DiskContents open(const PublicKey& key);
  /// REQUIRES: open() was called.
  [[nodiscard]] storage::Store& store() { return *store_; }
  /// Returns the key's journal, or null if there is none.
  [[nodiscard]] JournalImage* journal(const PublicKey& key);
  /// Returns whether the key's journal has a notarize vote for this view, followed by a nullify vote. A notarize vote
  /// by itself is not enough, because the journal may have lost an earlier nullify vote.
  [[nodiscard]] bool notarized_first(const PublicKey& key, Epoch epoch, View view);

  [[nodiscard]] bool has_store() const;
  /// Starts or resumes importing a store from a snapshot. REQUIRES: !has_store().
  std::unique_ptr<storage::StoreImport> open_import();
  /// Returns whether the store marks the key as retired. Returns false while the store is closed.
  [[nodiscard]] bool key_retired(const PublicKey& key) const { return store_ && store_->key_retired(key); }
  [[nodiscard]] bool has_snapshot() const { return std::filesystem::exists(snapshots_folder_); }
  /// Returns the folder of state snapshots. These are real files, and only complete ones ever appear.
  [[nodiscard]] const std::filesystem::path& snapshots_folder() const { return snapshots_folder_; }

  /// Closes the store, so that the next start reads it back from its files.
  void close() { store_.reset(); }
  void lose_all();
  void lose_store();
  void lose_journals() { journals_.clear(); }
  /// Damages one of the journal's two copies with a flipped bit, a lost write or a misdirected write, which the journal
  /// must repair by itself. With `both`, damages both copies alike. Does nothing if the key has no journal. REQUIRES:
  /// the node is not running.
  void damage_journal(const PublicKey& key, simulation::Random& random, bool both);
  /// Flips a bit in the store's write-ahead log, or misdirects a write within it. If the next open() detects the
  /// damage, the store is deleted, as deploy/manual/operations/recover.md instructs. Otherwise its log ends earlier.
  /// REQUIRES: the node is not running.
  void rot_store(simulation::Random& random);
  /// Takes a backup of the store and all journals. REQUIRES: open() was called.
  void back_up();
  [[nodiscard]] bool has_backup() const { return backup_.has_value(); }
  /// Restores the backup. REQUIRES: has_backup(), and the node is not running.
  void restore();

 private:
  struct Backup {
    std::map<std::string, std::string> files;
    std::map<PublicKey, std::string> journals;
  };
  [[nodiscard]] Result<std::unique_ptr<storage::Store>> open_store();
  [[nodiscard]] std::map<std::string, std::string> read_files() const;
  void delete_files();
  void delete_snapshots();

  Digest chain_id_;
  StateChanges genesis_state_;
  std::filesystem::path snapshots_folder_;
  std::uint64_t journal_bytes_;
  std::unique_ptr<rocksdb::Env> files_;
  std::unique_ptr<rocksdb::Env> store_files_;  ///< `files_` as the store uses them.
  std::unique_ptr<storage::Store> store_;
  std::map<PublicKey, std::shared_ptr<JournalImage>> journals_;
  std::optional<Backup> backup_;
  bool store_rotten_{};
};

}  // namespace kimberlite::whole_node
