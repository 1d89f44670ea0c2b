// Creates files and folders for a node. The command may run as root, but the results must belong to the node's account.
// Every function fails with STORE_IO. Thread-safe.
#pragma once

#include <sys/types.h>

#include <filesystem>
#include <optional>
#include <string_view>

#include "proto/base/error.h"

namespace kimberlite::runtime::backup {

class NodeFiles {
 public:
  struct Owner {
    uid_t user{};
    gid_t group{};
  };
  /// Without an owner, new files belong to the user of this process.
  explicit NodeFiles(std::optional<Owner> owner = std::nullopt) : owner_(owner) {}

  /// Creates the folder with mode 0700, unless it exists. Missing parents get mode 0755 and keep this process's user.
  [[nodiscard]] Result<void> make_private_folder(const std::filesystem::path& folder) const;
  /// Copies `from` to `to` with the given mode. The copy appears whole or not at all, and replaces any file at `to`.
  [[nodiscard]] Result<void> copy(const std::filesystem::path& from, const std::filesystem::path& to,
                                  mode_t mode) const;
  /// Like copy(), for a secret that is in memory. The mode is 0600.
  [[nodiscard]] Result<void> write(const std::filesystem::path& to, std::string_view bytes) const;
  /// Gives a finished file or folder tree to the owner, flushes it to the disk, and renames it to `to`.
  [[nodiscard]] Result<void> publish(const std::filesystem::path& finished, const std::filesystem::path& to) const;

 private:
  [[nodiscard]] Result<void> hand_over(const std::filesystem::path& path) const;

  std::optional<Owner> owner_;
};

}  // namespace kimberlite::runtime::backup
