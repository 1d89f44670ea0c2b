// Uploads and downloads of the files that traders attach to applications. The office's records have each file's name
// and digest, which never change. Every function also fails like those of attachment_parts.h. Not thread-safe, like the
// session.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

#include "node/office/applications/attachment_parts.h"
#include "node/office/session.h"

namespace kimberlite::office {

inline constexpr std::size_t kAttachmentIdBytes = 16;
inline constexpr std::int64_t kAttachmentBytesMax = std::int64_t{20} << 20;
/// The limits of one trader in 24 hours.
inline constexpr std::int64_t kUploadBytesPerDayMax = std::int64_t{250} << 20;
inline constexpr std::int64_t kUploadsPerDayMax = 200;
inline constexpr std::int64_t kDownloadsPerDayMax = 500;
inline constexpr std::int64_t kAttachmentBytesPerNodeMax = std::int64_t{20} << 30;
/// A file that no application has is removed this long after its upload began.
inline constexpr std::int64_t kUnusedAttachmentMs = 7 * kDayMs;

struct Upload {
  std::string id;
  std::int64_t parts_stored{};
};

/// Begins the upload of a file, whose id is ignored. If the trader already has a file with this name and content, its
/// upload continues, which also repairs a lost copy. Only for traders. Fails with RECORD_FULL at a limit.
Result<Upload> begin_upload(Session& session, Attachment file);
/// Adds a part like store_part(). Fails like load_own_attachment(), or with BAD_REQUEST for a part of the wrong size.
Result<Upload> continue_upload(Session& session, const std::string& id, std::int64_t part, std::string_view bytes);
/// Fails with NOT_FOUND unless the user is the trader that uploaded the file.
Result<Attachment> load_own_attachment(Session& session, const std::string& id);

/// Returns the bytes of a part, and logs the download. The caller must check the file's digest. Fails with NOT_FOUND if
/// no application that the user can see has the file, or if the part is missing, and with RECORD_FULL at the limit.
Result<std::string> download_part(Session& session, const std::string& id, std::int64_t part);

/// Removes abandoned uploads, and the bytes of all files that the records no longer list. Call it with the records'
/// write lock. A rollback does not bring the bytes back, so commit any removal of a listed file first. After a
/// recent gap in the records, the bytes stay unless the erasure of a company or foreign party is pending.
Result<void> remove_unused_attachments(Session& session);

}  // namespace kimberlite::office
