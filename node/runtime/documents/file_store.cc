#include "node/runtime/documents/file_store.h"

#include <absl/strings/str_cat.h>

#include <chrono>
#include <optional>
#include <system_error>
#include <utility>
#include <vector>

#include "node/runtime/documents/document_records.h"
#include "node/runtime/platform/clock.h"
#include "node/runtime/platform/log.h"
#include "proto/base/civil_time.h"
#include "proto/base/disk_reserve.h"
#include "proto/messages/envelope.h"

namespace kimberlite::runtime::documents {
namespace {

namespace fs = std::filesystem;

/// A signed envelope can wait this long before it is submitted. The extra day covers clock differences.
constexpr std::int64_t kIncomingDays = kNotAfterAheadMaxMs / kDayMs + 1;

std::optional<std::uint64_t> size_of_file(const fs::path& path) {
  std::error_code error;
  const std::uint64_t bytes = fs::file_size(path, error);
  return error ? std::nullopt : std::optional(bytes);
}

/// Returns the paths in a folder, or as many of them as could be read.
std::vector<fs::path> entries_of_folder(const fs::path& folder) {
  std::vector<fs::path> paths;
  std::error_code error;
  for (fs::directory_iterator entry(folder, error); !error && entry != fs::directory_iterator(); entry.increment(error))
    paths.push_back(entry->path());
  return paths;
}

}  // namespace

FileStore::FileStore(fs::path folder, Settings settings) : folder_(std::move(folder)), settings_(std::move(settings)) {
  std::error_code ignored;
  fs::remove_all(folder_ / "partial", ignored);
}

fs::path FileStore::stored_path(const DocumentId& id) const {
  return folder_ / id.party / id.digest.hex();
}

fs::path FileStore::damaged_path(const DocumentId& id) const {
  return stored_path(id).concat(".damaged");
}

fs::path FileStore::incoming_path(const DocumentId& id) const {
  return folder_ / "incoming" / id.party / id.digest.hex();
}

Result<void> FileStore::check_space(std::uint64_t bytes) const {
  if (check_disk_reserve(folder_, bytes, settings_.free_bytes_min)) return {};
  return fail(Reason::NO_SPACE, "documents", "this node has too little free disk space to store another document");
}

Result<void> FileStore::check_incoming_limits(const DocumentId& id, std::uint64_t bytes) const {
  const fs::path own = incoming_path(id);
  std::uint64_t files = 1;
  for (const fs::path& path : entries_of_folder(own.parent_path())) {
    if (path == own) continue;
    ++files;
    bytes += size_of_file(path).value_or(0);
  }
  if (files <= kIncomingFilesMax && bytes <= kIncomingBytesMax) return {};
  return fail(
      Reason::NO_SPACE, "documents",
      "this node keeps at most " + std::to_string(kIncomingFilesMax) + " uploaded files or " +
          std::to_string(kIncomingBytesMax >> 20) + " MiB of " + id.party + " that are not on the ledger yet",
      "Submit document.add for the earlier files, use another node, or wait until the node deletes them after " +
          std::to_string(kIncomingDays) + " days.");
}

Result<std::unique_ptr<FileWriter>> FileStore::begin(const DocumentId& id, std::uint64_t bytes) {
  TRY(check_space(bytes));
  return FileWriter::create(folder_ / "partial" / std::to_string(++partial_files_), id.digest, bytes);
}

Result<void> FileStore::add_incoming(const DocumentId& id, FileWriter& file) {
  const std::lock_guard lock(mutex_);
  return file.move_to(incoming_path(id));
}

FileState FileStore::settle(const DocumentId& id, std::uint64_t bytes) {
  const std::lock_guard lock(mutex_);
  std::error_code ignored;
  if (size_of_file(incoming_path(id)) == bytes) {
    if (const auto moved = move_document_file(incoming_path(id), stored_path(id)); !moved)
      log_event(Level::kWarn, "document_not_stored", {{"document", id.text()}, {"why", moved.error().message.text()}});
  }
  const std::optional<std::uint64_t> stored = size_of_file(stored_path(id));
  if (stored == bytes) {
    fs::remove(damaged_path(id), ignored);
    return FileState::kStored;
  }
  if (stored) rename_to_damaged(id);
  return fs::exists(damaged_path(id), ignored) ? FileState::kDamaged : FileState::kMissing;
}

std::unique_ptr<FileReader> FileStore::open(const DocumentId& id, std::uint64_t bytes) const {
  // A file moves only from incoming/ to its final place, so this order cannot miss it.
  auto reader = FileReader::open(incoming_path(id), id.digest, bytes);
  return reader ? std::move(reader) : FileReader::open(stored_path(id), id.digest, bytes);
}

void FileStore::set_aside(const DocumentId& id, const FileReader& reader) {
  const std::lock_guard lock(mutex_);
  if (reader.is_at(stored_path(id))) rename_to_damaged(id);
}

void FileStore::rename_to_damaged(const DocumentId& id) {
  log_event(Level::kWarn, "document_damaged", {{"document", id.text()}});
  static_cast<void>(move_document_file(stored_path(id), damaged_path(id)));
}

bool FileStore::has_any_file(const DocumentId& id) const {
  return size_of_file(stored_path(id)) || size_of_file(damaged_path(id));
}

void FileStore::remove(const DocumentId& id) {
  const std::lock_guard lock(mutex_);
  std::error_code ignored;
  const bool removed = fs::remove(stored_path(id), ignored);
  if (fs::remove(damaged_path(id), ignored) || removed)
    log_event(Level::kInfo, "document_deleted", {{"document", id.text()}});
}

void FileStore::remove_expired_incoming(const storage::Snapshot& state) {
  const std::chrono::sys_time<std::chrono::milliseconds> oldest(
      std::chrono::milliseconds(deletion_time(state.tip().block_time_ms).value - kIncomingDays * kDayMs));
  for (const fs::path& party : entries_of_folder(folder_ / "incoming")) {
    for (const fs::path& file : entries_of_folder(party)) {
      const auto id = DocumentId::parse(absl::StrCat(party.filename().string(), "-", file.filename().string()));
      if (!id) continue;
      const std::lock_guard lock(mutex_);
      std::error_code error;
      const fs::file_time_type written = fs::last_write_time(file, error);
      const bool is_old = !error && std::chrono::file_clock::to_sys(written) < oldest;
      const auto record = is_old ? find_listed(state, *id) : std::nullopt;
      const bool is_listed = record && record->bytes() == size_of_file(file);
      if (is_refused(*id) || (is_old && !is_listed)) fs::remove(file, error);
    }
  }
}

}  // namespace kimberlite::runtime::documents
