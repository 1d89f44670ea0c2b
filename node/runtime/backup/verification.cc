#include "node/runtime/backup/verification.h"

#include <algorithm>
#include <string>
#include <string_view>

#include "node/office/counts.h"
#include "node/tables/sqlite.h"

namespace kimberlite::runtime::backup {

Result<void> verify_file(const Backup& backup, const std::filesystem::path& file) {
  // Release 0.4.0 copied documents without checking them.
  const auto named = *file.begin() == kDocumentsFolder ? Digest::from_hex(file.filename().native()) : std::nullopt;
  if (named && *named != backup.files().at(file))
    return damaged_backup(backup.path_of(file), "the document was already damaged when the backup was made");
  if (backup.is_locked()) return backup.check_stored(file);
  TRY(backup.source(file)([](std::string_view) { return Result<void>(); }));
  const bool is_database = std::ranges::contains(kDatabases, file.native());
  if (is_database && !backup.is_encrypted() && tables::is_damaged(backup.path_of(file), [] { return false; }))
    return damaged_backup(backup.path_of(file), "the database fails its integrity check");
  return {};
}

Result<std::optional<LogCopy>> verify_log_of(const Backup& backup) {
  if (!backup.files().contains(std::filesystem::path(kLogFolder) / kCheckpointFile)) return std::nullopt;
  TRY_ASSIGN(const auto genesis, backup.genesis());
  TRY_ASSIGN(auto log, verify_log_copy(log_files_in(backup.folder() / kLogFolder, backup.identity()), genesis));
  return log;
}

Result<std::uint64_t> verify_backup(const Backup& backup, const std::set<std::filesystem::path>& skipped) {
  TRY(backup.check_list());
  // Damage to a file that peers cannot supply matters more, so it is reported first.
  for (const bool can_be_supplied : {false, true})
    for (const auto& [file, digest] : backup.files())
      if (is_replicated(file) == can_be_supplied && !skipped.contains(file)) TRY(verify_file(backup, file));
  if (backup.is_locked()) return backup.manifest().log_entries;
  TRY(backup.genesis());
  TRY_ASSIGN(const auto log, verify_log_of(backup));
  return log ? log->checkpoint.size.value : 0;
}

office::RecordCounts record_counts(const Backup& backup, office::StoreKind kind) {
  const std::string_view database = office::file_name(kind);
  if (!backup.files().contains(database)) return {};
  if (backup.manifest().lacks_inventory)
    return office::count_records(backup.path_of(database), kind).value_or(office::RecordCounts());
  const auto counts = backup.manifest().records.find(std::string(database));
  return counts == backup.manifest().records.end() ? office::RecordCounts() : counts->second;
}

}  // namespace kimberlite::runtime::backup
