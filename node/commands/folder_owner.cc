#include "node/commands/folder_owner.h"

#include <grp.h>
#include <pwd.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cstddef>
#include <string>
#include <system_error>
#include <vector>

#include "proto/base/assert.h"

namespace kimberlite {

std::optional<FolderOwner> owner_other_than_root(const std::filesystem::path& folder) {
  if (geteuid() != 0) return std::nullopt;
  std::error_code ignored;
  std::filesystem::path path = std::filesystem::absolute(folder, ignored);
  struct stat status{};
  while (stat(path.c_str(), &status) != 0) {
    if (!path.has_relative_path()) return std::nullopt;
    path = path.parent_path();
  }
  if (status.st_uid == 0) return std::nullopt;
  return FolderOwner{status.st_uid, status.st_gid};
}

Result<void> as_folder_owner(const std::filesystem::path& folder, const std::function<Result<void>()>& work) {
  const auto owner = owner_other_than_root(folder);
  if (!owner) return work();
  const gid_t group = getegid();
  std::vector<gid_t> groups(static_cast<std::size_t>(std::max(getgroups(0, nullptr), 0)));
  // The work must read what the owner can, and no more. Some containers forbid changing the groups.
  const passwd* account = getpwuid(owner->user);
  const bool left_groups = getgroups(static_cast<int>(groups.size()), groups.data()) >= 0 &&
                           (account != nullptr ? initgroups(std::string(account->pw_name).c_str(), account->pw_gid)
                                               : setgroups(0, nullptr)) == 0;
  const bool switched = setegid(owner->group) == 0 && seteuid(owner->user) == 0;
  Result<void> done = switched ? work()
                               : fail(Reason::STORE_IO, folder.string(),
                                      "cannot switch to the owner of this folder, user " + std::to_string(owner->user),
                                      "Run the command as that user.");
  const bool restored =
      seteuid(0) == 0 && setegid(group) == 0 && (!left_groups || setgroups(groups.size(), groups.data()) == 0);
  KIMBERLITE_ASSERT(restored, "a process that was root can become root again");
  return done;
}

}  // namespace kimberlite
