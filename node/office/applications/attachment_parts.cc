#include "node/office/applications/attachment_parts.h"

#include <filesystem>
#include <functional>
#include <set>
#include <utility>

#include "node/office/counts.h"
#include "proto/base/encoding.h"
#include "proto/crypto/digest.h"

namespace kimberlite::office {
namespace {

/// Runs `work` in a transaction of the notes file. An error of that file must not pass for one of the office's records.
template <typename Value>
Result<Value> with_parts(Session& session, bool is_write, const std::function<Result<Value>(Store&)>& work) {
  if (!session.use_notes)
    return std::unexpected(error_for_user({Reason::STORE_IO, "notes", "there is no such file"}, StoreKind::kNotes));
  Value value{};
  const auto done = session.use_notes(is_write, [&](Store& notes) {
    const auto run = [&]() -> Result<void> {
      TRY_ASSIGN(value, work(notes));
      return {};
    };
    return is_write ? notes.transact(run) : notes.read(run);
  });
  if (!done) return std::unexpected(error_for_user(done.error(), StoreKind::kNotes));
  return value;
}

std::string text_of_part_row(const tables::Statement& row) {
  return row.text(0);
}

Attachment digest_of_attachment_row(const tables::Statement& row) {
  return {.id = row.text(0), .sha256 = row.text(1)};
}

Result<std::int64_t> count_parts_in(Store& notes, const Attachment& file) {
  return notes.number("SELECT count(*) FROM attachment_parts WHERE attachment = ?", {file.id});
}

Result<bool> has_announced_digest(Store& notes, const Attachment& file) {
  Sha256 digest;
  TRY(notes.for_each_row("SELECT data FROM attachment_parts WHERE attachment = ? ORDER BY part", {file.id},
                         [&](const tables::Statement& row) { digest.add(from_base64(row.text(0)).value_or("")); }));
  return digest.finish().hex() == file.sha256;
}

Result<std::int64_t> keep_intact_parts(Store& notes, const Attachment& file) {
  TRY_ASSIGN(const auto count, count_parts_in(notes, file));
  TRY_ASSIGN(const auto last, notes.number("SELECT max(part) FROM attachment_parts WHERE attachment = ?", {file.id}));
  TRY_ASSIGN(const bool is_intact,
             count < file.parts() ? Result<bool>(count == last) : has_announced_digest(notes, file));
  if (is_intact) return count;
  TRY(notes.execute("DELETE FROM attachment_parts WHERE attachment = ?", {file.id}));
  return 0;
}

Result<void> check_disk_reserve(Store& notes) {
  TRY_ASSIGN(const auto path, notes.first_row(text_of_part_row, "SELECT file FROM pragma_database_list LIMIT 1", {}));
  std::error_code unknown;
  const auto space = std::filesystem::space(path.value_or(""), unknown);
  if (unknown || std::cmp_greater_equal(space.available, kDiskReserveBytes)) return {};
  return fail(Reason::RECORD_FULL, "attachments", "this node's disk is nearly full, so it accepts no attachments",
              "Ask your office to free some space.");
}

}  // namespace

Result<std::int64_t> count_stored_parts(Session& session, const Attachment& file) {
  return with_parts<std::int64_t>(session, false, [&](Store& notes) { return count_parts_in(notes, file); });
}

Result<std::int64_t> discard_damaged_parts(Session& session, const Attachment& file) {
  return with_parts<std::int64_t>(session, true, [&](Store& notes) { return keep_intact_parts(notes, file); });
}

Result<std::int64_t> store_part(Session& session, const Attachment& file, std::int64_t part, std::string_view bytes) {
  bool is_discarded = false;
  const auto append = [&](Store& notes) -> Result<std::int64_t> {
    TRY_ASSIGN(const auto count, count_parts_in(notes, file));
    if (part != count + 1) return count;
    TRY(check_disk_reserve(notes));
    TRY(notes.execute("INSERT OR IGNORE INTO attachment_parts VALUES (?, ?, ?)", {file.id, part, to_base64(bytes)}));
    TRY_ASSIGN(const auto kept, keep_intact_parts(notes, file));
    is_discarded = kept == 0;
    return kept;
  };
  TRY_ASSIGN(const auto stored, with_parts<std::int64_t>(session, true, append));
  if (!is_discarded) return stored;
  return fail(Reason::BAD_REQUEST, "sha256", "the uploaded parts do not have the digest that was given for the file",
              "Upload the file again.");
}

Result<std::optional<std::string>> find_part(Session& session, const Attachment& file, std::int64_t part) {
  return with_parts<std::optional<std::string>>(session, false, [&](Store& notes) {
    return notes.first_row(text_of_part_row, "SELECT data FROM attachment_parts WHERE attachment = ? AND part = ?",
                           {file.id, part});
  });
}

Result<void> remove_unlisted_parts(Session& session) {
  if (!session.use_notes) return {};
  std::set<std::string> listed;
  TRY(session.store.for_each_row("SELECT id FROM attachments", {},
                                 [&](const tables::Statement& row) { listed.insert(row.text(0)); }));
  const auto remove = [&](Store& notes) -> Result<bool> {
    TRY_ASSIGN(const auto stored, notes.rows(text_of_part_row, "SELECT DISTINCT attachment FROM attachment_parts"));
    for (const std::string& id : stored)
      if (!listed.contains(id)) TRY(notes.execute("DELETE FROM attachment_parts WHERE attachment = ?", {id}));
    return true;
  };
  TRY(with_parts<bool>(session, true, remove));
  return {};
}

Result<LostAttachments> find_lost_attachments(Store& records, Store& notes) {
  LostAttachments lost;
  TRY_ASSIGN(const bool has_files, has_table(records, "application_attachments"));
  TRY_ASSIGN(const bool has_parts, has_table(notes, "attachment_parts"));
  if (!has_files) return lost;
  TRY_ASSIGN(const auto files, records.rows(digest_of_attachment_row,
                                            "SELECT id, sha256 FROM attachments WHERE id IN "
                                            "(SELECT attachment FROM application_attachments)"));
  for (const Attachment& file : files) {
    TRY_ASSIGN(const bool is_intact, has_parts ? has_announced_digest(notes, file) : Result<bool>(false));
    if (is_intact) continue;
    // This finds nothing if the node has erased the file meanwhile.
    TRY_ASSIGN(const auto application,
               records.number("SELECT max(application) FROM application_attachments WHERE attachment = ?", {file.id}));
    if (application != 0) lost.emplace(file.id, application);
  }
  return lost;
}

}  // namespace kimberlite::office
