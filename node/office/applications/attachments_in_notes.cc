#include "node/office/applications/attachments_in_notes.h"

#include <filesystem>
#include <functional>
#include <string_view>
#include <system_error>

#include "node/office/applications/attachment_parts.h"
#include "node/office/counts.h"
#include "proto/base/encoding.h"

namespace kimberlite::office {
namespace {

constexpr std::string_view kPartsTable = "attachment_parts";

/// Like Store::for_each_row(), but finds no rows once the table is gone.
Result<void> for_each_part_row(Store& notes, std::string_view sql, Parameters parameters,
                               const std::function<void(const tables::Statement&)>& visit) {
  TRY_ASSIGN(const bool has_parts, has_table(notes, kPartsTable));
  return has_parts ? notes.for_each_row(sql, parameters, visit) : Result<void>();
}

Result<void> delete_parts_in_notes(Session& session, const std::string& id) {
  return session.use_notes(true, [&](Store& notes) {
    return notes.transact([&] {
      return for_each_part_row(notes, "DELETE FROM attachment_parts WHERE attachment = ?", {id}, [](const auto&) {});
    });
  });
}

/// A file that is already there may be from an interrupted move, or newer than notes that were restored.
Result<void> store_moved_bytes(Session& session, const std::string& id, const std::string& bytes) {
  const AttachmentFiles files(session.data_dir);
  TRY_ASSIGN(const auto listed, find_listed_attachment(session.store, id));
  if (listed && listed->has_content(bytes)) return files.replace(id, bytes);
  if (std::error_code ignored; std::filesystem::exists(files.folder() / id, ignored)) return {};
  const bool is_upload = listed && std::ssize(bytes) < listed->size && std::ssize(bytes) % kAttachmentPartBytes == 0;
  if (is_upload) return files.count_parts(*listed) == 0 ? files.append(*listed, bytes) : Result<void>();
  // Damaged and unlisted bytes are kept as they are. Newer records may list them again.
  return files.replace(id, bytes);
}

/// The table goes last, so that an interrupted rewrite is repeated.
Result<void> drop_parts_table(Store& notes, const std::filesystem::path& data_dir) {
  TRY_ASSIGN(const auto free_pages, notes.number("PRAGMA freelist_count"));
  if (free_pages > 0) TRY(notes.rewrite(data_dir));
  return notes.transact([&] { return notes.execute("DROP TABLE attachment_parts"); });
}

}  // namespace

Result<std::set<std::string>> attachments_in_notes(Store& notes) {
  std::set<std::string> ids;
  TRY(for_each_part_row(notes, "SELECT DISTINCT attachment FROM attachment_parts", {},
                        [&](const tables::Statement& row) { ids.insert(row.text(0)); }));
  return ids;
}

Result<std::int64_t> count_parts_in_notes(Store& notes, const std::string& id) {
  std::int64_t count = 0;
  TRY(for_each_part_row(notes, "SELECT count(*) FROM attachment_parts WHERE attachment = ?", {id},
                        [&](const tables::Statement& row) { count = row.number(0); }));
  return count;
}

Result<std::optional<std::string>> read_part_in_notes(Store& notes, const std::string& id, std::int64_t part) {
  std::optional<std::string> bytes;
  TRY(for_each_part_row(notes, "SELECT data FROM attachment_parts WHERE attachment = ? AND part = ?", {id, part},
                        [&](const tables::Statement& row) { bytes = from_base64(row.text(0)).value_or(""); }));
  return bytes;
}

Result<std::string> read_attachment_in_notes(Store& notes, const std::string& id) {
  std::string bytes;
  TRY(for_each_part_row(notes, "SELECT data FROM attachment_parts WHERE attachment = ? ORDER BY part", {id},
                        [&](const tables::Statement& row) { bytes += from_base64(row.text(0)).value_or(""); }));
  return bytes;
}

Result<void> remove_from_notes_all_except(Session& session, const std::set<std::string>& ids) {
  TRY_ASSIGN(const auto stored, read_notes<std::set<std::string>>(session, attachments_in_notes));
  for (const std::string& id : stored)
    if (!ids.contains(id)) TRY(delete_parts_in_notes(session, id));
  return {};
}

Result<void> bar_earlier_releases(Session& session) {
  return session.use_notes(true, [](Store& notes) { return notes.raise_format(); });
}

Result<void> move_out_of_notes(Session& session, const std::string& id) {
  TRY_ASSIGN(const auto bytes,
             read_notes<std::string>(session, [&](Store& notes) { return read_attachment_in_notes(notes, id); }));
  if (!bytes.empty() && is_attachment_id(id)) {
    TRY(bar_earlier_releases(session));
    TRY(store_moved_bytes(session, id, bytes));
  }
  return delete_parts_in_notes(session, id);
}

Result<bool> move_next_out_of_notes(Session& session) {
  // A restore of older notes takes the bar away.
  if (std::error_code missing;
      !std::filesystem::is_empty(AttachmentFiles(session.data_dir).folder(), missing) && !missing)
    TRY(bar_earlier_releases(session));
  TRY_ASSIGN(const bool has_parts,
             read_notes<bool>(session, [](Store& notes) { return has_table(notes, kPartsTable); }));
  if (!has_parts) return false;
  std::optional<std::string> next;
  TRY(session.use_notes(true, [&](Store& notes) -> Result<void> {
    TRY(notes.for_each_row("SELECT attachment FROM attachment_parts LIMIT 1", {},
                           [&](const tables::Statement& row) { next = row.text(0); }));
    return next ? Result<void>() : drop_parts_table(notes, session.data_dir);
  }));
  if (next) TRY(session.store.transact([&] { return move_out_of_notes(session, *next); }));
  return true;
}

}  // namespace kimberlite::office
