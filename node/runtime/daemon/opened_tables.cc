#include "node/runtime/daemon/opened_tables.h"

#include <absl/strings/str_cat.h>
#include <absl/strings/str_join.h>
#include <pthread.h>
#include <sys/stat.h>

#include <fstream>
#include <set>
#include <system_error>
#include <utility>

#include "node/runtime/platform/log.h"
#include "node/tables/schema_objects.h"
#include "proto/base/files.h"
#include "proto/confidential/genesis_setting.h"
#include "proto/confidential/keyring.h"

namespace kimberlite::runtime {
namespace {

constexpr const char* kOpenedTablesFile = "ledger.sqlite";
/// The file that names the keyring and the schema with which the copy was written.
constexpr const char* kOpenedTablesStamp = "fingerprint";

/// Returns a text that changes when a key file or an export is added, removed or written, or gets other permissions.
std::string list_key_folder(const std::filesystem::path& folder) {
  std::set<std::string> lines;
  std::error_code error;
  for (std::filesystem::directory_iterator entry(folder, error), end;
       !error && entry != end && lines.size() <= kKeyringFilesMax; entry.increment(error)) {
    const std::filesystem::path& file = entry->path();
    if (file.extension() != kViewingKeyExtension && file.extension() != kValueExportExtension) continue;
    struct stat status{};
    const int result = ::stat(file.c_str(), &status);
    lines.insert(absl::StrCat(file.string(), " ", result, " ", status.st_ino, " ", status.st_size, " ",
                              status.st_ctim.tv_sec, " ", status.st_ctim.tv_nsec));
  }
  return absl::StrCat(error.value(), "\n", absl::StrJoin(lines, "\n"));
}

}  // namespace

OpenedTables::OpenedTables(std::filesystem::path key_folder, std::filesystem::path folder,
                           const GenesisDocument& genesis, TableWriter::Newest newest)
    : key_folder_(std::move(key_folder)),
      folder_(std::move(folder)),
      genesis_(genesis),
      newest_(std::move(newest)),
      keyring_(std::make_shared<const Keyring>(genesis.chain_id)) {
  if (!has_confidential_values(genesis)) return;
  reload();
  thread_ = std::thread([this] { watch(); });
}

OpenedTables::~OpenedTables() {
  {
    const std::lock_guard lock(mutex_);
    stopping_ = true;
  }
  changed_.notify_one();
  if (thread_.joinable()) thread_.join();
}

std::shared_ptr<const Keyring> OpenedTables::keyring() const {
  const std::lock_guard lock(mutex_);
  return keyring_;
}

TablesState OpenedTables::state() const {
  const std::lock_guard lock(mutex_);
  return writer_ ? writer_->state() : TablesState();
}

std::string OpenedTables::warning() const {
  const std::lock_guard lock(mutex_);
  return warning_;
}

void OpenedTables::add(const std::vector<ExecutedPtr>& blocks) {
  const std::lock_guard lock(mutex_);
  if (writer_) writer_->add(blocks);
}

void OpenedTables::report_read_error(const Error& why) {
  const std::lock_guard lock(mutex_);
  if (writer_) writer_->report_read_error(why);
}

void OpenedTables::watch() {
  pthread_setname_np(pthread_self(), "kimberlite-keys");
  std::unique_lock lock(mutex_);
  while (!changed_.wait_for(lock, kKeyFolderCheckInterval, [this] { return stopping_; })) {
    lock.unlock();
    reload();
    lock.lock();
  }
}

void OpenedTables::reload() {
  // List the files before reading them, so that a change during the reading causes another reload.
  std::string listing = list_key_folder(key_folder_);
  if (listing == listing_) return;
  const auto keyring = std::make_shared<Keyring>(genesis_.chain_id);
  const Result<void> read = keyring->add_folder(key_folder_);
  const Result<void> replaced = keyring->fingerprint() == fingerprint_ ? Result<void>() : replace_keyring(keyring);
  listing_ = replaced ? std::optional(std::move(listing)) : std::nullopt;

  const std::lock_guard lock(mutex_);
  warning_.clear();
  if (!read) warning_ = absl::StrCat("the node cannot use ", read.error().field, ": ", read.error().message.text());
  if (!replaced) warning_ = replaced.error().message.text();
}

Result<void> OpenedTables::replace_keyring(const std::shared_ptr<const Keyring>& keyring) {
  std::unique_ptr<TableWriter> old_writer;
  {
    const std::lock_guard lock(mutex_);
    keyring_ = keyring;
    old_writer = std::move(writer_);
  }
  // Stopping the writer waits for its thread, which must not delay the core thread in add().
  old_writer.reset();
  fingerprint_.reset();
  TRY(prepare_folder(*keyring));
  fingerprint_ = keyring->fingerprint();
  log_event(Level::kInfo, "viewing_keys_read",
            {{"folder", key_folder_.string()}, {"keyring", keyring->empty() ? "empty" : fingerprint_->hex()}});
  if (keyring->empty()) return {};
  // The lock makes sure that each block is either in the state that the new writer reads first, or is passed to it.
  const std::lock_guard lock(mutex_);
  writer_ = std::make_unique<TableWriter>(folder_ / kOpenedTablesFile, genesis_, newest_, keyring);
  return {};
}

// Deletes the copy unless this keyring and this release's schema wrote it. Deleting whole files leaves no price in a
// free page or in a write-ahead log.
Result<void> OpenedTables::prepare_folder(const Keyring& keyring) const {
  const std::string stamp = absl::StrCat(keyring.fingerprint().hex(), "-", tables::schema_fingerprint());
  std::string found;
  std::ifstream(folder_ / kOpenedTablesStamp) >> found;
  if (found == stamp) return {};

  std::error_code error;
  tables::remove_database(folder_ / kOpenedTablesFile);
  std::filesystem::remove_all(folder_, error);
  if (!error && keyring.empty()) return {};
  if (!error && make_folder(folder_) && replace_file(folder_ / kOpenedTablesStamp, stamp + "\n")) return {};
  return fail(Reason::STORE_IO, folder_.string(),
              absl::StrCat("the node cannot replace the tables with decrypted values in ", folder_.string()),
              "Check the free disk space, and the owner and permissions of that folder.");
}

}  // namespace kimberlite::runtime
