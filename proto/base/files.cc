#include "proto/base/files.h"

#include <fcntl.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstdio>
#include <cstring>
#include <fstream>
#include <sstream>
#include <system_error>
#include <utility>

#include "proto/base/text_file.h"

namespace kimberlite {
namespace {

constexpr std::string_view kHiddenNamePrefix = ".kimberlite-unfinished-";
/// Maximum number of unfinished files in one folder.
constexpr int kUnfinishedFilesMax = 1000;

std::unexpected<Error> refuse_to_overwrite(const std::filesystem::path& path) {
  return fail(Reason::BAD_REQUEST, path.string(), "the file already exists and will not be overwritten",
              "Move it or choose another file name.");
}

std::filesystem::path containing_folder(const std::filesystem::path& path) {
  const std::filesystem::path folder = (path.has_filename() ? path : path.parent_path()).parent_path();
  return folder.empty() ? "." : folder;
}

bool name_is_taken(const std::filesystem::path& path) {
  struct stat status{};
  return ::lstat(path.c_str(), &status) == 0;
}

bool names_open_file(const std::filesystem::path& path, int descriptor) {
  struct stat named{};
  struct stat opened{};
  return ::lstat(path.c_str(), &named) == 0 && ::fstat(descriptor, &opened) == 0 && named.st_dev == opened.st_dev &&
         named.st_ino == opened.st_ino;
}

/// A writer locks its unfinished file until it closes it, so a file without a lock was left by a crash.
void remove_if_abandoned(const std::filesystem::path& hidden) {
  const int descriptor = ::open(hidden.c_str(), O_WRONLY | O_NOFOLLOW | O_NONBLOCK | O_CLOEXEC);
  if (descriptor < 0) return;
  if (::flock(descriptor, LOCK_EX | LOCK_NB) == 0 && names_open_file(hidden, descriptor)) ::unlink(hidden.c_str());
  ::close(descriptor);
}

/// Locks a file that the caller has just created. Returns false if another writer took it for abandoned first. On a
/// file system without locks, no writer does that.
bool lock_created_file(const std::filesystem::path& hidden, int descriptor) {
  if (::flock(descriptor, LOCK_EX | LOCK_NB) != 0) return errno != EWOULDBLOCK;
  return names_open_file(hidden, descriptor);
}

/// Returns 0, or the errno of the failure.
int rename_without_replacing(const std::filesystem::path& from, const std::filesystem::path& to) {
  if (::renameat2(AT_FDCWD, from.c_str(), AT_FDCWD, to.c_str(), RENAME_NOREPLACE) == 0) return 0;
  if (errno != EINVAL && errno != ENOSYS) return errno;
  // NFS lacks that flag, but a hard link never replaces a file either. Without hard links, a check must suffice.
  if (::link(from.c_str(), to.c_str()) == 0) return ::unlink(from.c_str()) == 0 ? 0 : errno;
  if (name_is_taken(to)) return EEXIST;
  return ::rename(from.c_str(), to.c_str()) == 0 ? 0 : errno;
}

Result<void> rename_without_sync(const std::filesystem::path& from, const std::filesystem::path& to,
                                 IfExists if_exists) {
  int error = 0;
  if (if_exists == IfExists::kFail)
    error = rename_without_replacing(from, to);
  else if (::rename(from.c_str(), to.c_str()) != 0)
    error = errno;
  if (error == 0) return {};
  if (error == EEXIST && if_exists == IfExists::kFail) return refuse_to_overwrite(to);
  return io_failure(to, "cannot rename " + from.filename().string() + " to this name", error);
}

Result<void> write_and_publish(const std::filesystem::path& path, std::string_view bytes, mode_t mode,
                               IfExists if_exists) {
  TRY_ASSIGN(UnfinishedFile file, UnfinishedFile::create(path, mode));
  TRY(file.append(bytes));
  return file.publish(if_exists);
}

}  // namespace

std::unexpected<Error> io_failure(const std::filesystem::path& path, std::string_view what, int error) {
  Error failure(Reason::STORE_IO, path.string(), std::string(what) + ": " + std::strerror(error));
  failure.system_code = error;
  return std::unexpected(std::move(failure));
}

bool is_out_of_space(const Error& error) {
  return error.system_code == ENOSPC || error.system_code == EDQUOT || error.system_code == EFBIG;
}

Result<void> write_to_descriptor(int descriptor, const std::filesystem::path& path, std::string_view bytes) {
  while (!bytes.empty()) {
    const ssize_t written = ::write(descriptor, bytes.data(), bytes.size());
    if (written < 0 && errno == EINTR) continue;
    if (written < 0) return io_failure(path, "cannot write", errno);
    bytes.remove_prefix(static_cast<std::size_t>(written));
  }
  return {};
}

Result<void> check_file(const std::filesystem::path& path, std::size_t bytes_max) {
  std::error_code status;
  if (!std::filesystem::exists(path, status))
    return fail(Reason::NOT_FOUND, path.string(), "the file does not exist", "Check the path.");
  if (!std::filesystem::is_regular_file(path, status))
    return fail(Reason::BAD_REQUEST, path.string(), "this is not a regular file",
                "Give the path of a file, not of a folder, pipe or device.");
  if (std::filesystem::file_size(path, status) > bytes_max)
    return fail(Reason::BAD_REQUEST, path.string(),
                "the file is larger than the limit of " + std::to_string(bytes_max) + " bytes",
                "Check that it is the right file.");
  return {};
}

Result<std::string> read_file(const std::filesystem::path& path, std::size_t bytes_max) {
  TRY(check_file(path, bytes_max));
  std::ifstream file(path, std::ios::binary);
  if (!file) return io_failure(path, "the file cannot be read", errno);
  std::ostringstream bytes;
  bytes << file.rdbuf();
  if (!file.good() && !file.eof()) return fail(Reason::STORE_IO, path.string(), "the file cannot be read");
  return std::move(bytes).str();
}

Result<std::string> read_text_file(const std::filesystem::path& path, std::size_t bytes_max) {
  TRY_ASSIGN(const auto bytes, read_file(path, bytes_max));
  return normalize_text_file(bytes);
}

Result<void> write_new_file(const std::filesystem::path& path, std::string_view bytes, mode_t mode) {
  if (name_is_taken(path)) return refuse_to_overwrite(path);
  return write_and_publish(path, bytes, mode, IfExists::kFail);
}

Result<void> replace_file(const std::filesystem::path& path, std::string_view bytes, mode_t mode) {
  return write_and_publish(path, bytes, mode, IfExists::kReplace);
}

Result<void> make_folder(const std::filesystem::path& path, mode_t mode) {
  if (path.empty()) return io_failure(path, "cannot create the folder", EINVAL);
  std::error_code ignored;
  std::filesystem::path folder;
  for (const std::filesystem::path& part : path) {
    folder /= part;
    if (std::filesystem::is_directory(folder, ignored)) continue;
    const int error = ::mkdir(folder.c_str(), mode) == 0 ? 0 : errno;
    if (error != 0 && !std::filesystem::is_directory(folder, ignored))
      return io_failure(path, "cannot create the folder", error == EEXIST ? ENOTDIR : error);
    TRY(sync_parent_folder(folder));
  }
  return {};
}

Result<void> move_file(const std::filesystem::path& from, const std::filesystem::path& to, IfExists if_exists) {
  TRY(rename_without_sync(from, to, if_exists));
  TRY(sync_parent_folder(to));
  return containing_folder(from) == containing_folder(to) ? Result<void>() : sync_parent_folder(from);
}

Result<void> sync_to_disk(const std::filesystem::path& path) {
  const int descriptor = ::open(path.c_str(), O_RDONLY | O_CLOEXEC);
  const int error = descriptor >= 0 && ::fsync(descriptor) == 0 ? 0 : errno;
  if (descriptor >= 0) ::close(descriptor);
  if (error == 0) return {};
  std::error_code ignored;
  if ((error != EACCES && error != EINVAL) || !std::filesystem::is_directory(path, ignored))
    return io_failure(path, "cannot sync", error);
  // A folder may be writable but not readable, and some network file systems cannot sync a single folder.
  ::sync();
  return {};
}

Result<void> sync_parent_folder(const std::filesystem::path& path) {
  return sync_to_disk(containing_folder(path));
}

Result<UnfinishedFile> UnfinishedFile::create(const std::filesystem::path& path, mode_t mode) {
  for (int number = 0; number < kUnfinishedFilesMax; ++number) {
    std::filesystem::path hidden = containing_folder(path) / (std::string(kHiddenNamePrefix) + std::to_string(number));
    remove_if_abandoned(hidden);
    const int descriptor = ::open(hidden.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, mode);
    if (descriptor < 0 && errno == EEXIST) continue;
    if (descriptor < 0) return io_failure(path, "cannot create", errno);
    if (lock_created_file(hidden, descriptor)) return UnfinishedFile(path, std::move(hidden), descriptor);
    ::close(descriptor);
  }
  return fail(Reason::STORE_IO, path.string(), "the folder has too many unfinished files",
              "Delete the files named " + std::string(kHiddenNamePrefix) + "* in it.");
}

bool UnfinishedFile::has_hidden_name(const std::filesystem::path& path) {
  return path.filename().string().starts_with(kHiddenNamePrefix);
}

UnfinishedFile::UnfinishedFile(std::filesystem::path path, std::filesystem::path hidden, int descriptor)
    : path_(std::move(path)), hidden_(std::move(hidden)), descriptor_(descriptor) {}

UnfinishedFile::UnfinishedFile(UnfinishedFile&& other) noexcept
    : path_(std::move(other.path_)),
      hidden_(std::exchange(other.hidden_, {})),
      descriptor_(std::exchange(other.descriptor_, -1)) {}

UnfinishedFile::~UnfinishedFile() {
  if (!hidden_.empty()) ::unlink(hidden_.c_str());
  if (descriptor_ >= 0) ::close(descriptor_);
}

Result<void> UnfinishedFile::append(std::string_view bytes) {
  return write_to_descriptor(descriptor_, path_, bytes);
}

Result<void> UnfinishedFile::publish(IfExists if_exists) {
  if (::fsync(descriptor_) != 0) return io_failure(path_, "cannot sync", errno);
  TRY(rename_without_sync(hidden_, path_, if_exists));
  hidden_.clear();  // Another writer may take this name now.
  ::flock(descriptor_, LOCK_UN);
  return sync_parent_folder(path_);
}

}  // namespace kimberlite
