#include "node/runtime/backup/node_files.h"

#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <cerrno>
#include <system_error>

#include "proto/base/assert.h"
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

bool lies_below(const std::filesystem::path& path, const std::filesystem::path& folder) {
  const auto relative = path.lexically_normal().lexically_relative(folder.lexically_normal());
  return !relative.empty() && *relative.begin() != ".." && *relative.begin() != ".";
}

/// Unlike seteuid(), the system call leaves the other threads as they are.
bool set_thread_user(uid_t user) {
  return ::syscall(SYS_setresuid, -1, user, -1) == 0;
}

}  // namespace

Result<void> NodeFiles::make_private_folder(const std::filesystem::path& folder) const {
  return at(folder, [&]() -> Result<void> {
    std::error_code ignored;
    if (std::filesystem::is_directory(folder, ignored)) return {};
    TRY(create_folder(folder, kPrivateFolderMode));
    if (owner_ && ::geteuid() == 0 && ::lchown(folder.c_str(), owner_->user, owner_->group) != 0)
      return io_failure(folder, kOwnerFailure, errno);
    return sync_to_disk(folder);
  });
}

Result<void> NodeFiles::write(const std::filesystem::path& to, mode_t mode, const Source& source) const {
  return at(to, [&]() -> Result<void> {
    TRY(create_folder(to.parent_path(), kParentFolderMode));
    TRY_ASSIGN(auto file, UnfinishedFile::create(to, mode));
    TRY(outside([&]() -> Result<void> {
      if (::fchmod(file.descriptor(), mode) != 0) return io_failure(to, "cannot create", errno);
      if (owner_ && ::fchown(file.descriptor(), owner_->user, owner_->group) != 0)
        return io_failure(to, kOwnerFailure, errno);
      return source([&file](std::string_view piece) { return file.append(piece); });
    }));
    return file.publish(IfExists::kReplace);
  });
}

Result<void> NodeFiles::write(const std::filesystem::path& to, std::string_view bytes) const {
  return write(to, kSecretMode, [bytes](const Sink& sink) { return sink(bytes); });
}

Result<void> NodeFiles::publish(const std::filesystem::path& finished, const std::filesystem::path& to) const {
  return at(to, [&]() -> Result<void> {
    std::error_code status;
    if (std::filesystem::is_directory(finished, status)) {
      for (std::filesystem::recursive_directory_iterator entry(finished, status), end; entry != end;
           entry.increment(status))
        // A file that is shared with an earlier backup was flushed with that one.
        if (std::error_code ignored; entry->is_directory(ignored) || entry->hard_link_count(ignored) == 1)
          TRY(sync_to_disk(entry->path()));
      if (status) return io_failure(finished, "cannot list the folder", status.value());
    }
    TRY(sync_to_disk(finished));
    return move_file(finished, to, IfExists::kReplace);
  });
}

Result<void> NodeFiles::at(const std::filesystem::path& path, const Work& work) const {
  if (owner_)
    for (const std::filesystem::path& folder : owner_->folders)
      if (lies_below(path, folder)) return owner_->run(folder, work);
  return work();
}

Result<void> NodeFiles::outside(const Work& work) const {
  if (!owner_) return work();
  const uid_t user = ::geteuid();
  const bool is_root = set_thread_user(0);
  KIMBERLITE_ASSERT(is_root, "only root acts for an owner");
  auto done = work();
  const bool is_back = set_thread_user(user);
  KIMBERLITE_ASSERT(is_back, "root can become any user");
  return done;
}

}  // namespace kimberlite::runtime::backup
