// Creates files and folders for a node. The command may run as root, but the results must belong to the node's account.
// Every function fails with STORE_IO. Thread-safe.
#pragma once

#include <sys/types.h>

#include <filesystem>
#include <functional>
#include <optional>
#include <string_view>
#include <utility>

#include "node/runtime/backup/file_pieces.h"
#include "proto/base/error.h"

namespace kimberlite::runtime::backup {

class NodeFiles {
 public:
  using Work = std::function<Result<void>()>;
  struct Owner {
    uid_t user{};
    gid_t group{};
    std::function<Result<void>(const Work&)> run;  ///< runs work as this account
  };
  /// Without an owner, new files belong to the user of this process.
  explicit NodeFiles(std::optional<Owner> owner = std::nullopt) : owner_(std::move(owner)) {}

  /// Creates the folder with mode 0700, unless it exists. Missing parents get mode 0755 and keep this process's user.
  [[nodiscard]] Result<void> make_private_folder(const std::filesystem::path& folder) const;
  /// Writes what `source` produces to `to`, with the given mode. The file appears whole or not at all, and replaces any
  /// file at `to`. Also fails with the error of `source`.
  [[nodiscard]] Result<void> write(const std::filesystem::path& to, mode_t mode, const Source& source) const;
  /// Like the function above, for a secret that is in memory. The mode is 0600.
  [[nodiscard]] Result<void> write(const std::filesystem::path& to, std::string_view bytes) const;
  /// Gives a finished file or folder tree to the owner, flushes it to the disk, and renames it to `to`.
  [[nodiscard]] Result<void> publish(const std::filesystem::path& finished, const std::filesystem::path& to) const;
  /// Runs code that creates its own files in the existing data folder. Also fails with the error of `work`. Not
  /// thread-safe.
  [[nodiscard]] Result<void> as_owner(const Work& work) const { return owner_ ? owner_->run(work) : work(); }

 private:
  [[nodiscard]] Result<void> hand_over(const std::filesystem::path& path) const;

  std::optional<Owner> owner_;
};

}  // namespace kimberlite::runtime::backup
