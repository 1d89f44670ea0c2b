#include "node/commands/setup/setup_lock.h"

#include <fcntl.h>
#include <unistd.h>

#include <system_error>

namespace kimberlite::setup {

SetupLock::~SetupLock() {
  for (const LockedFolder& folder : folders_) ::close(folder.descriptor);
}

Result<void> SetupLock::add(const std::filesystem::path& folder) {
  std::error_code ignored;
  for (const LockedFolder& locked : folders_)
    if (std::filesystem::equivalent(locked.path, folder, ignored)) return {};
  const int descriptor = ::open(folder.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC);
  if (descriptor < 0) return {};
  folders_.push_back({folder, descriptor});
  // If this is also the data folder, flock() would block the setup's own restore and backup. A folder allows only a
  // shared record lock, so take that, and then look for another holder.
  struct flock own{};
  own.l_type = F_RDLCK;
  struct flock other{};
  other.l_type = F_WRLCK;
  if (::fcntl(descriptor, F_OFD_SETLK, &own) != 0 || ::fcntl(descriptor, F_OFD_GETLK, &other) != 0 ||
      other.l_type == F_UNLCK)
    return {};
  return fail(Reason::BAD_REQUEST, std::filesystem::canonical(folder, ignored).string(),
              "another setup is using this folder", "Wait until it has ended, and run the command again.");
}

}  // namespace kimberlite::setup
