// Release 0.5.0 kept the bytes of attachments in the notes file. These functions read them there, and move them into
// their own files. They fail as the stores and AttachmentFiles do. Not thread-safe, like the session.
#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <string>

#include "node/office/applications/attachment_files.h"
#include "node/office/session.h"

namespace kimberlite::office {

/// Returns the ids of the attachments that the notes still have. Call it in a transaction, like the next three.
Result<std::set<std::string>> attachments_in_notes(Store& notes);
Result<std::int64_t> count_parts_in_notes(Store& notes, const std::string& id);
/// Returns nullopt if the part is missing.
Result<std::optional<std::string>> read_part_in_notes(Store& notes, const std::string& id, std::int64_t part);
/// Returns the bytes of all stored parts, or an empty string if there are none.
Result<std::string> read_attachment_in_notes(Store& notes, const std::string& id);

/// Deletes the parts of all attachments other than these.
Result<void> remove_from_notes_all_except(Session& session, const std::set<std::string>& ids);

/// Gives the notes the format that release 0.5.0 refuses, because it would take attachments in files for lost ones, and
/// would not erase them. Call it before a file is written.
Result<void> bar_earlier_releases(Session& session);

/// Moves one attachment, if the notes have it. Its parts are deleted only when its file is durable, so a call that is
/// interrupted can be repeated. Call it with the records' write lock.
Result<void> move_out_of_notes(Session& session, const std::string& id);

/// Moves the next attachment, or after the last one gives the notes' free space back. Returns false if nothing was left
/// to do. Call it outside a transaction.
Result<bool> move_next_out_of_notes(Session& session);

}  // namespace kimberlite::office
