#include "storage/internal/private_folder.h"

#include <system_error>

#include "proto/base/files.h"

namespace kimberlite::storage {

Result<void> make_private_folder(const std::filesystem::path& folder) {
  TRY(make_folder(folder));
  // Ignore errors: the file system may not support permissions, or the node may not own the folder.
  std::error_code error;
  std::filesystem::permissions(folder, std::filesystem::perms::others_all, std::filesystem::perm_options::remove,
                               error);
  return {};
}

}  // namespace kimberlite::storage
