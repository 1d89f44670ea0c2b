#include "node/commands/service_user.h"

#include <grp.h>
#include <pwd.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <cstring>

namespace kimberlite {
namespace {

constexpr const char* kPackageAccount = "kimberlite";

// Permanently switches to the given user and group. `name` is null if the user id has no account name, as is common in
// containers.
Result<void> switch_user(uid_t user, gid_t group, const char* name) {
  if (user == geteuid()) return {};
  const int groups_set = name == nullptr ? setgroups(0, nullptr) : initgroups(name, group);
  if (groups_set == 0 && setgid(group) == 0 && setuid(user) == 0) return {};
  const std::string why = std::strerror(errno);
  return fail(Reason::BAD_REQUEST, "--user", "cannot switch to user " + std::to_string(user) + " (" + why + ")",
              "Run `kimberlited doctor` as root or as that user.");
}

Result<void> switch_user(const passwd& account) {
  const std::string name = account.pw_name;  // initgroups may overwrite `account`
  return switch_user(account.pw_uid, account.pw_gid, name.c_str());
}

}  // namespace

std::optional<FolderOwner> package_account() {
  const passwd* account = getpwnam(kPackageAccount);
  return account == nullptr ? std::nullopt : std::optional(FolderOwner{account->pw_uid, account->pw_gid});
}

std::optional<FolderOwner> service_account(const std::filesystem::path& data_dir) {
  if (geteuid() != 0) return std::nullopt;
  struct stat folder{};
  if (stat(data_dir.c_str(), &folder) == 0) return FolderOwner{folder.st_uid, folder.st_gid};
  return package_account();
}

runtime::backup::NodeFiles files_of_node(const runtime::Configuration& configuration) {
  const auto owner = service_account(configuration.data_dir);
  if (!owner) return runtime::backup::NodeFiles();
  return runtime::backup::NodeFiles(runtime::backup::NodeFiles::Owner{
      owner->user, owner->group, {configuration.data_dir, configuration.viewing_keys_dir}, as_folder_owner});
}

Result<void> switch_to_service_user(const std::string& name, const std::filesystem::path& data_dir) {
  if (!name.empty()) {
    const passwd* account = getpwnam(name.c_str());
    if (account != nullptr) return switch_user(*account);
    return fail(Reason::BAD_REQUEST, "--user", "user " + name + " does not exist",
                "Specify the user that runs the node.");
  }
  const auto account = service_account(data_dir);
  if (!account) return {};
  const passwd* owner = getpwuid(account->user);
  return owner == nullptr ? switch_user(account->user, account->group, nullptr) : switch_user(*owner);
}

std::string current_user_name() {
  const passwd* account = getpwuid(geteuid());
  return account == nullptr ? std::to_string(geteuid()) : account->pw_name;
}

}  // namespace kimberlite
