// Stores the files of a new backup. It encrypts them if the backup has recipients, and shares unchanged files with
// earlier backups. Every function fails with STORE_IO, with NO_SPACE, or with the errors of `age`. Not thread-safe.
#pragma once

#include <cstdint>
#include <filesystem>
#include <functional>
#include <set>
#include <string_view>
#include <vector>

#include "node/runtime/backup/age.h"
#include "node/runtime/backup/backup_folder.h"
#include "node/runtime/backup/manifest.h"
#include "proto/base/error.h"

namespace kimberlite::runtime::backup {

class BackupWriter {
 public:
  /// `folder` must exist. Files are shared only with those of `earlier` that have the same recipients. If the folder is
  /// on the disk of `data_dir`, the files leave that disk's reserve.
  BackupWriter(std::filesystem::path folder, const std::filesystem::path& data_dir, Recipients recipients,
               std::vector<Backup> earlier);

  /// Stores a file under its path in the backup. A file of the log or of a document becomes a hard link, if an earlier
  /// backup has the same content and its copy still has the right digest.
  Result<void> add(const std::filesystem::path& file, std::string_view content);
  /// Links to an earlier backup's copy of an attachment, and returns false if there is none. Reads the copy only if
  /// `verifies` is set, or if it is too short.
  bool share_attachment(const office::Attachment& attachment, bool verifies);
  /// REQUIRES: attachment.has_content(content).
  Result<void> add_attachment(const office::Attachment& attachment, std::string_view content);
  [[nodiscard]] bool is_encrypted() const { return !recipients_.empty(); }
  /// Stores a file that is too large for memory. `create` writes it at the given path, with at most `bytes`.
  /// REQUIRES: !is_encrypted().
  Result<void> add_in_place(const std::filesystem::path& file, std::uint64_t bytes,
                            const std::function<Result<void>(const std::filesystem::path&)>& create);
  /// Stores an open file that has not been read yet. REQUIRES: is_encrypted().
  Result<void> add_encrypted(const std::filesystem::path& file, int descriptor);
  /// Deletes all stored files below one of the backup's top-level folders.
  void discard(std::string_view folder);
  /// Writes the manifest, with the recipients and the number of files, and the lists of digests.
  Result<void> finish(Manifest manifest);

  /// Fails with the first error that a lack of disk space has caused.
  [[nodiscard]] const Result<void>& had_space() const { return had_space_; }
  /// Returns the files, by their paths in the backup, that are links to those of an earlier one.
  [[nodiscard]] const std::set<std::filesystem::path>& shared() const { return shared_; }
  /// Returns the files of earlier backups that could not be shared because they are damaged.
  [[nodiscard]] const std::vector<std::filesystem::path>& damaged_earlier() const { return damaged_earlier_; }

 private:
  bool share(const std::filesystem::path& file, const Backup& earlier, bool verifies);
  Result<void> check_room(std::uint64_t bytes);
  Result<void> noting_space(Result<void> written);
  Result<void> store(const std::filesystem::path& name, const Source& source);

  std::filesystem::path folder_;
  bool is_on_data_disk_;
  Recipients recipients_;
  std::vector<Backup> earlier_;
  Digests plaintext_;  // without the attachments
  Digests attachments_;
  Digests stored_;
  std::set<std::filesystem::path> shared_;
  Result<void> had_space_;
  std::vector<std::filesystem::path> damaged_earlier_;
};

}  // namespace kimberlite::runtime::backup
