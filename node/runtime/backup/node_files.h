// Gives access to a node's files. The command may run as root, but the results must belong to the node's account. That
// account can turn any path below its folders into a link, so root uses such paths only with the account's rights.
// Every function fails with STORE_IO. Not thread-safe if there is an owner.
#pragma once

#include <sys/types.h>

#include <filesystem>
#include <functional>
#include <optional>
#include <string_view>
#include <utility>
#include <vector>

#include "node/runtime/backup/file_pieces.h"
#include "proto/base/error.h"

namespace kimberlite::runtime::backup {

class NodeFiles {
 public:
  using Work = std::function<Result<void>()>;
  struct Owner {
    uid_t user{};
    gid_t group{};
    std::vector<std::filesystem::path> folders;  ///< the folders that the account may own, the outermost first
    std::function<Result<void>(const std::filesystem::path&, const Work&)> run;  ///< runs work as a folder's owner
  };
  /// Without an owner, new files belong to the user of this process.
  explicit NodeFiles(std::optional<Owner> owner = std::nullopt) : owner_(std::move(owner)) {}

  /// Creates the folder with mode 0700, unless it exists. Missing parents get mode 0755.
  [[nodiscard]] Result<void> make_private_folder(const std::filesystem::path& folder) const;
  /// Writes what `source` produces to `to`, with the given mode. The file appears whole or not at all, and replaces any
  /// file at `to`. Also fails with the error of `source`.
  [[nodiscard]] Result<void> write(const std::filesystem::path& to, mode_t mode, const Source& source) const;
  /// Like the function above, for a secret that is in memory. The mode is 0600.
  [[nodiscard]] Result<void> write(const std::filesystem::path& to, std::string_view bytes) const;
  /// Flushes a finished file or folder tree to the disk, and renames it to `to`.
  [[nodiscard]] Result<void> publish(const std::filesystem::path& finished, const std::filesystem::path& to) const;
  /// Runs code that uses `path`. If that is below one of the owner's folders, the code has only the rights of the
  /// account that owns the folder. Calls may be nested. Also fails with the error of `work`.
  [[nodiscard]] Result<void> at(const std::filesystem::path& path, const Work& work) const;
  /// Within at(), gives this thread alone its own rights back, so that `work` can read a backup.
  [[nodiscard]] Result<void> outside(const Work& work) const;

 private:
  std::optional<Owner> owner_;
};

}  // namespace kimberlite::runtime::backup
