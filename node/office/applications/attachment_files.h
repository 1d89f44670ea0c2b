// The folder with the bytes of attachments. Like a document, a file gets its name only when it is complete and has the
// right digest, and then never changes, so backups can share it. Its name is the attachment's random id, because a
// digest would let a reader of the name recognize the file. The functions fail with STORE_IO. Reading is thread-safe,
// and the write lock of the office's records keeps writers apart.
//
//   ID           a complete file
//   ID.partial   the first parts of an upload
#pragma once

#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <optional>
#include <set>
#include <string>
#include <string_view>

#include "proto/base/error.h"

namespace kimberlite::office {

/// The folder's name in the node's data folder, and in a backup.
inline constexpr std::string_view kAttachmentsFolder = "attachments";
/// Files are sent in parts of this size, which are numbered from 1. In base64, a part fits into one request, and
/// arrives within the HTTP server's timeout at 20 kbit/s.
inline constexpr std::int64_t kAttachmentPartBytes = 48 * 1024;

/// A file that a trader uploads for an application.
struct Attachment {
  std::string id = {};  ///< random, in hex
  std::string name = {};
  std::int64_t size{};      ///< in bytes
  std::string sha256 = {};  ///< in hex

  [[nodiscard]] std::int64_t parts() const { return (size + kAttachmentPartBytes - 1) / kAttachmentPartBytes; }
  [[nodiscard]] bool has_content(std::string_view bytes) const;
};

/// Returns true if the text can be an attachment's id. Nothing else is safe as a file's name.
bool is_attachment_id(std::string_view text);

class AttachmentFiles {
 public:
  /// The folder is created when the first file is written.
  explicit AttachmentFiles(const std::filesystem::path& data_dir) : folder_(data_dir / kAttachmentsFolder) {}

  [[nodiscard]] const std::filesystem::path& folder() const { return folder_; }
  /// Returns true if the complete file exists, and has the right size. Does not read it.
  [[nodiscard]] bool has(const Attachment& file) const;
  /// Returns the bytes of the complete file, or nullopt if it is missing, unreadable or damaged.
  [[nodiscard]] std::optional<std::string> read_intact(const Attachment& file) const;
  /// Returns how many parts have been stored.
  [[nodiscard]] std::int64_t count_parts(const Attachment& file) const;
  /// Returns one part of the complete file without checking the digest, or nullopt if the file is missing.
  [[nodiscard]] Result<std::optional<std::string>> read_part(const Attachment& file, std::int64_t part) const;

  /// Durably adds whole parts, or the rest of the file, after the stored parts. Fails like check_disk_reserve(). If the
  /// completed file has another digest, deletes it and fails with WRONG_DIGEST. REQUIRES: !has(file).
  [[nodiscard]] Result<void> append(const Attachment& file, std::string_view bytes) const;
  /// Stores or replaces the complete file without checking it. Fails like check_disk_reserve().
  [[nodiscard]] Result<void> replace(const std::string& id, std::string_view bytes) const;
  /// Deletes the complete file if it has the right size, but another digest.
  [[nodiscard]] Result<void> remove_if_damaged(const Attachment& file) const;
  /// Durably deletes every file that belongs to none of these ids.
  [[nodiscard]] Result<void> remove_all_except(const std::set<std::string>& ids) const;

 private:
  [[nodiscard]] std::filesystem::path partial_path(const Attachment& file) const;
  [[nodiscard]] Result<void> prepare_for(std::size_t bytes) const;
  [[nodiscard]] Result<void> finish(const Attachment& file) const;

  std::filesystem::path folder_;
};

}  // namespace kimberlite::office
