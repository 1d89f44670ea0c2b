#include "storage/internal/private_folder.h"

#include <system_error>

namespace kimberlite::storage {

Result<void> make_private_folder(const std::filesystem::path& folder) {
  std::error_code error;
  std::filesystem::create_directories(folder, error);
  if (error) return fail(Reason::STORE_IO, folder.string(), "the folder cannot be created: " + error.message());
  // Ignore errors: the file system may not support permissions, or the node may not own the folder.
  std::filesystem::permissions(folder, std::filesystem::perms::others_all, std::filesystem::perm_options::remove,
                               error);
  return {};
}

}  // namespace kimberlite::storage
