#include "node/office/applications/attachment_parts.h"

#include <utility>

#include "node/office/applications/attachments_in_notes.h"
#include "node/office/counts.h"
#include "proto/base/files.h"

namespace kimberlite::office {
namespace {

Attachment listed_attachment_of_row(const tables::Statement& row) {
  return {.id = row.text(0), .size = row.number(1), .sha256 = row.text(2)};
}

/// An error of the files or the notes must not pass for one of the office's records, and must name no path.
template <typename Value>
Result<Value> for_uploader(Result<Value> result) {
  if (result) return result;
  Error& error = result.error();
  if (is_out_of_space(error))
    return fail(Reason::RECORD_FULL, "attachments", "this node's disk is nearly full, so it accepts no attachments",
                "Ask your office to free some space.");
  if (error.reason == Reason::WRONG_DIGEST) error.reason = Reason::BAD_REQUEST;
  if (error_for_user(error).reason == error.reason) return result;
  return fail(Reason::UNAVAILABLE, "notes", "this node cannot read or write its attachments or its notes file",
              "Ask its operator to run `kimberlited doctor`.");
}

/// Completes the move of an attachment that is about to change, so that only its file counts.
Result<void> move_before_change(Session& session, const Attachment& file) {
  TRY_ASSIGN(const auto parts,
             read_notes<std::int64_t>(session, [&](Store& notes) { return count_parts_in_notes(notes, file.id); }));
  return parts == 0 ? Result<void>() : move_out_of_notes(session, file.id);
}

}  // namespace

Result<std::vector<Attachment>> listed_attachments(Store& records) {
  TRY_ASSIGN(const bool has_files, has_table(records, "attachments"));
  if (!has_files) return std::vector<Attachment>();
  TRY_ASSIGN(auto files, records.rows(listed_attachment_of_row, "SELECT id, size, sha256 FROM attachments"));
  // A backup runs as root, and the node's account can change the records.
  std::erase_if(files, [](const Attachment& file) { return !is_attachment_id(file.id); });
  return files;
}

Result<std::optional<Attachment>> find_listed_attachment(Store& records, const std::string& id) {
  return records.first_row(listed_attachment_of_row, "SELECT id, size, sha256 FROM attachments WHERE id = ?", {id});
}

// Parts move only from the notes to a file, so a second look at the file cannot miss them.
Result<bool> has_all_parts(Session& session, const Attachment& file) {
  const AttachmentFiles files(session.data_dir);
  if (files.has(file)) return true;
  const auto count = [&](Store& notes) { return count_parts_in_notes(notes, file.id); };
  TRY_ASSIGN(const auto parts, for_uploader(read_notes<std::int64_t>(session, count)));
  return parts == file.parts() || files.has(file);
}

// The caller has the records' write lock, so no part moves meanwhile.
Result<std::optional<std::string>> find_part(Session& session, const Attachment& file, std::int64_t part) {
  TRY_ASSIGN(auto bytes, for_uploader(AttachmentFiles(session.data_dir).read_part(file, part)));
  if (bytes) return bytes;
  const auto read = [&](Store& notes) { return read_part_in_notes(notes, file.id, part); };
  return for_uploader(read_notes<std::optional<std::string>>(session, read));
}

Result<std::int64_t> discard_damaged_parts(Session& session, const Attachment& file) {
  const AttachmentFiles files(session.data_dir);
  TRY(for_uploader(move_before_change(session, file)));
  TRY(for_uploader(files.remove_if_damaged(file)));
  return files.count_parts(file);
}

Result<std::int64_t> store_part(Session& session, const Attachment& file, std::int64_t part, std::string_view bytes) {
  const AttachmentFiles files(session.data_dir);
  if (files.count_parts(file) == 0) TRY(for_uploader(move_before_change(session, file)));
  if (const std::int64_t stored = files.count_parts(file); part != stored + 1) return stored;
  if (part == 1) TRY(for_uploader(bar_earlier_releases(session)));
  TRY(for_uploader(files.append(file, bytes)));
  return part;
}

Result<void> remove_unlisted_parts(Session& session) {
  std::set<std::string> listed;
  TRY(session.store.for_each_row("SELECT id FROM attachments", {},
                                 [&](const tables::Statement& row) { listed.insert(row.text(0)); }));
  TRY(for_uploader(remove_from_notes_all_except(session, listed)));
  return for_uploader(AttachmentFiles(session.data_dir).remove_all_except(listed));
}

Result<LostAttachments> find_lost_attachments(Store& records, Store& notes, const AttachmentFiles& files,
                                              const std::optional<std::set<std::string>>& suspects) {
  LostAttachments lost;
  TRY_ASSIGN(const auto listed, listed_attachments(records));
  for (const Attachment& file : listed) {
    if (suspects && !suspects->contains(file.id)) continue;
    // In this order, the check misses neither a file that is moved, nor one that is uploaded and submitted meanwhile.
    const auto application_of_file = [&] {
      return records.number("SELECT max(application) FROM application_attachments WHERE attachment = ?", {file.id});
    };
    TRY_ASSIGN(const auto submitted, application_of_file());
    if (submitted == 0) continue;
    std::string in_notes;
    TRY(notes.read([&]() -> Result<void> {
      TRY_ASSIGN(in_notes, read_attachment_in_notes(notes, file.id));
      return {};
    }));
    if (file.has_content(in_notes) || files.read_intact(file)) continue;
    // This finds nothing if the node has erased the file meanwhile.
    TRY_ASSIGN(const auto application, application_of_file());
    if (application != 0) lost.emplace(file.id, application);
  }
  return lost;
}

}  // namespace kimberlite::office
