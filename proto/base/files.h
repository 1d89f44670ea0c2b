// Reads, writes and renames local files. Every change is durable: when a function succeeds, its result survives a
// power cut, and an earlier cut leaves either the old file or the whole new one. No other code renames a file or syncs
// a folder. Every error names the file. The functions are thread-safe.
#pragma once

#include <sys/types.h>

#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <string>
#include <string_view>

#include "proto/base/error.h"

namespace kimberlite {

inline constexpr std::size_t kFileBytesMax = 256UL * 1024 * 1024;
inline constexpr mode_t kPublicMode = 0644;
inline constexpr mode_t kSecretMode = 0600;
inline constexpr mode_t kDefaultFolderMode = 0777;

/// What to do if the target of a rename exists. kFail fails with BAD_REQUEST and changes nothing.
enum class IfExists : std::uint8_t { kReplace, kFail };

/// Returns a STORE_IO error for a failed system call. `error` is its errno.
std::unexpected<Error> io_failure(const std::filesystem::path& path, std::string_view what, int error);
/// Returns whether an error from io_failure() reports a full disk, an exceeded quota or the limit on a file's size.
bool is_out_of_space(const Error& error);
/// Writes all bytes to an open file. Fails with STORE_IO.
Result<void> write_to_descriptor(int descriptor, const std::filesystem::path& path, std::string_view bytes);

/// Fails with NOT_FOUND if the file does not exist, and with BAD_REQUEST if it is not a regular file or exceeds
/// `bytes_max`.
Result<void> check_file(const std::filesystem::path& path, std::size_t bytes_max);
/// Returns the file's content. Fails as check_file does, or with STORE_IO.
Result<std::string> read_file(const std::filesystem::path& path, std::size_t bytes_max = kFileBytesMax);
/// Returns the content of a text file as normalize_text_file() does. Fails as read_file does.
Result<std::string> read_text_file(const std::filesystem::path& path, std::size_t bytes_max = kFileBytesMax);

/// Creates a file. The umask applies to `mode`. Fails with BAD_REQUEST if the file exists, or with STORE_IO.
Result<void> write_new_file(const std::filesystem::path& path, std::string_view bytes, mode_t mode = kPublicMode);
/// Creates or replaces a file. If `path` is a symbolic link, it replaces the link. The umask applies to `mode`. Among
/// concurrent callers, the last one wins. Fails with STORE_IO.
Result<void> replace_file(const std::filesystem::path& path, std::string_view bytes, mode_t mode = kPublicMode);
/// Creates the folder and its missing parents, all with `mode`, to which the umask applies. Fails with STORE_IO.
Result<void> make_folder(const std::filesystem::path& path, mode_t mode = kDefaultFolderMode);
/// Renames a file or folder within its file system, and syncs the folders on both sides, but not the content. Fails as
/// `if_exists` specifies, or with STORE_IO. If only the sync fails, the file has its new name.
Result<void> move_file(const std::filesystem::path& from, const std::filesystem::path& to, IfExists if_exists);
/// Syncs a file's content, or a folder's list of names. Fails with STORE_IO.
/// REQUIRES: this process has no SQLite connection to the file, because closing a descriptor drops SQLite's locks.
Result<void> sync_to_disk(const std::filesystem::path& path);
/// Syncs the folder that contains `path`, which makes the creation or removal of `path` durable. Fails with STORE_IO.
Result<void> sync_parent_folder(const std::filesystem::path& path);

/// A file that is written in pieces under a hidden name, and gets its own name only when it is complete. Destroying it
/// before then removes it. If a crash leaves it behind, the next such file in the same folder removes it. Not
/// thread-safe.
class UnfinishedFile {
 public:
  /// Starts a file that will be named `path`. The umask applies to `mode`. Fails with STORE_IO.
  static Result<UnfinishedFile> create(const std::filesystem::path& path, mode_t mode);
  /// Returns whether `path` is the hidden name of such a file. Code that lists a folder skips these.
  static bool has_hidden_name(const std::filesystem::path& path);

  UnfinishedFile(UnfinishedFile&& other) noexcept;
  UnfinishedFile& operator=(UnfinishedFile&&) = delete;
  ~UnfinishedFile();

  /// Returns the open descriptor, with which the caller can set the owner or an exact mode.
  [[nodiscard]] int descriptor() const { return descriptor_; }
  /// Fails with STORE_IO.
  Result<void> append(std::string_view bytes);
  /// Syncs the file and gives it its name. Call it once. Fails as move_file() does.
  Result<void> publish(IfExists if_exists);

 private:
  UnfinishedFile(std::filesystem::path path, std::filesystem::path hidden, int descriptor);

  std::filesystem::path path_;
  std::filesystem::path hidden_;
  int descriptor_;
};

}  // namespace kimberlite
