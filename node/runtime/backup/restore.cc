#include "node/runtime/backup/restore.h"

#include <algorithm>
#include <fstream>
#include <iterator>
#include <utility>

#include "node/runtime/backup/seeding.h"
#include "node/runtime/daemon/restored_key.h"
#include "node/runtime/daemon/startup.h"
#include "proto/base/files.h"
#include "proto/keys/key_file.h"
#include "storage/read_only_store.h"
#include "storage/store_import.h"

namespace kimberlite::runtime::backup {
namespace {

/// Where one file of the backup belongs.
struct Placement {
  enum class Kind {
    kSettings,     ///< belongs to this process's user, and the node only reads it; an existing file is kept
    kCertificate,  ///< an existing file is kept, because it may be newer
    kPrivateData,  ///< an existing file with other contents stops the restore
  };
  std::filesystem::path from;
  std::filesystem::path to;
  Kind kind{};
};

bool is_present(const std::filesystem::path& path) {
  std::error_code ignored;
  return std::filesystem::exists(path, ignored);
}

bool has_other_contents(const Placement& file) {
  if (!is_present(file.to)) return false;
  std::ifstream one(file.from, std::ios::binary);
  std::ifstream other(file.to, std::ios::binary);
  return !std::equal(std::istreambuf_iterator<char>(one), {}, std::istreambuf_iterator<char>(other), {});
}

std::vector<Placement> place_files(const Backup& backup, const std::filesystem::path& configuration_file,
                                   const Configuration& configuration) {
  using enum Placement::Kind;
  std::vector<Placement> all;
  const auto add = [&](const std::filesystem::path& file, const std::filesystem::path& to, Placement::Kind kind) {
    if (backup.files.contains(file) && !to.empty()) all.push_back({backup.folder / file, to, kind});
  };
  add(kConfigurationFile, configuration_file, kSettings);
  add(kGenesisFile, configuration.genesis_file, kSettings);
  add(kCertificateFile, configuration.tls_certificate_file, kCertificate);
  add(kCertificateKeyFile, configuration.tls_key_file, kCertificate);
  for (const std::string_view database : kDatabases) add(database, configuration.data_dir / database, kPrivateData);
  for (const std::filesystem::path& file : backup.files) {
    const std::string folder = file.begin()->string();
    if (folder == kViewingKeysFolder)
      add(file, configuration.viewing_keys_dir / file.lexically_relative(folder), kPrivateData);
    else if (std::ranges::find(kEvidenceFolders, folder) != kEvidenceFolders.end())
      add(file, configuration.data_dir / file, kPrivateData);
  }
  return all;
}

Result<void> check_same_network(const Backup& backup, const Configuration& configuration) {
  if (!is_present(configuration.genesis_file)) return {};
  TRY_ASSIGN(const auto genesis, read_genesis(configuration));
  if (genesis.chain_id == backup.genesis.chain_id) return {};
  return fail(Reason::STORE_OTHER_NETWORK, configuration.genesis_file.string(),
              "this genesis document differs from that of the backup. Check that you chose the right backup and the "
              "right --config.");
}

std::unexpected<Error> machine_has_node(const std::filesystem::path& file, std::string_view what) {
  return fail(Reason::BAD_REQUEST, file.string(),
              "this machine already has " + std::string(what) +
                  ", so nothing was restored. A whole backup can be restored only on a machine without a node. To "
                  "restore the notes or the office records, add --only. To replace a damaged store, use `kimberlited "
                  "seed`.");
}

Result<void> check_no_node(const Configuration& configuration) {
  if (const auto store = configuration.data_dir / "store"; storage::store_exists(store))
    return machine_has_node(store, "a store");
  TRY_ASSIGN(const auto files, files_below(configuration.data_dir));
  for (const std::filesystem::path& file : files)
    if (file.extension() == ".journal") return machine_has_node(configuration.data_dir / file, "a vote journal");
  return {};
}

/// Returns the key that an interrupted restore created, or else a new one.
Result<SecretKey> choose_node_key(const Configuration& configuration) {
  const std::filesystem::path& file = configuration.key_file;
  if (file.native().starts_with("/run/"))
    return fail(Reason::BAD_CONFIGURATION, "node.key_file",
                "the new node key cannot be stored in " + file.string() + ". Copy the backup's " +
                    std::string(kConfigurationFile) +
                    " to the path in --config, set key_file = \"node.key\" in it, and run the command again.");
  if (!is_present(file)) return SecretKey::generate();
  auto key = read_key_file(file);
  if (key && read_restored_key(configuration.data_dir) == key->public_key()) return key;
  return fail(Reason::BAD_REQUEST, file.string(),
              "a node key already exists, so nothing was restored. A restored node always gets a new key, because the "
              "record of the old key's votes is lost. Destroy this file with `shred -u`, and run the command again.");
}

Result<void> copy_into_place(const Placement& file, const NodeFiles& files) {
  if (is_present(file.to)) return {};
  if (file.kind == Placement::Kind::kSettings) return NodeFiles().copy(file.from, file.to, kPublicMode);
  if (file.kind == Placement::Kind::kPrivateData) TRY(files.make_private_folder(file.to.parent_path()));
  return files.copy(file.from, file.to, kSecretMode);
}

}  // namespace

Result<Configuration> configuration_for_restore(const Backup& backup, const std::filesystem::path& file) {
  if (!is_present(file)) {
    TRY_ASSIGN(const auto text, read_file(backup.folder / kConfigurationFile));
    return parse_configuration(text, std::filesystem::absolute(file).parent_path());
  }
  auto configuration = read_configuration(file);
  if (!configuration || configuration->participant == backup.manifest.participant) return configuration;
  return fail(Reason::BAD_REQUEST, file.string(),
              "this configuration is for the node of " + configuration->participant + ", but the backup is of " +
                  backup.manifest.participant + ". Check that you chose the right backup and the right --config.");
}

Result<Restored> restore_node(const Backup& backup, const std::filesystem::path& configuration_file,
                              const Configuration& configuration, const NodeFiles& files) {
  TRY(check_no_node(configuration));
  TRY(check_same_network(backup, configuration));
  TRY_ASSIGN(auto key, choose_node_key(configuration));
  Restored restored{std::move(key), std::nullopt, {}};
  const std::vector<Placement> placements = place_files(backup, configuration_file, configuration);
  for (const Placement& file : placements) {
    if (!has_other_contents(file)) continue;
    if (file.kind == Placement::Kind::kPrivateData)
      return fail(Reason::BAD_REQUEST, file.to.string(),
                  "the file exists and differs from the backup's, so nothing was restored. Move it to another folder, "
                  "and run the command again.");
    restored.kept.push_back(file.to);
  }
  // The key is named before any other file exists, so that even an interrupted restore keeps other keys from voting.
  TRY(files.make_private_folder(configuration.data_dir));
  TRY(files.write(restored_key_path(configuration.data_dir), restored.node_key.public_key().hex() + "\n"));
  TRY(files.write(configuration.key_file, format_key(restored.node_key).view()));
  for (const Placement& file : placements) TRY(copy_into_place(file, files));
  if (backup.log) {
    TRY_ASSIGN(const auto tip,
               seed_store(configuration, backup.genesis, *backup.log, restored.node_key.public_key(), files));
    restored.tip = tip;
  }
  return restored;
}

Result<std::filesystem::path> restore_database(const Backup& backup, std::string_view database,
                                               const Configuration& configuration, const NodeFiles& files, TimeMs now) {
  TRY(check_same_network(backup, configuration));
  if (storage::is_in_use(configuration.data_dir / "store"))
    return fail(Reason::STORE_LOCKED, configuration.data_dir.string(),
                "the node is running. Stop it, and run the command again.");
  if (!backup.files.contains(database))
    return fail(Reason::NOT_FOUND, (backup.folder / database).string(),
                "the backup does not contain this file. Use another backup.");
  const std::filesystem::path file = configuration.data_dir / database;
  const std::filesystem::path copy = file.string() + ".restored";
  const std::filesystem::path replaced = file.string() + ".replaced-" + std::to_string(now.value);
  TRY(files.make_private_folder(configuration.data_dir));
  TRY(files.copy(backup.folder / database, copy, kSecretMode));
  const bool existed = is_present(file);
  // The write-ahead log moves with its database. SQLite would otherwise apply it to the restored file.
  for (const char* suffix : {"-wal", "-shm", "-journal", ""}) {
    std::error_code status;
    if (is_present(file.string() + suffix))
      std::filesystem::rename(file.string() + suffix, replaced.string() + suffix, status);
    if (status) return io_failure(file.string() + suffix, "cannot rename", status.value());
  }
  TRY(files.publish(copy, file));
  return existed ? replaced : std::filesystem::path();
}

}  // namespace kimberlite::runtime::backup
