// The commands `kimberlited backup`, `verify-backup`, `restore` and `seed`. Not thread-safe.
#pragma once

#include <filesystem>
#include <functional>
#include <string>

#include "node/runtime/backup/restore.h"
#include "proto/base/error.h"

namespace CLI {
class App;
}

namespace kimberlite {

/// `identity_file` may be empty. Fails like AgeIdentity::read() and Backup::open().
Result<runtime::backup::Backup> open_backup(const std::string& folder, const std::string& identity_file);
/// Calls restore_node(), fails like it, and prints what it has restored and what it has not.
Result<runtime::backup::Restored> restore_and_report(const runtime::backup::Backup& contents,
                                                     const std::filesystem::path& file,
                                                     const runtime::Configuration& configuration);
/// Fails with STORE_CORRUPT and the remedy, if a restore has left out damaged files.
Result<void> check_undamaged(const runtime::backup::Backup& contents, const runtime::backup::DamagedFiles& damaged);
/// Returns the proof of possession that `kimberlite node register` takes, in hexadecimal.
std::string node_key_proof(const SecretKey& key, const std::string& participant);

/// Adds the commands to `app`. Parsing stores --config in `configuration_file`, and the selected command in `chosen`.
/// Both must outlive `app`.
void add_backup_commands(CLI::App& app, std::string& configuration_file, std::function<Result<void>()>& chosen);

}  // namespace kimberlite
