#include "node/runtime/backup/node_files.h"

#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <system_error>

#include "proto/base/files.h"

namespace kimberlite::runtime::backup {
namespace {

constexpr mode_t kPrivateFolderMode = 0700;
constexpr mode_t kParentFolderMode = 0755;
constexpr std::string_view kOwnerFailure = "cannot give the file to the node's account";

/// Creates a folder and its missing parents. Sets the modes explicitly, because the umask may hide a parent from the
/// node.
Result<void> create_folder(const std::filesystem::path& folder, mode_t mode) {
  std::error_code ignored;
  if (folder.empty() || std::filesystem::is_directory(folder, ignored)) return {};
  if (!folder.has_filename()) return create_folder(folder.parent_path(), mode);
  TRY(create_folder(folder.parent_path(), kParentFolderMode));
  TRY(make_folder(folder, mode));
  if (::chmod(folder.c_str(), mode) != 0) return io_failure(folder, "cannot create the folder", errno);
  return {};
}

}  // namespace

Result<void> NodeFiles::make_private_folder(const std::filesystem::path& folder) const {
  std::error_code ignored;
  if (std::filesystem::is_directory(folder, ignored)) return {};
  TRY(create_folder(folder, kPrivateFolderMode));
  return hand_over(folder);
}

Result<void> NodeFiles::write(const std::filesystem::path& to, mode_t mode, const Source& source) const {
  TRY(create_folder(to.parent_path(), kParentFolderMode));
  TRY_ASSIGN(auto file, UnfinishedFile::create(to, mode));
  if (::fchmod(file.descriptor(), mode) != 0) return io_failure(to, "cannot create", errno);
  if (owner_ && ::fchown(file.descriptor(), owner_->user, owner_->group) != 0)
    return io_failure(to, kOwnerFailure, errno);
  TRY(source([&file](std::string_view piece) { return file.append(piece); }));
  return file.publish(IfExists::kReplace);
}

Result<void> NodeFiles::write(const std::filesystem::path& to, std::string_view bytes) const {
  return write(to, kSecretMode, [bytes](const Sink& sink) { return sink(bytes); });
}

Result<void> NodeFiles::publish(const std::filesystem::path& finished, const std::filesystem::path& to) const {
  std::error_code status;
  if (std::filesystem::is_directory(finished, status)) {
    for (std::filesystem::recursive_directory_iterator at(finished, status), end; at != end; at.increment(status))
      TRY(hand_over(at->path()));
    if (status) return io_failure(finished, "cannot list the folder", status.value());
  }
  TRY(hand_over(finished));
  return move_file(finished, to, IfExists::kReplace);
}

Result<void> NodeFiles::hand_over(const std::filesystem::path& path) const {
  if (owner_ && ::lchown(path.c_str(), owner_->user, owner_->group) != 0) return io_failure(path, kOwnerFailure, errno);
  return sync_to_disk(path);
}

}  // namespace kimberlite::runtime::backup
