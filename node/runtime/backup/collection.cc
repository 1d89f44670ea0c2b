#include "node/runtime/backup/collection.h"

#include <absl/cleanup/cleanup.h>
#include <fcntl.h>
#include <linux/magic.h>
#include <sys/vfs.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstdint>
#include <cstdlib>
#include <functional>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <system_error>

#include "kimberlite/v1/confidential.pb.h"
#include "node/ledger/state_key.h"
#include "node/office/counts.h"
#include "node/runtime/backup/attachment_copies.h"
#include "node/runtime/backup/backup_folder.h"
#include "node/runtime/backup/log_copy.h"
#include "node/runtime/backup/node_files.h"
#include "node/runtime/backup/own_documents.h"
#include "node/runtime/backup/stored_state.h"
#include "node/runtime/daemon/startup.h"
#include "node/runtime/private_data/inventory.h"
#include "node/tables/sqlite.h"
#include "proto/base/disk_reserve.h"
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
/// Where that copy lies if the data folder's disk is full or read-only.
constexpr const char* kMemoryFolder = "/dev/shm";

/// Creates a private folder in kMemoryFolder for a file of this size. Returns nullopt if that fails, if the folder
/// would be on a disk, or if the file would take over half of the space there, because the node needs its memory.
std::optional<std::filesystem::path> make_folder_in_memory(std::uint64_t bytes) {
  struct statfs status{};
  if (::statfs(kMemoryFolder, &status) != 0 || status.f_type != TMPFS_MAGIC) return std::nullopt;
  if (bytes > disk_space(kMemoryFolder).value_or(DiskSpace{}).free_bytes / 2) return std::nullopt;
  std::string name = std::string(kMemoryFolder) + "/kimberlite-backup-XXXXXX";
  if (::mkdtemp(name.data()) == nullptr) return std::nullopt;
  return name;
}

Result<void> remove_scratch(const std::filesystem::path& scratch) {
  std::error_code status;
  std::filesystem::remove_all(scratch, status);
  if (status) return io_failure(scratch, "cannot delete the folder", status.value());
  return {};
}

/// Copies an SQLite file as of one transaction, so the node may be writing to it, and checks the copy.
Result<void> copy_database(const NodeFiles& files, const std::filesystem::path& from, const std::filesystem::path& to) {
  TRY(NodeFiles().make_private_folder(to.parent_path()));
  TRY(write_new_file(to, "", kSecretMode));  // SQLite would create the file with a public mode.
  auto copied = [&]() -> Result<void> {
    std::optional<tables::Database> database;
    TRY(files.at(from, [&]() -> Result<void> {
      TRY_ASSIGN(database, tables::Database::open(from, tables::Database::Mode::kRead));
      return {};
    }));
    TRY_ASSIGN(auto vacuum, database->prepare("VACUUM INTO ?"));
    return vacuum.bind(0, std::string_view(to.native())).run();
  }();
  if (copied && tables::is_damaged(to, [] { return false; }))
    copied = fail(Reason::STORE_CORRUPT, "", "the database fails its integrity check");
  if (copied) return {};
  tables::remove_database(to);
  copied.error().field = from.string();
  return copied;
}

bool has_journal(const std::filesystem::path& database) {
  return std::ranges::any_of(std::array{"-wal", "-journal"}, [&](const char* suffix) {
    std::error_code missing;
    return std::filesystem::file_size(database.string() + suffix, missing) > 0 && !missing;
  });
}

/// Returns an upper limit on the size of a copy.
std::uint64_t bytes_of_database(const std::filesystem::path& database) {
  std::uint64_t bytes = 0;
  for (const char* suffix : {"", "-wal"}) {
    std::error_code missing;
    const std::uint64_t size = std::filesystem::file_size(database.string() + suffix, missing);
    if (!missing) bytes += size;
  }
  return bytes;
}

/// Copies the bytes of a database that has no journal. Fails if the node changes it meanwhile.
Result<void> copy_closed_database(const NodeFiles& files, const std::filesystem::path& from,
                                  const std::filesystem::path& to) {
  std::error_code ignored;
  const auto changed = std::filesystem::last_write_time(from, ignored);
  TRY(NodeFiles().write(to, kSecretMode,
                        [&](const Sink& sink) { return files.at(from, [&] { return file_source(from)(sink); }); }));
  if (changed == std::filesystem::last_write_time(from, ignored) && !has_journal(from)) return {};
  return fail(Reason::STORE_IO, from.string(), "the file changed while it was copied", "Make another backup.");
}

using Copier = std::function<Result<void>(const std::filesystem::path& to)>;

/// Makes a copy in `folder`, and deletes that folder. Returns a descriptor, which keeps the copy readable.
Result<int> open_copy(const NodeFiles& files, const std::filesystem::path& folder, const Copier& copy_to) {
  int descriptor = -1;
  TRY(files.at(folder, [&]() -> Result<void> {
    const absl::Cleanup remove_folder = [&folder] { static_cast<void>(remove_scratch(folder)); };
    const std::filesystem::path copy = folder / "copy.sqlite";
    TRY(copy_to(copy));
    descriptor = ::open(copy.c_str(), O_RDONLY | O_CLOEXEC);
    if (descriptor < 0) return io_failure(copy, "cannot read", errno);
    return {};
  }));
  return descriptor;
}

/// Returns an empty record if the store has none, or cannot be read.
v1::ViewingKeyRecord registered_viewing_key(const Configuration& configuration) {
  const auto query = [&](const GenesisDocument&, const storage::Snapshot& state) {
    // A restored node begins with the founding state, whose key may have been erased long ago.
    if (state.tip().height.value == 0) return std::string();
    return state.get(ledger::key_of<v1::ViewingKeyRecord>(configuration.participant)).value_or("");
  };
  v1::ViewingKeyRecord record;
  record.ParseFromString(query_stored_state(configuration, query).value_or(""));
  return record;
}

class Collector {
 public:
  Collector(const Configuration& configuration, const NodeFiles& files, BackupWriter& writer, Manifest& manifest)
      : configuration_(configuration), files_(files), writer_(writer), manifest_(manifest) {}

  Result<void> collect(const std::filesystem::path& configuration_file) {
    // These two calls fork, so they precede any other use of the store.
    const v1::ViewingKeyRecord viewing_key = registered_viewing_key(configuration_);
    const auto listed = manifest_.is_quick ? DocumentNames() : list_own_documents(configuration_);
    TRY_ASSIGN(const auto configured, read_genesis(configuration_));
    TRY_ASSIGN(const auto stored, genesis_for_store(configuration_, configured));
    TRY(add_file(configuration_file, kConfigurationFile));
    TRY(writer_.add(kGenesisFile, stored.genesis.bytes));
    const private_data::Places places{configuration_.data_dir, configuration_.viewing_keys_dir,
                                      stored.genesis.chain_id};
    attempt(files_.at(store(), [&] { return list_absent_parts(places, viewing_key); }));
    attempt(add_viewing_keys());
    if (!configuration_.tls_certificate_file.empty()) {
      attempt(add_file(configuration_.tls_certificate_file, kCertificateFile));
      attempt(add_file(configuration_.tls_key_file, kCertificateKeyFile));
    }
    add_databases();
    // An attachment moves only from the notes to its file, so this order cannot miss it.
    attempt(attachments_.add_files(places, files_, writer_, manifest_));
    for (const std::string_view evidence : kEvidenceFolders) attempt(add_evidence(evidence));
    if (manifest_.is_quick) return {};
    // A file moves only from incoming/ to its party's folder, so this order cannot miss it.
    attempt(add_documents("incoming"));
    attempt(add_documents(configuration_.participant));
    attempt(listed ? check_documents(*listed) : std::unexpected(listed.error()));
    // The log comes last, so that it includes the events to which the office's records refer.
    attempt(add_log(stored.genesis));
    return {};
  }

 private:
  [[nodiscard]] std::filesystem::path store() const { return configuration_.data_dir / "store"; }
  [[nodiscard]] std::filesystem::path scratch() const { return configuration_.data_dir / kScratchFolder; }

  void attempt(const Result<void>& copied) {
    if (!copied) manifest_.omitted.push_back(copied.error().field + ": " + copied.error().message.text());
  }

  Result<void> list_absent_parts(const private_data::Places& places, const v1::ViewingKeyRecord& viewing_key) {
    if (!storage::store_exists(store()))
      manifest_.omitted.push_back(configuration_.data_dir.string() +
                                  ": the data folder is missing or has no store. Check node.data_dir, that its disk is "
                                  "mounted, and that the node has been started.");
    // The attachments are checked as they are copied.
    for (const private_data::Finding& finding : private_data::inspect(places, std::set<std::string>())) {
      if (finding.problem.empty()) continue;
      manifest_.omitted.push_back(std::string(finding.part) + ": " + finding.problem);
      unusable_.insert(finding.file);
    }
    if (const std::string problem = private_data::newer_key_problem(places, viewing_key); !problem.empty())
      manifest_.omitted.push_back(std::string(private_data::kViewingKeysPart) + ": " + problem);
    return {};
  }

  Result<std::string> read(const std::filesystem::path& from) const {
    std::string content;
    TRY(files_.at(from, [&]() -> Result<void> {
      TRY_ASSIGN(content, read_file(from));
      return {};
    }));
    return content;
  }

  Result<void> add_file(const std::filesystem::path& from, const std::filesystem::path& file) {
    TRY_ASSIGN(const auto content, read(from));
    return writer_.add(file, content);
  }

  /// Lists the files below a folder, without the node key, which an operator may have put there.
  Result<std::set<std::filesystem::path>> list_files(const std::filesystem::path& folder) const {
    std::set<std::filesystem::path> names;
    TRY(files_.at(folder, [&]() -> Result<void> {
      TRY_ASSIGN(names, files_below(folder));
      return {};
    }));
    std::erase_if(names, [&](const std::filesystem::path& name) {
      std::error_code ignored;
      return std::filesystem::equivalent(folder / name, configuration_.key_file, ignored);
    });
    return names;
  }

  /// Like list_files(), for a folder that the node fills. It creates no links, so a link is none of its files.
  Result<std::set<std::filesystem::path>> list_data_files(const std::filesystem::path& folder) const {
    TRY_ASSIGN(auto names, list_files(configuration_.data_dir / folder));
    std::erase_if(names, [&](const std::filesystem::path& name) {
      std::error_code ignored;
      return std::filesystem::is_symlink(configuration_.data_dir / folder / name, ignored);
    });
    return names;
  }

  Result<void> add_viewing_keys() {
    const std::filesystem::path& folder = configuration_.viewing_keys_dir;
    const auto recorded = add_file(configuration_.data_dir / kKeysRecordFile, kKeysRecordFile);
    if (!recorded && recorded.error().reason != Reason::NOT_FOUND) attempt(recorded);
    TRY_ASSIGN(const auto names, list_files(folder));
    for (const std::filesystem::path& name : names) attempt(add_file(folder / name, kViewingKeysFolder / name));
    return {};
  }

  Result<void> add_evidence(const std::filesystem::path& folder) {
    TRY_ASSIGN(const auto names, list_data_files(folder));
    for (const std::filesystem::path& name : names)
      attempt(add_file(configuration_.data_dir / folder / name, folder / name));
    return {};
  }

  void add_databases() {
    // An interrupted backup may have left the folder.
    static_cast<void>(files_.at(scratch(), [this] { return remove_scratch(scratch()); }));
    for (const std::string_view database : kDatabases) {
      // A running node is about to send its waiting mail, so a restore would send that mail a second time.
      if (database == mail::kOutboxFileName && storage::is_in_use(store())) continue;
      // A restore finds the lost databases by their names in these errors.
      if (const auto added = add_database(database); !added)
        attempt(fail(added.error().reason, (configuration_.data_dir / database).string(), added.error().message));
    }
  }

  /// Skips a file that is missing or empty. The inventory has reported it if it should exist.
  Result<void> add_database(std::string_view database) {
    const std::filesystem::path from = configuration_.data_dir / database;
    std::error_code status;
    const bool is_missing = !std::filesystem::exists(from, status) && !status;
    if (is_missing || std::filesystem::file_size(from, status) == 0) return {};
    if (const auto memory = is_stranded(from) ? make_folder_in_memory(bytes_of_database(from)) : std::nullopt) {
      const absl::Cleanup remove_folder = [&memory] { static_cast<void>(remove_scratch(*memory)); };
      TRY(copy_closed_database(files_, from, *memory / from.filename()));
      return add_copy_of(*memory / from.filename(), database);
    }
    return unusable_.contains(from) ? Result<void>() : add_copy_of(from, database);
  }

  /// Returns true for a closed database that SQLite cannot read where it is. It must create a write-ahead log even to
  /// read it, which fails on a full or read-only disk.
  [[nodiscard]] bool is_stranded(const std::filesystem::path& file) const {
    const auto opened = files_.at(file, [&]() -> Result<void> {
      TRY(tables::Database::open(file, tables::Database::Mode::kRead));
      return {};
    });
    return !opened && opened.error().reason == Reason::STORE_IO && !has_journal(file);
  }

  Result<void> add_copy_of(const std::filesystem::path& from, std::string_view database) {
    const Copier copy_to = [&](const std::filesystem::path& to) -> Result<void> {
      TRY(copy_database(files_, from, to));
      const auto kind = store_kind_of(database);
      if (!kind) return {};
      // The inventory has reported a file that is no store of this release.
      auto copy = office::Store::open(to, *kind);
      if (!copy) return {};
      manifest_.records[std::string(database)] = office::count_records(*copy).value_or(office::RecordCounts());
      return attachments_.read_list(*copy);
    };
    const std::uint64_t bytes = bytes_of_database(from);
    if (!writer_.is_encrypted()) return writer_.add_in_place(database, bytes, copy_to);
    const auto has_room = check_disk_reserve(scratch(), bytes);
    auto copy = has_room ? open_copy(files_, scratch(), copy_to) : std::unexpected(has_room.error());
    if (!copy && (!has_room || copy.error().reason == Reason::STORE_IO))
      if (const auto memory = make_folder_in_memory(bytes)) copy = open_copy(files_, *memory, copy_to);
    TRY(copy);
    const absl::Cleanup close_copy = [descriptor = *copy] { ::close(descriptor); };
    return writer_.add_encrypted(database, *copy);
  }

  /// Skips damaged files, and those that the node moves or deletes meanwhile.
  Result<void> add_documents(const std::filesystem::path& subfolder) {
    const std::filesystem::path folder = kDocumentsFolder / subfolder;
    TRY_ASSIGN(const auto files, list_data_files(folder));
    for (const std::filesystem::path& file : files) {
      if (file.has_extension()) continue;
      const auto content = read(configuration_.data_dir / folder / file);
      if (!content && content.error().reason != Reason::NOT_FOUND) attempt(std::unexpected(content.error()));
      if (!content || sha256(*content).hex() != file.filename().native()) continue;
      TRY(writer_.add(folder / file, *content));
      if ((folder / file).parent_path().filename() == configuration_.participant)
        own_documents_.insert(file.filename().string());
    }
    return {};
  }

  Result<void> check_documents(DocumentNames lost) const {
    for (const std::string& name : own_documents_) lost.erase(name);
    if (lost.empty()) return {};
    return fail(Reason::NOT_FOUND, std::string(kDocumentsFolder), documents_problem(configuration_, lost));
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
    if (log.newest) TRY(add(kFinalizationFile));
    TRY(writer_.add(folder / kGenesisFile, genesis.bytes));
    TRY(add(kCheckpointFile));
    manifest_.log_entries = log.checkpoint.size.value;
    return {};
  }

  const Configuration& configuration_;
  const NodeFiles& files_;
  BackupWriter& writer_;
  Manifest& manifest_;
  std::set<std::filesystem::path> unusable_;  // the files that the inventory has reported
  AttachmentCopies attachments_;
  DocumentNames own_documents_;  // those that the backup has
};

}  // namespace

Result<void> collect_files(const std::filesystem::path& configuration_file, const Configuration& configuration,
                           const NodeFiles& files, BackupWriter& writer, Manifest& manifest) {
  return Collector(configuration, files, writer, manifest).collect(configuration_file);
}

}  // namespace kimberlite::runtime::backup
