#include "node/runtime/backup/make_backup.h"

#include <utility>

#include "node/runtime/backup/node_files.h"
#include "node/runtime/daemon/startup.h"
#include "node/tables/sqlite.h"
#include "proto/base/civil_time.h"
#include "proto/base/files.h"

namespace kimberlite::runtime::backup {
namespace {

/// Copies an SQLite file as of one transaction, so the node may be writing to it. Skips a missing or empty file.
Result<void> copy_database(const std::filesystem::path& from, const std::filesystem::path& to) {
  std::error_code status;
  if ((!std::filesystem::exists(from, status) && !status) || std::filesystem::file_size(from, status) == 0) return {};
  TRY(make_folder(to.parent_path()));
  TRY(write_new_file(to, "", kSecretMode));  // SQLite would create the file with a public mode.
  auto copied = [&]() -> Result<void> {
    TRY_ASSIGN(auto database, tables::Database::open(from, tables::Database::Mode::kRead));
    TRY_ASSIGN(auto vacuum, database.prepare("VACUUM INTO ?"));
    return vacuum.bind(0, std::string_view(to.native())).run();
  }();
  if (copied) return {};
  std::filesystem::remove(to, status);
  return fail(copied.error().reason, from.string(), copied.error().message);
}

/// Copies the files below a folder, except for the node key, which an operator may have put there.
Result<void> copy_files_below(const std::filesystem::path& from, const std::filesystem::path& to,
                              const std::filesystem::path& key_file) {
  TRY_ASSIGN(const auto files, files_below(from));
  for (const std::filesystem::path& file : files)
    if (std::error_code ignored; !std::filesystem::equivalent(from / file, key_file, ignored))
      TRY(NodeFiles().copy(from / file, to / file, kSecretMode));
  return {};
}

Result<void> fill_backup(const std::filesystem::path& configuration_file, const Configuration& configuration,
                         const std::filesystem::path& folder, TimeMs now) {
  TRY_ASSIGN(const auto configured, read_genesis(configuration));
  TRY_ASSIGN(const auto stored, genesis_for_store(configuration, configured));
  const NodeFiles files;
  TRY(files.make_private_folder(folder));
  TRY(files.copy(configuration_file, folder / kConfigurationFile, kSecretMode));
  TRY(files.write(folder / kGenesisFile, stored.genesis.bytes));
  Manifest manifest{configuration.participant, format_time(now), {}};
  const auto attempt = [&manifest](const auto& copied) {
    if (!copied) manifest.omitted.push_back(copied.error().field + ": " + copied.error().message);
  };
  attempt(copy_files_below(configuration.viewing_keys_dir, folder / kViewingKeysFolder, configuration.key_file));
  if (!configuration.tls_certificate_file.empty()) {
    attempt(files.copy(configuration.tls_certificate_file, folder / kCertificateFile, kSecretMode));
    attempt(files.copy(configuration.tls_key_file, folder / kCertificateKeyFile, kSecretMode));
  }
  for (const std::string_view database : kDatabases)
    attempt(copy_database(configuration.data_dir / database, folder / database));
  for (const std::string_view evidence : kEvidenceFolders)
    attempt(copy_files_below(configuration.data_dir / evidence, folder / evidence, configuration.key_file));
  // The log comes last, so that it includes the events to which the office's records refer.
  attempt(write_log_copy(configuration.data_dir / "store", stored.genesis, folder / kLogFolder));
  return finish_backup(folder, manifest);
}

Result<void> check_backup_target(const std::filesystem::path& folder, const Configuration& configuration) {
  std::error_code ignored;
  if (std::filesystem::exists(folder, ignored))
    return fail(Reason::BAD_REQUEST, folder.string(),
                "the folder already exists, and a backup never replaces one. Choose a new folder with --out.");
  for (const auto& source : {configuration.data_dir, configuration.viewing_keys_dir}) {
    const auto relative = folder.lexically_relative(std::filesystem::weakly_canonical(source, ignored));
    if (!relative.empty() && *relative.begin() != "..")
      return fail(Reason::BAD_REQUEST, folder.string(),
                  "the backup would be inside " + source.string() +
                      ", and would be lost together with that folder. Choose another folder with --out.");
  }
  return {};
}

}  // namespace

Result<Backup> make_backup(const std::filesystem::path& configuration_file, const Configuration& configuration,
                           const std::filesystem::path& out, TimeMs now) {
  std::error_code ignored;
  auto folder = std::filesystem::weakly_canonical(std::filesystem::absolute(out, ignored), ignored);
  if (!folder.has_filename()) folder = folder.parent_path();
  TRY(check_backup_target(folder, configuration));
  const std::filesystem::path unfinished = folder.string() + ".unfinished";
  std::filesystem::remove_all(unfinished, ignored);  // An interrupted backup may have left it.
  auto backup = [&]() -> Result<Backup> {
    TRY(fill_backup(configuration_file, configuration, unfinished, now));
    TRY(NodeFiles().publish(unfinished, folder));
    return verify_backup(folder);
  }();
  if (!backup) std::filesystem::remove_all(unfinished, ignored);
  return backup;
}

}  // namespace kimberlite::runtime::backup
