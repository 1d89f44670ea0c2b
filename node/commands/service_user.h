// The account that runs the node. Root can read every file, so `doctor` must make its checks as that account.
// Not thread-safe: call these functions before other threads start.
#pragma once

#include <filesystem>
#include <optional>
#include <string>

#include "node/commands/folder_owner.h"
#include "node/runtime/backup/node_files.h"
#include "node/runtime/daemon/configuration.h"
#include "proto/base/error.h"

namespace kimberlite {

/// Returns the account "kimberlite", which runs the packaged service, if it exists.
std::optional<FolderOwner> package_account();
/// Returns the account for which root acts: the owner of `data_dir`, or the account "kimberlite" if that folder does
/// not exist yet. Returns nullopt if there is no such account, or if this process is not root.
std::optional<FolderOwner> service_account(const std::filesystem::path& data_dir);
/// Returns access to the node's files on behalf of service_account().
runtime::backup::NodeFiles files_of_node(const runtime::Configuration& configuration);

/// Permanently switches this process to the account `name`. If `name` is empty, switches to the result of
/// service_account(), if there is one.
///
/// Returns BAD_REQUEST if the named account does not exist or the process may not switch to it.
Result<void> switch_to_service_user(const std::string& name, const std::filesystem::path& data_dir);

/// Returns the name of this process's account, or its number if it has no name.
std::string current_user_name();

}  // namespace kimberlite
