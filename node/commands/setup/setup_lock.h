// Keeps a second setup from planning with files that the first is about to change. Not thread-safe.
#pragma once

#include <filesystem>
#include <vector>

#include "proto/base/error.h"

namespace kimberlite::setup {

class SetupLock {
 public:
  SetupLock() = default;
  SetupLock(const SetupLock&) = delete;
  SetupLock& operator=(const SetupLock&) = delete;
  ~SetupLock();

  /// Locks the folder for the object's lifetime, without changing it. Fails with BAD_REQUEST if another setup has it. A
  /// folder that does not exist yet, or that its file system cannot lock, stays unlocked.
  Result<void> add(const std::filesystem::path& folder);

 private:
  struct LockedFolder {
    std::filesystem::path path;
    int descriptor;
  };
  std::vector<LockedFolder> folders_;
};

}  // namespace kimberlite::setup
