// Lets a command that runs as root create files that belong to the service's account. Not thread-safe: it changes the
// effective user of the whole process.
#pragma once

#include <sys/types.h>

#include <filesystem>
#include <functional>
#include <optional>

#include "proto/base/error.h"

namespace kimberlite {

struct FolderOwner {
  uid_t user{};
  gid_t group{};
};

/// Returns the account that should own new files in `folder`: the owner of the folder, or of its nearest existing
/// parent. Returns nullopt if this process is not root, or if root is that owner.
std::optional<FolderOwner> owner_other_than_root(const std::filesystem::path& folder);

/// Runs the callback `work` as the user that owner_other_than_root() returns, or as the current user if it returns
/// nullopt. The callback must close all files and end all threads that it opens. Returns the callback's error, or
/// STORE_IO if the system refuses the change of user.
Result<void> as_folder_owner(const std::filesystem::path& folder, const std::function<Result<void>()>& work);

}  // namespace kimberlite
