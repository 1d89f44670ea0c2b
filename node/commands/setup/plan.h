// What `kimberlited setup` has to change on this machine. Planning only reads, so that a dry run shows the same steps
// as a real run, and bad input changes nothing. A step is planned only if its result is missing, so that an interrupted
// run can be repeated. Not thread-safe.
#pragma once

#include <filesystem>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "node/runtime/backup/backup_folder.h"
#include "node/runtime/daemon/configuration.h"
#include "proto/base/error.h"
#include "proto/genesis/genesis.h"

namespace kimberlite::setup {

/// The configuration that the packaged units use.
inline constexpr std::string_view kPackagedConfiguration = "/etc/kimberlite/kimberlited.toml";

struct Request {
  std::string participant;
  std::filesystem::path home;
  std::filesystem::path file;  ///< the node's configuration, as an absolute path
  std::string public_address;  ///< empty to keep the configured one, or to take it from the certificate
  bool wants_new_key{};
  bool has_service{};  ///< systemd runs the node and its backups
  std::optional<runtime::backup::Backup> backup;
};

struct Step {
  std::string description;  ///< begins with a verb in the imperative, in lower case
  std::function<Result<void>()> run;
};

struct Plan {
  std::string text;                      ///< the configuration after the steps
  runtime::Configuration configuration;  ///< `text`, parsed
  GenesisDocument genesis;
  std::vector<Step> steps = {};
  std::vector<std::string> notes = {};  ///< whole sentences that the operator must read
  bool awaits_restore{};                ///< the backup will supply the key and the other files that it has
  bool creates_key{};
  bool needs_restart{};  ///< a running node would not notice the steps

  /// Changes a setting in `text` and `configuration`. Fails with BAD_CONFIGURATION.
  Result<void> set(const Request& request, std::string_view key, const std::string& value);
  /// Adds a step that writes a file which every user may read.
  void write_public(const std::filesystem::path& file, std::string content, const std::string& remark = "");
  /// Adds a step that copies a secret to the node. REQUIRES: no file is at `to` when the step runs.
  void copy_secret(const std::filesystem::path& from, const std::filesystem::path& to);
};

/// Returns true if anything is at the path, even a broken link.
bool is_taken(const std::filesystem::path& path);
/// Returns false also if either file cannot be read.
bool have_same_content(const std::filesystem::path& one, const std::filesystem::path& other);
/// Returns `path` with part of the digest of `file` before its extension. Fails with NOT_FOUND or STORE_IO.
Result<std::filesystem::path> name_by_content(const std::filesystem::path& path, const std::filesystem::path& file);

}  // namespace kimberlite::setup
