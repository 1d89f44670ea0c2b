// Stores and finds the parts of attachments. They are in files (attachment_files.h), or still in the notes after an
// upgrade (attachments_in_notes.h). Neither commits together with the office's records, so any part may be missing.
// The functions with a session fail with UNAVAILABLE if the node cannot use either place. Not thread-safe, like the
// session.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "node/office/applications/attachment_files.h"
#include "node/office/session.h"

namespace kimberlite::office {

/// Returns the attachments in the office's records, without their names. Fails as the store does, like the next one.
Result<std::vector<Attachment>> listed_attachments(Store& records);
Result<std::optional<Attachment>> find_listed_attachment(Store& records, const std::string& id);

/// Returns true if the node has all parts, without checking their digest.
Result<bool> has_all_parts(Session& session, const Attachment& file);
/// Returns a part of a complete file, or nullopt if it is missing.
Result<std::optional<std::string>> find_part(Session& session, const Attachment& file, std::int64_t part);

// Call the next three functions with the records' write lock.

/// Deletes the file if it is damaged, and returns the number of stored parts.
Result<std::int64_t> discard_damaged_parts(Session& session, const Attachment& file);
/// Stores the part if it is the next one, and returns the number of stored parts. Fails with RECORD_FULL, and deletes
/// the earlier parts, if the rest of the file would not leave the disk's reserve. If the completed file has another
/// digest, deletes it and fails with BAD_REQUEST.
Result<std::int64_t> store_part(Session& session, const Attachment& file, std::int64_t part, std::string_view bytes);
/// Deletes the parts of all files that the office's records do not list.
Result<void> remove_unlisted_parts(Session& session);

/// The number of the newest application that has each file, by the file's id.
using LostAttachments = std::map<std::string, std::int64_t>;
/// Reads the files of all applications, or only those with the ids in `suspects`, and returns the missing and damaged
/// ones. The node may be using both stores. Fails as they do.
Result<LostAttachments> find_lost_attachments(Store& records, Store& notes, const AttachmentFiles& files,
                                              const std::optional<std::set<std::string>>& suspects);

}  // namespace kimberlite::office
