#include "node/runtime/backup/node_files.h"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <cstdio>
#include <fstream>
#include <vector>

#include "proto/base/files.h"

namespace kimberlite::runtime::backup {
namespace {

constexpr mode_t kPrivateFolderMode = 0700;
constexpr mode_t kParentFolderMode = 0755;
constexpr std::size_t kCopyBufferBytes = 64UL * 1024;

Result<void> sync_path(const std::filesystem::path& path) {
  const int file = ::open(path.c_str(), O_RDONLY | O_CLOEXEC);
  const int error = file >= 0 && ::fsync(file) == 0 ? 0 : errno;
  if (file >= 0) ::close(file);
  return error == 0 ? Result<void>() : io_failure(path, "cannot sync", error);
}

/// Creates a folder and its missing parents. Sets the modes explicitly, because the umask may hide a parent from the
/// node.
Result<void> create_folder(const std::filesystem::path& folder, mode_t mode) {
  std::error_code ignored;
  if (folder.empty() || std::filesystem::is_directory(folder, ignored)) return {};
  if (!folder.has_filename()) return create_folder(folder.parent_path(), mode);
  TRY(create_folder(folder.parent_path(), kParentFolderMode));
  if (::mkdir(folder.c_str(), mode) != 0 || ::chmod(folder.c_str(), mode) != 0)
    return io_failure(folder, "cannot create the folder", errno);
  return {};
}

/// Prepares the temporary path under which `file` is written.
Result<std::filesystem::path> unfinished_path_of(const std::filesystem::path& file) {
  TRY(create_folder(file.parent_path(), kParentFolderMode));
  std::filesystem::path unfinished = file.string() + ".unfinished";
  std::error_code ignored;
  std::filesystem::remove(unfinished, ignored);
  return unfinished;
}

Result<void> copy_to_descriptor(const std::filesystem::path& from, int file, const std::filesystem::path& to) {
  std::ifstream source(from, std::ios::binary);
  std::vector<char> buffer(kCopyBufferBytes);
  while (source) {
    source.read(buffer.data(), static_cast<std::streamsize>(buffer.size()));
    TRY(write_to_descriptor(file, to, {buffer.data(), static_cast<std::size_t>(source.gcount())}));
  }
  return source.eof() ? Result<void>() : io_failure(from, "cannot read", errno);
}

}  // namespace

Result<void> NodeFiles::make_private_folder(const std::filesystem::path& folder) const {
  std::error_code ignored;
  if (std::filesystem::is_directory(folder, ignored)) return {};
  TRY(create_folder(folder, kPrivateFolderMode));
  return hand_over(folder);
}

Result<void> NodeFiles::copy(const std::filesystem::path& from, const std::filesystem::path& to, mode_t mode) const {
  TRY_ASSIGN(const auto unfinished, unfinished_path_of(to));
  const int file = ::open(unfinished.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, mode);
  if (file < 0) return io_failure(to, "cannot create", errno);
  auto copied = ::fchmod(file, mode) == 0 ? copy_to_descriptor(from, file, to) : io_failure(to, "cannot create", errno);
  ::close(file);
  if (copied) copied = publish(unfinished, to);
  if (!copied) ::unlink(unfinished.c_str());
  return copied;
}

Result<void> NodeFiles::write(const std::filesystem::path& to, std::string_view bytes) const {
  TRY_ASSIGN(const auto unfinished, unfinished_path_of(to));
  TRY(write_new_file(unfinished, bytes, kSecretMode));
  return publish(unfinished, to);
}

Result<void> NodeFiles::publish(const std::filesystem::path& finished, const std::filesystem::path& to) const {
  std::error_code status;
  if (std::filesystem::is_directory(finished, status)) {
    for (std::filesystem::recursive_directory_iterator at(finished, status), end; at != end; at.increment(status))
      TRY(hand_over(at->path()));
    if (status) return io_failure(finished, "cannot list the folder", status.value());
  }
  TRY(hand_over(finished));
  if (::rename(finished.c_str(), to.c_str()) != 0) return io_failure(to, "cannot create", errno);
  return sync_path(std::filesystem::absolute(to, status).parent_path());
}

Result<void> NodeFiles::hand_over(const std::filesystem::path& path) const {
  if (owner_ && ::lchown(path.c_str(), owner_->user, owner_->group) != 0)
    return io_failure(path, "cannot give the file to the node's account", errno);
  return sync_path(path);
}

}  // namespace kimberlite::runtime::backup
