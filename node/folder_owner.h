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

/// Returns the owner of the folder, or of its nearest existing parent, if this process runs as root and that owner is
/// another user.
std::optional<FolderOwner> owner_other_than_root(const std::filesystem::path& folder);

/// Runs `work` as that owner if there is one, and otherwise as the current user. `work` must close the files and end
/// the threads that it opens. Errors: those of `work`, and STORE_IO if the system refuses the change of user.
Result<void> as_folder_owner(const std::filesystem::path& folder, const std::function<Result<void>()>& work);

}  // namespace kimberlite
