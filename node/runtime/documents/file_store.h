// The folder with the documents' files. Every file outside partial/ is complete and had the right digest when it got
// its name, so a crash leaves a whole file or none. Thread-safe.
//
//   partial/N               a file that is being written; the folder is emptied at startup
//   incoming/PARTY/DIGEST   a file that the ledger does not list yet
//   PARTY/DIGEST            a listed document
//   PARTY/DIGEST.damaged    a file that failed a later check; it is kept until a good copy replaces it
#pragma once

#include <atomic>
#include <cstdint>
#include <filesystem>
#include <memory>
#include <mutex>
#include <string>

#include "node/runtime/documents/document_settings.h"
#include "node/runtime/documents/file_io.h"
#include "proto/messages/document.h"
#include "storage/store.h"

namespace kimberlite::runtime::documents {

/// The limit on one party's files in incoming/.
inline constexpr std::uint64_t kIncomingBytesMax = 4 * kDocumentBytesMax;
inline constexpr std::uint64_t kIncomingFilesMax = 256;

enum class FileState : std::uint8_t { kStored, kMissing, kDamaged };

class FileStore {
 public:
  /// Deletes the partial files of an earlier run. The folder is created when the first file is written.
  FileStore(std::filesystem::path folder, Settings settings);

  [[nodiscard]] bool is_refused(const DocumentId& id) const { return settings_.refused.contains(id.digest); }
  /// Fails with NO_SPACE if a file of this size would leave too little free disk space.
  [[nodiscard]] Result<void> check_space(std::uint64_t bytes) const;
  /// Fails with NO_SPACE if the party's files in incoming/ would exceed their limits with this file.
  [[nodiscard]] Result<void> check_incoming_limits(const DocumentId& id, std::uint64_t bytes) const;

  /// Starts a new file. Fails as check_space() and FileWriter::create() do.
  Result<std::unique_ptr<FileWriter>> begin(const DocumentId& id, std::uint64_t bytes);
  /// Moves a finished file to incoming/. Fails with NO_SPACE or STORE_IO.
  Result<void> add_incoming(const DocumentId& id, FileWriter& file);

  /// Returns the state of a document that the ledger lists with this size. First moves a file of that size from
  /// incoming/ into place, and sets aside a stored file of another size as damaged.
  FileState settle(const DocumentId& id, std::uint64_t bytes);
  /// Opens the file of a listed document, even if settle() has not moved it yet. Returns null if there is none.
  [[nodiscard]] std::unique_ptr<FileReader> open(const DocumentId& id, std::uint64_t bytes) const;
  /// Sets aside the file that `reader` found damaged. Does nothing if another file has replaced it since.
  void set_aside(const DocumentId& id, const FileReader& reader);

  /// Returns true if the document has a stored or damaged file.
  [[nodiscard]] bool has_any_file(const DocumentId& id) const;
  /// Deletes the document's stored and damaged files.
  void remove(const DocumentId& id);
  /// Deletes the files in incoming/ that are refused, and those that `state` does not list and that are older than any
  /// envelope that could still list them. Their age is measured by deletion_time(), so a node that is catching
  /// up deletes nothing early.
  void remove_expired_incoming(const storage::Snapshot& state);

 private:
  [[nodiscard]] std::filesystem::path stored_path(const DocumentId& id) const;
  [[nodiscard]] std::filesystem::path damaged_path(const DocumentId& id) const;
  [[nodiscard]] std::filesystem::path incoming_path(const DocumentId& id) const;
  void rename_to_damaged(const DocumentId& id);

  const std::filesystem::path folder_;
  const Settings settings_;
  std::atomic<std::uint64_t> partial_files_{};  // the number of files begun, which names the next one
  std::mutex mutex_;                            // held while a file is renamed or deleted
};

}  // namespace kimberlite::runtime::documents
