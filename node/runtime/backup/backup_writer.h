// Stores the files of a new backup. It encrypts them if the backup has recipients, and shares unchanged files with an
// earlier backup. Every function fails with STORE_IO, or with the errors of `age`. Not thread-safe.
#pragma once

#include <filesystem>
#include <functional>
#include <optional>
#include <string_view>
#include <vector>

#include "node/runtime/backup/age.h"
#include "node/runtime/backup/backup_folder.h"
#include "node/runtime/backup/manifest.h"
#include "proto/base/error.h"

namespace kimberlite::runtime::backup {

class BackupWriter {
 public:
  /// `folder` must exist. Files are shared only if `earlier` has the same recipients.
  BackupWriter(std::filesystem::path folder, Recipients recipients, std::optional<Backup> earlier);

  /// Stores a file under its path in the backup. A file of the log or of a document becomes a hard link, if the earlier
  /// backup has the same content and its copy still has the right digest.
  Result<void> add(const std::filesystem::path& file, std::string_view content);
  [[nodiscard]] bool is_encrypted() const { return !recipients_.empty(); }
  /// Stores a file that is too large for memory. `create` writes it at the given path. REQUIRES: !is_encrypted().
  Result<void> add_in_place(const std::filesystem::path& file,
                            const std::function<Result<void>(const std::filesystem::path&)>& create);
  /// Stores an open file that has not been read yet. REQUIRES: is_encrypted().
  Result<void> add_encrypted(const std::filesystem::path& file, int descriptor);
  /// Deletes all stored files below one of the backup's top-level folders.
  void discard(std::string_view folder);
  /// Writes the manifest, with the recipients and the number of files, and the lists of digests.
  Result<void> finish(Manifest manifest);

  /// Returns the files of the earlier backup that could not be shared because they are damaged.
  [[nodiscard]] const std::vector<std::filesystem::path>& damaged_earlier() const { return damaged_earlier_; }

 private:
  bool share(const std::filesystem::path& file, const Digest& plaintext);
  Result<void> store(const std::filesystem::path& name, const Source& source);

  std::filesystem::path folder_;
  Recipients recipients_;
  std::optional<Backup> earlier_;
  Digests plaintext_;
  Digests stored_;
  std::vector<std::filesystem::path> damaged_earlier_;
};

}  // namespace kimberlite::runtime::backup
