// Keeps the bytes of attachments in the notes file, whose backup blocks no writer. That file commits on its own and can
// be restored on its own, so any part may be missing. Every function fails with UNAVAILABLE if the node cannot use the
// file. Not thread-safe, like the session.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>

#include "node/office/session.h"

namespace kimberlite::office {

/// Files are sent and stored in parts of this size, which are numbered from 1. In base64, a part fits into one request,
/// and arrives within the HTTP server's timeout at 20 kbit/s.
inline constexpr std::int64_t kAttachmentPartBytes = 48 * 1024;
/// Uploads leave this much of the disk free for the ledger.
inline constexpr std::int64_t kDiskReserveBytes = 256 * 1024 * 1024;

/// A file that a trader uploads for an application.
struct Attachment {
  std::string id = {};  ///< random, in hex
  std::string name = {};
  std::int64_t size{};      ///< in bytes
  std::string sha256 = {};  ///< in hex

  [[nodiscard]] std::int64_t parts() const { return (size + kAttachmentPartBytes - 1) / kAttachmentPartBytes; }
};

/// Returns the number of parts that the notes file has.
Result<std::int64_t> count_stored_parts(Session& session, const Attachment& file);
/// Like count_stored_parts(), but first deletes the parts if there is a gap, or if the complete file has another
/// digest.
Result<std::int64_t> discard_damaged_parts(Session& session, const Attachment& file);
/// Stores the part if it is the next one, and returns the number of stored parts. Fails with RECORD_FULL if the disk is
/// nearly full. If the completed file has another digest, deletes it and fails with BAD_REQUEST.
Result<std::int64_t> store_part(Session& session, const Attachment& file, std::int64_t part, std::string_view bytes);
/// Returns the part in base64, or nullopt if it is missing.
Result<std::optional<std::string>> find_part(Session& session, const Attachment& file, std::int64_t part);
/// Deletes the parts of all files that the office's records do not list.
Result<void> remove_unlisted_parts(Session& session);

/// The number of the newest application that has each file, by the file's id.
using LostAttachments = std::map<std::string, std::int64_t>;
/// Reads every file of an application, and returns the missing and damaged ones. The node may be using both stores.
/// Fails as they do.
Result<LostAttachments> find_lost_attachments(Store& records, Store& notes);

}  // namespace kimberlite::office
