#include "node/runtime/backup/restore.h"

#include <algorithm>
#include <cstdint>
#include <optional>
#include <string>
#include <system_error>
#include <utility>

#include "node/runtime/backup/seeding.h"
#include "node/runtime/backup/verification.h"
#include "node/runtime/daemon/backup_record.h"
#include "node/runtime/daemon/restored_key.h"
#include "node/runtime/daemon/startup.h"
#include "node/runtime/private_data/inventory.h"
#include "node/tables/sqlite.h"
#include "proto/base/civil_time.h"
#include "proto/base/files.h"
#include "proto/keys/key_file.h"
#include "storage/read_only_store.h"
#include "storage/store_import.h"

namespace kimberlite::runtime::backup {
namespace {

/// Where one file of the backup belongs.
struct Placement {
  enum class Kind : std::uint8_t {
    kSettings,     ///< belongs to this process's user, and the node only reads it; an existing file is kept
    kRenewable,    ///< an existing file is kept, because it may be newer
    kPrivateData,  ///< an existing file with other contents stops the restore
    kDatabase,     ///< like kPrivateData, unless a restore of the same backup wrote the existing file
    kAttachment,   ///< an existing file is kept, because its name determines its content
    kDocument,     ///< an existing file is kept, and a damaged one in the backup is skipped
  };
  std::filesystem::path file;  ///< its name in the backup
  std::filesystem::path to;
  Kind kind{};
};

bool is_present(const std::filesystem::path& path) {
  std::error_code ignored;
  return std::filesystem::exists(path, ignored);
}

bool has_other_contents(const Backup& backup, const Placement& placement) {
  if (!is_present(placement.to)) return false;
  const auto digest = digest_of(file_source(placement.to));
  return !digest || *digest != backup.files().at(placement.file);
}

std::vector<Placement> place_files(const Backup& backup, const std::filesystem::path& configuration_file,
                                   const Configuration& configuration) {
  using enum Placement::Kind;
  std::vector<Placement> all;
  const auto add = [&](const std::filesystem::path& file, const std::filesystem::path& to, Placement::Kind kind) {
    if (backup.files().contains(file) && !to.empty()) all.push_back({file, to, kind});
  };
  add(kConfigurationFile, configuration_file, kSettings);
  add(kGenesisFile, configuration.genesis_file, kSettings);
  add(kCertificateFile, configuration.tls_certificate_file, kRenewable);
  add(kCertificateKeyFile, configuration.tls_key_file, kRenewable);
  add(kKeysRecordFile, configuration.data_dir / kKeysRecordFile, kRenewable);
  for (const std::string_view database : kDatabases) add(database, configuration.data_dir / database, kDatabase);
  for (const auto& [file, digest] : backup.files()) {
    const std::string folder = file.begin()->string();
    if (folder == kViewingKeysFolder)
      add(file, configuration.viewing_keys_dir / file.lexically_relative(folder), kPrivateData);
    else if (std::ranges::contains(kEvidenceFolders, folder))
      add(file, configuration.data_dir / file, kPrivateData);
    else if (is_attachment(file))
      add(file, configuration.data_dir / file, kAttachment);
    else if (folder == kDocumentsFolder && file.extension().empty())
      add(file, configuration.data_dir / file, kDocument);
  }
  return all;
}

/// Returns the existing files that the restore keeps although they differ, or fails if one of them stops it.
Result<std::vector<std::filesystem::path>> find_kept_files(const Backup& backup,
                                                           const std::vector<Placement>& placements, bool is_repeated) {
  using enum Placement::Kind;
  std::vector<std::filesystem::path> kept;
  for (const Placement& placement : placements) {
    // A restored database differs from the backup's, because the restore has adapted it.
    if (placement.kind == kDocument || placement.kind == kAttachment || (placement.kind == kDatabase && is_repeated))
      continue;
    if (!has_other_contents(backup, placement)) continue;
    if (placement.kind == kPrivateData || placement.kind == kDatabase)
      return fail(Reason::BAD_REQUEST, placement.to.string(),
                  "the file exists and differs from the backup's, so nothing was restored",
                  "If you have restored another backup and need only the log of this one, use `kimberlited seed`. "
                  "Otherwise, move the file to another folder, and run the command again.");
    kept.push_back(placement.to);
  }
  return kept;
}

Result<void> check_same_network(const GenesisDocument& of_backup, const Configuration& configuration) {
  if (!is_present(configuration.genesis_file)) return {};
  TRY_ASSIGN(const auto genesis, read_genesis(configuration));
  if (genesis.chain_id == of_backup.chain_id) return {};
  return fail(Reason::STORE_OTHER_NETWORK, configuration.genesis_file.string(),
              "this genesis document differs from that of the backup",
              "Check that you chose the right backup and the right --config.");
}

std::unexpected<Error> machine_has_node(const std::filesystem::path& file, std::string_view what) {
  return fail(Reason::BAD_REQUEST, file.string(),
              "this machine already has " + std::string(what) + ", so nothing was restored",
              "A whole backup can be restored only on a machine without a node. To restore the notes or the office "
              "records, use `kimberlited restore --only`. To replace a damaged store, use `kimberlited seed`. If the "
              "node was set up by mistake, see \"Start again\" in manual/operations/recover.md.");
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
  if (is_service_credential(file))
    return fail(Reason::BAD_CONFIGURATION, "node.key_file", "the new node key cannot be stored in " + file.string(),
                "Copy the backup's " + std::string(kConfigurationFile) +
                    " to the path in --config, set key_file = \"node.key\" in it, and run the command again.");
  if (!is_present(file)) return SecretKey::generate();
  auto key = read_key_file(file);
  if (key && read_restored_key(configuration.data_dir) == key->public_key()) return key;
  return fail(Reason::BAD_REQUEST, file.string(), "a node key already exists, so nothing was restored",
              "A restored node always gets a new key, because the record of the old key's votes is lost. Destroy this "
              "file with `shred -u`, and run the command again.");
}

/// Returns the content of the file that names the new key. Its second line identifies the backup.
std::string restored_key_text(const PublicKey& key, const Backup& backup) {
  return key.hex() + "\n" + sha256(backup.manifest().made + format_digests(backup.files())).hex() + "\n";
}

/// Creates the folders that hold a private file, as many as its name in the backup has, so that the node owns them all.
Result<void> make_private_parents(const std::filesystem::path& file, const std::filesystem::path& to,
                                  const NodeFiles& files) {
  if (!file.has_parent_path()) return {};
  TRY(make_private_parents(file.parent_path(), to.parent_path(), files));
  return files.make_private_folder(to.parent_path());
}

/// Gives `copy` the place of `file`, which gets the name `replaced`.
Result<void> swap_database(const std::filesystem::path& copy, const std::filesystem::path& file,
                           const std::filesystem::path& replaced) {
  // The write-ahead log moves with its database. SQLite would otherwise apply it to the restored file.
  for (const char* suffix : {"-wal", "-shm", "-journal", ""})
    if (is_present(file.string() + suffix))
      TRY(move_file(file.string() + suffix, replaced.string() + suffix, IfExists::kFail));
  return NodeFiles().publish(copy, file);
}

/// Returns the new path of the replaced file, or an empty path if there was none.
Result<std::filesystem::path> replace_database(const Backup& backup, std::string_view database,
                                               const std::filesystem::path& data_dir, const NodeFiles& files,
                                               TimeMs now) {
  const std::filesystem::path file = data_dir / database;
  const std::filesystem::path copy = file.string() + ".restored";
  const std::filesystem::path replaced = file.string() + ".replaced-" + std::to_string(now.value);
  const auto kind = store_kind_of(database);
  const auto made = parse_time(backup.manifest().made);
  TRY(files.make_private_folder(data_dir));
  TRY(make_private_parents(database, file, files));
  const BackupLock lock(data_dir);
  TRY(files.at(file, [&]() -> Result<void> {
    tables::remove_database(copy);
    TRY(files.write(copy, kSecretMode, backup.source(database)));
    if (kind) TRY(private_data::prepare_after_gap(copy, *kind, {made ? std::optional(*made) : std::nullopt, now}));
    if (database == mail::kOutboxFileName) TRY(mail::Outbox::adopt_restored(copy, now));
    TRY(end_backup_series(data_dir));
    TRY(swap_database(copy, file, replaced));
    return kind ? private_data::adopt_store(data_dir, *kind) : Result<void>();
  }));
  return is_present(replaced) ? replaced : std::filesystem::path();
}

Result<void> copy_into_place(const Backup& backup, const Placement& placement, const NodeFiles& files) {
  using enum Placement::Kind;
  if (is_present(placement.to)) return {};
  if (placement.kind == kDocument) TRY(verify_file(backup, placement.file));
  const Source source = backup.source(placement.file);
  if (placement.kind == kSettings) return NodeFiles().write(placement.to, kPublicMode, source);
  if (placement.kind != kRenewable) TRY(make_private_parents(placement.file, placement.to, files));
  return files.write(placement.to, kSecretMode, source);
}

/// Checks every file that peers cannot supply. Fails if the damage leaves nothing to restore a node from.
Result<DamagedFiles> find_damaged_files(const Backup& backup) {
  TRY(backup.check_list());
  DamagedFiles damaged;
  for (const auto& [file, digest] : backup.files()) {
    if (is_replicated(file)) continue;
    const auto verified = verify_file(backup, file);
    if (file == kConfigurationFile || file == kGenesisFile) TRY(verified);
    if (!verified) damaged.emplace(file, verified.error());
  }
  return damaged;
}

/// Returns true if the backup has no usable copy of a database that its node had. Every error about an omitted database
/// names its file.
bool lacks_database(const Backup& backup, const DamagedFiles& damaged, std::string_view database) {
  if (backup.files().contains(database)) return damaged.contains(database);
  const auto names_it = [database](const std::string& error) { return error.contains(database); };
  return std::ranges::any_of(backup.manifest().omitted, names_it);
}

/// Makes the node report an omitted or damaged database as lost. It would otherwise start with an empty one.
Result<void> record_lost_databases(const Backup& backup, const DamagedFiles& damaged,
                                   const std::filesystem::path& data_dir) {
  const bool lacks_all = backup.has_no_data() && !backup.manifest().omitted.empty();
  for (const office::StoreKind kind : private_data::kStoreKinds)
    if (lacks_all || lacks_database(backup, damaged, office::file_name(kind)))
      TRY(private_data::write_database_record(data_dir, private_data::part_of(kind), {}));
  if (!lacks_database(backup, damaged, kRefusalsFile)) return {};
  return private_data::write_database_record(data_dir, private_data::kRefusalsPart, {.is_replaced = true});
}

/// Returns the errors of the documents that it skips.
Result<std::vector<Error>> restore_files(const Backup& backup, const std::vector<Placement>& placements,
                                         const std::filesystem::path& data_dir, const NodeFiles& files, TimeMs now) {
  std::vector<Error> skipped;
  for (const Placement& placement : placements) {
    if (placement.kind == Placement::Kind::kDatabase) {
      TRY(replace_database(backup, placement.file.native(), data_dir, files, now));
    } else if (const auto copied = copy_into_place(backup, placement, files); !copied) {
      if (placement.kind != Placement::Kind::kDocument) return std::unexpected(copied.error());
      skipped.push_back(copied.error());
    }
  }
  return skipped;
}

bool has_begun_restore(const Backup& backup, const PublicKey& key, const Configuration& configuration) {
  return read_file(restored_key_path(configuration.data_dir)).value_or("") == restored_key_text(key, backup);
}

Result<void> check_stopped_node_of(const Backup& backup, const Configuration& configuration) {
  TRY_ASSIGN(const auto genesis, backup.genesis());
  TRY(check_same_network(genesis, configuration));
  if (!storage::is_in_use(configuration.data_dir / "store")) return {};
  return fail(Reason::STORE_LOCKED, configuration.data_dir.string(), "the node is running",
              "Stop it, and run the command again.");
}

struct RestorePlan {
  GenesisDocument genesis;
  std::vector<Placement> placements;
  Restored outcome;  ///< as far as it is known beforehand
};

Result<RestorePlan> plan_restore(const Backup& backup, const std::filesystem::path& configuration_file,
                                 const Configuration& configuration) {
  TRY(check_no_node(configuration));
  TRY_ASSIGN(auto damaged, find_damaged_files(backup));
  TRY_ASSIGN(const auto genesis, backup.genesis());
  TRY(check_same_network(genesis, configuration));
  TRY_ASSIGN(auto key, choose_node_key(configuration));
  Restored restored{std::move(key), std::nullopt, {}, {}, std::move(damaged)};
  std::vector<Placement> placements = place_files(backup, configuration_file, configuration);
  std::erase_if(placements, [&](const Placement& placement) { return restored.damaged.contains(placement.file); });
  const bool is_repeated = has_begun_restore(backup, restored.node_key.public_key(), configuration);
  TRY_ASSIGN(restored.kept, find_kept_files(backup, placements, is_repeated));
  return RestorePlan{genesis, std::move(placements), std::move(restored)};
}

}  // namespace

Result<DamagedFiles> check_restore(const Backup& backup, const std::filesystem::path& configuration_file,
                                   const Configuration& configuration) {
  TRY_ASSIGN(auto plan, plan_restore(backup, configuration_file, configuration));
  return std::move(plan.outcome.damaged);
}

bool is_restored(const Backup& backup, const Configuration& configuration) {
  const auto key = read_restored_key(configuration.data_dir);
  const auto store = configuration.data_dir / "store";
  return key && has_begun_restore(backup, *key, configuration) &&
         (storage::store_exists(store) || storage::is_importing(store));
}

Result<Configuration> configuration_for_restore(const Backup& backup, const std::filesystem::path& file) {
  if (!is_present(file)) {
    TRY_ASSIGN(const auto text, content_of(backup.source(kConfigurationFile)));
    return parse_configuration(text, std::filesystem::absolute(file).parent_path());
  }
  auto configuration = read_configuration(file);
  if (!configuration || configuration->participant == backup.manifest().participant) return configuration;
  return fail(Reason::BAD_REQUEST, file.string(),
              "this configuration is for the node of " + configuration->participant + ", but the backup is of " +
                  backup.manifest().participant,
              "Check that you chose the right backup and the right --config.");
}

Result<Restored> restore_node(const Backup& backup, const std::filesystem::path& configuration_file,
                              const Configuration& configuration, const NodeFiles& files, TimeMs now) {
  TRY_ASSIGN(auto plan, plan_restore(backup, configuration_file, configuration));
  Restored restored = std::move(plan.outcome);
  // The key is named before any other file exists, so that even an interrupted restore keeps other keys from voting.
  TRY(files.make_private_folder(configuration.data_dir));
  TRY(files.write(restored_key_path(configuration.data_dir),
                  restored_key_text(restored.node_key.public_key(), backup)));
  const std::filesystem::path unfinished = unfinished_restore_path(configuration.data_dir);
  TRY(files.write(unfinished, ""));
  TRY(files.write(configuration.key_file, format_key(restored.node_key).view()));
  TRY(files.at(configuration.data_dir / private_data::kInventoryFolder,
               [&] { return record_lost_databases(backup, restored.damaged, configuration.data_dir); }));
  TRY_ASSIGN(restored.skipped, restore_files(backup, plan.placements, configuration.data_dir, files, now));
  TRY(files.at(unfinished, [&]() -> Result<void> {
    if (std::error_code error; !std::filesystem::remove(unfinished, error))
      return io_failure(unfinished, "cannot delete the file", error.value());
    return sync_parent_folder(unfinished);
  }));
  const auto log = verify_log_of(backup);
  if (!log) restored.skipped.push_back(log.error());
  if (!log || !*log) return restored;
  TRY_ASSIGN(restored.tip, seed_store(configuration, plan.genesis, **log, restored.node_key.public_key(), files));
  return restored;
}

Result<std::size_t> restore_attachments(const Backup& backup, const Configuration& configuration,
                                        const NodeFiles& files) {
  TRY(check_stopped_node_of(backup, configuration));
  const office::AttachmentFiles attachments(configuration.data_dir);
  std::vector<std::filesystem::path> wanted;
  TRY(files.at(attachments.folder(), [&]() -> Result<void> {
    const private_data::Places places{configuration.data_dir, {}, {}, tables::Database::Mode::kReadUnused};
    TRY_ASSIGN(auto records, private_data::open_recorded(places, office::StoreKind::kOffice));
    TRY_ASSIGN(const auto listed, office::listed_attachments(records));
    for (const office::Attachment& attachment : listed)
      if (const auto file = attachment_in_backup(attachment);
          backup.files().contains(file) && !attachments.read_intact(attachment))
        wanted.push_back(file);
    return {};
  }));
  // One damaged copy must not keep the others from being restored.
  Result<void> all_restored;
  for (const std::filesystem::path& file : wanted) {
    TRY(files.make_private_folder(attachments.folder()));
    if (auto written = files.write(configuration.data_dir / file, kSecretMode, backup.source(file)); !written)
      all_restored = std::move(written);
  }
  TRY(all_restored);
  return wanted.size();
}

Result<std::filesystem::path> restore_database(const Backup& backup, std::string_view database,
                                               const Configuration& configuration, const NodeFiles& files, TimeMs now) {
  TRY(check_stopped_node_of(backup, configuration));
  if (!backup.files().contains(database))
    return fail(Reason::NOT_FOUND, backup.path_of(database).string(), "the backup does not contain this file",
                "Use another backup.");
  TRY(verify_file(backup, database));
  return replace_database(backup, database, configuration.data_dir, files, now);
}

Result<std::vector<std::filesystem::path>> restore_viewing_keys(const Backup& backup,
                                                                const Configuration& configuration,
                                                                const NodeFiles& files) {
  TRY_ASSIGN(const auto genesis, backup.genesis());
  TRY(check_same_network(genesis, configuration));
  std::vector<Placement> missing;
  for (const Placement& placement : place_files(backup, {}, configuration)) {
    if (*placement.file.begin() != kViewingKeysFolder) continue;
    if (has_other_contents(backup, placement))
      return fail(Reason::BAD_REQUEST, placement.to.string(),
                  "the file differs from the backup's, so nothing was restored",
                  "Rename it, or move it away if it is damaged, and run the command again.");
    if (is_present(placement.to)) continue;
    TRY(verify_file(backup, placement.file));
    missing.push_back(placement);
  }
  if (missing.empty())
    return fail(Reason::NOT_FOUND, backup.folder().string(),
                "the backup has no viewing key or export that the node lacks", "Use another backup.");
  std::vector<std::filesystem::path> written;
  for (const Placement& placement : missing) {
    TRY(copy_into_place(backup, placement, files));
    written.push_back(placement.to);
  }
  return written;
}

}  // namespace kimberlite::runtime::backup
