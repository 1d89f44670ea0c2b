#include "node/runtime/backup/collection.h"

#include <set>
#include <string>
#include <string_view>
#include <system_error>

#include "node/office/counts.h"
#include "node/runtime/backup/backup_folder.h"
#include "node/runtime/backup/log_copy.h"
#include "node/runtime/backup/node_files.h"
#include "node/runtime/daemon/startup.h"
#include "node/runtime/private_data/inventory.h"
#include "node/tables/sqlite.h"
#include "proto/base/files.h"
#include "proto/log/tile_path.h"
#include "storage/read_only_store.h"
#include "storage/store_import.h"

namespace kimberlite::runtime::backup {
namespace {

/// How often the store is read before a failure counts. See storage::open_while_running.
constexpr int kLogCopyAttemptsMax = 3;
/// The folder in which a database's copy lies until it is encrypted. It is in the data folder, so that no plaintext
/// reaches another disk.
constexpr std::string_view kScratchFolder = "backup-scratch";

/// Copies an SQLite file as of one transaction, so the node may be writing to it, and checks the copy.
Result<void> copy_database(const std::filesystem::path& from, const std::filesystem::path& to) {
  TRY(NodeFiles().make_private_folder(to.parent_path()));
  TRY(write_new_file(to, "", kSecretMode));  // SQLite would create the file with a public mode.
  auto copied = [&]() -> Result<void> {
    TRY_ASSIGN(auto database, tables::Database::open(from, tables::Database::Mode::kRead));
    TRY_ASSIGN(auto vacuum, database.prepare("VACUUM INTO ?"));
    return vacuum.bind(0, std::string_view(to.native())).run();
  }();
  if (copied && tables::is_damaged(to, [] { return false; }))
    copied = fail(Reason::STORE_CORRUPT, "", "the database fails its integrity check");
  if (copied) return {};
  tables::remove_database(to);
  return fail(copied.error().reason, from.string(), copied.error().message);
}

class Collector {
 public:
  Collector(const Configuration& configuration, BackupWriter& writer, Manifest& manifest)
      : configuration_(configuration), writer_(writer), manifest_(manifest) {}

  Result<void> collect(const std::filesystem::path& configuration_file) {
    TRY_ASSIGN(const auto configured, read_genesis(configuration_));
    TRY_ASSIGN(const auto stored, genesis_for_store(configuration_, configured));
    TRY(add_file(configuration_file, kConfigurationFile));
    TRY(writer_.add(kGenesisFile, stored.genesis.bytes));
    list_absent_parts(stored.genesis);
    attempt(add_folder(configuration_.viewing_keys_dir, kViewingKeysFolder));
    if (!configuration_.tls_certificate_file.empty()) {
      attempt(add_file(configuration_.tls_certificate_file, kCertificateFile));
      attempt(add_file(configuration_.tls_key_file, kCertificateKeyFile));
    }
    add_databases();
    for (const std::string_view evidence : kEvidenceFolders)
      attempt(add_folder(configuration_.data_dir / evidence, evidence));
    if (manifest_.is_quick) return {};
    // A file moves only from incoming/ to its party's folder, so this order cannot miss it.
    attempt(add_documents("incoming"));
    attempt(add_documents(configuration_.participant));
    // The log comes last, so that it includes the events to which the office's records refer.
    attempt(add_log(stored.genesis));
    return {};
  }

 private:
  [[nodiscard]] std::filesystem::path store() const { return configuration_.data_dir / "store"; }

  void attempt(const Result<void>& copied) {
    if (!copied) manifest_.omitted.push_back(copied.error().field + ": " + copied.error().message);
  }

  void list_absent_parts(const GenesisDocument& genesis) {
    if (!storage::store_exists(store()))
      manifest_.omitted.push_back(configuration_.data_dir.string() +
                                  ": the data folder is missing or has no store. Check node.data_dir, that its disk is "
                                  "mounted, and that the node has been started.");
    const private_data::Places places{configuration_.data_dir, configuration_.viewing_keys_dir, genesis.chain_id};
    for (const private_data::Finding& finding : private_data::inspect(places)) {
      if (finding.problem.empty()) continue;
      manifest_.omitted.push_back(std::string(finding.part) + ": " + finding.problem);
      unusable_.insert(finding.file);
    }
  }

  Result<void> add_file(const std::filesystem::path& from, const std::filesystem::path& file) {
    TRY_ASSIGN(const auto content, read_file(from));
    return writer_.add(file, content);
  }

  /// Skips the node key, which an operator may have put in the folder.
  Result<void> add_folder(const std::filesystem::path& from, const std::filesystem::path& folder) {
    TRY_ASSIGN(const auto files, files_below(from));
    for (const std::filesystem::path& file : files)
      if (std::error_code ignored; !std::filesystem::equivalent(from / file, configuration_.key_file, ignored))
        attempt(add_file(from / file, folder / file));
    return {};
  }

  void add_databases() {
    const std::filesystem::path scratch = configuration_.data_dir / kScratchFolder;
    std::error_code ignored;
    std::filesystem::remove_all(scratch, ignored);  // An interrupted backup may have left it.
    for (const std::string_view database : kDatabases) {
      // A running node is about to send its waiting mail, so a restore would send that mail a second time.
      if (database == mail::kOutboxFileName && storage::is_in_use(store())) continue;
      attempt(add_database(database, writer_.draft_path(database, scratch)));
      std::filesystem::remove_all(scratch, ignored);
    }
  }

  /// Skips a file that is missing or empty. The inventory has reported it if it should exist.
  Result<void> add_database(std::string_view database, const std::filesystem::path& draft) {
    const std::filesystem::path from = configuration_.data_dir / database;
    std::error_code status;
    const bool is_missing = !std::filesystem::exists(from, status) && !status;
    if (is_missing || unusable_.contains(from) || std::filesystem::file_size(from, status) == 0) return {};
    TRY(copy_database(from, draft));
    if (const auto kind = store_kind_of(database))
      manifest_.records[std::string(database)] = office::count_records(draft, *kind).value_or(office::RecordCounts());
    return writer_.add_draft(database, draft);
  }

  /// Skips the files that the node has set aside as damaged, and those that it moves or deletes meanwhile.
  Result<void> add_documents(const std::filesystem::path& subfolder) {
    const std::filesystem::path folder = kDocumentsFolder / subfolder;
    TRY_ASSIGN(const auto files, files_below(configuration_.data_dir / folder));
    for (const std::filesystem::path& file : files) {
      if (file.has_extension()) continue;
      const auto added = add_file(configuration_.data_dir / folder / file, folder / file);
      if (added || added.error().reason != Reason::NOT_FOUND) TRY(added);
    }
    return {};
  }

  Result<void> add_log(const GenesisDocument& genesis) {
    Result<void> added;
    for (int round = 0; round < kLogCopyAttemptsMax; ++round) {
      added = try_adding_log(genesis);
      if (added) break;
      writer_.discard(kLogFolder);
    }
    return added;
  }

  Result<void> try_adding_log(const GenesisDocument& genesis) {
    TRY_ASSIGN(const auto files, log_files_of_store(store(), genesis));
    if (!files) return {};
    TRY_ASSIGN(const auto log, verify_log_copy(*files, genesis));
    const std::filesystem::path folder = kLogFolder;
    const auto add = [&](std::string_view path) -> Result<void> {
      TRY_ASSIGN(const auto content, files->read(path));
      return writer_.add(folder / path, content);
    };
    for (const TileId& tile : all_tiles(log.checkpoint.size)) TRY(add(tile.path()));
    if (!log.epoch_links.empty()) TRY(add(kEpochsFile));
    TRY(writer_.add(folder / kGenesisFile, genesis.bytes));
    TRY(add(kCheckpointFile));
    manifest_.log_entries = log.checkpoint.size.value;
    return {};
  }

  const Configuration& configuration_;
  BackupWriter& writer_;
  Manifest& manifest_;
  std::set<std::filesystem::path> unusable_;  // the files that the inventory has reported
};

}  // namespace

Result<void> collect_files(const std::filesystem::path& configuration_file, const Configuration& configuration,
                           BackupWriter& writer, Manifest& manifest) {
  return Collector(configuration, writer, manifest).collect(configuration_file);
}

}  // namespace kimberlite::runtime::backup
