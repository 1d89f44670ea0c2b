// The backups that `kimberlited backup --keep` writes into one folder, each in a subfolder that is named after its
// time. A series belongs to one data folder, whose BackupRecord has its id. The backups of another node, or of a data
// folder that was lost, are therefore never deleted, and neither is a backup that the operator has renamed. Not
// thread-safe.
#pragma once

#include <cstddef>
#include <filesystem>
#include <string>
#include <vector>

#include "node/runtime/backup/backup_folder.h"
#include "node/runtime/backup/manifest.h"
#include "proto/base/error.h"

namespace kimberlite::runtime::backup {

/// How many backups of one kind that lack the same parts are kept, unless `keep` is lower.
inline constexpr std::size_t kIncompleteKeptMax = 3;

class Series {
 public:
  /// Returns a random id for a new series.
  static std::string new_id();
  /// Finds the backups with this id in `folder`, which need not exist.
  Series(std::filesystem::path folder, std::string id);

  /// Sets the series and the number of a new backup, and returns its folder.
  [[nodiscard]] std::filesystem::path enrol(Manifest& manifest) const;
  /// Returns the folder in which a backup lies while it is written or deleted.
  [[nodiscard]] std::filesystem::path unfinished_folder() const;
  /// Returns the backups whose files a new one should share, newest first: the newest, the newest complete one, and for
  /// a full backup the newest with a log.
  [[nodiscard]] std::vector<Backup> sources_for(const Manifest& manifest) const;

  /// Deletes the backups that `newest` makes superfluous, and returns their folders. They are always of its kind, full
  /// or quick. If `newest` supersedes earlier backups, they are those older than `keep` such backups, counting it.
  /// Otherwise they are only those that lack the same parts, beyond kIncompleteKeptMax. Fails with STORE_IO.
  /// REQUIRES: `newest` is verified, and was made after this object.
  [[nodiscard]] Result<std::vector<std::filesystem::path>> prune(const Manifest& newest, std::size_t keep) const;

 private:
  [[nodiscard]] std::filesystem::path folder_of(const Manifest& manifest) const;

  std::filesystem::path folder_;
  std::string id_;
  std::vector<Manifest> members_;  // the newest first, by their numbers, because the clock may have been wrong
};

}  // namespace kimberlite::runtime::backup
