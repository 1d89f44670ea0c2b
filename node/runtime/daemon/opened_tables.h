// OpenedTables keeps a node's keyring, and a second copy of the query tables in which the confidential values are
// decrypted. The ordinary tables never contain a decrypted value, so no query on them can disclose one. A thread
// watches the folder of viewing keys. When the keyring changes, it deletes the copy, which is then rebuilt.
// Thread-safe.
#pragma once

#include <chrono>
#include <condition_variable>
#include <filesystem>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <thread>
#include <vector>

#include "node/runtime/daemon/table_writer.h"
#include "node/runtime/daemon/tables_state.h"

namespace kimberlite::runtime {

/// Interval between two checks of the folder of viewing keys.
inline constexpr std::chrono::milliseconds kKeyFolderCheckInterval{1'000};

class OpenedTables {
 public:
  /// Reads `key_folder`, and starts the threads. `folder` holds the copy, and is deleted with everything in it. On a
  /// network with plaintext values, the keyring stays empty and no file is read or written. `genesis` must outlive this
  /// object.
  OpenedTables(std::filesystem::path key_folder, std::filesystem::path folder, const GenesisDocument& genesis,
               TableWriter::Newest newest);
  ~OpenedTables();
  OpenedTables(const OpenedTables&) = delete;
  OpenedTables& operator=(const OpenedTables&) = delete;

  /// Returns the current keyring, which is never null.
  [[nodiscard]] std::shared_ptr<const Keyring> keyring() const;
  /// Returns the state of the copy, like TableWriter::state(), or the default state if the keyring is empty.
  [[nodiscard]] TablesState state() const;
  /// Returns a message for the operator if a key file or the copy's folder cannot be used, or else an empty string.
  [[nodiscard]] std::string warning() const;

  /// Like the members of TableWriter. REQUIRES: the callback `newest` already returns a state with these blocks.
  void add(const std::vector<ExecutedPtr>& blocks);
  void report_read_error(const Error& why);

 private:
  void watch();
  void reload();
  Result<void> replace_keyring(const std::shared_ptr<const Keyring>& keyring);
  Result<void> prepare_folder(const Keyring& keyring) const;

  const std::filesystem::path key_folder_;
  const std::filesystem::path folder_;
  const GenesisDocument& genesis_;
  const TableWriter::Newest newest_;
  std::optional<std::string> listing_;  // the key folder's files at the last reload; watching thread only
  std::optional<Digest> fingerprint_;   // of the keyring that the folder was prepared for; watching thread only

  mutable std::mutex mutex_;  // guards the members below
  std::condition_variable changed_;
  std::shared_ptr<const Keyring> keyring_;
  std::unique_ptr<TableWriter> writer_;  // null if the keyring is empty
  std::string warning_;
  bool stopping_{};

  std::thread thread_;
};

}  // namespace kimberlite::runtime
