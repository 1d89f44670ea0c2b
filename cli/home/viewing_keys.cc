#include "cli/home/viewing_keys.h"

#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <system_error>

#include "cli/home/files.h"
#include "cli/home/stored_key.h"

namespace kimberlite::cli {

std::filesystem::path home_viewing_keys(const std::filesystem::path& home) {
  return home / kViewingKeysFolder;
}

std::string viewing_key_file_name(std::string_view participant, std::uint32_t serial) {
  return std::string(participant).append("-").append(std::to_string(serial)).append(kViewingKeyExtension);
}

std::filesystem::path home_viewing_key_file(const std::filesystem::path& home, std::string_view participant,
                                            std::uint32_t serial) {
  return home_viewing_keys(home) / participant / viewing_key_file_name(participant, serial);
}

Result<void> add_home_viewing_keys(Keyring& keyring, const std::filesystem::path& folder,
                                   std::string_view participant) {
  const Result<void> shared = keyring.add_folder(folder);
  const Result<void> own = participant.empty() ? Result<void>() : keyring.add_folder(folder / participant);
  return shared ? own : shared;
}

bool is_viewing_key_file(const std::filesystem::path& file) {
  if (!check_file(file, kKeyFileBytesMax)) return false;
  const auto content = read_key_text(file, kKeyFileBytesMax);
  return content && normalize_key_file(content->text.view()).view().contains(kViewingKeyLinePrefix);
}

Result<ViewingKey> load_viewing_key(const std::filesystem::path& file) {
  const auto content = check_file(file, kKeyFileBytesMax) ? read_key_text(file, kKeyFileBytesMax) : std::nullopt;
  if (!content)
    return fail(Reason::BAD_REQUEST, file.string(), "the viewing key file does not exist or cannot be read",
                "Check the path and its permissions.");
  if (auto key = ViewingKey::parse(content->text.view())) return *key;
  if (parse_key_file(content->text.view(), file.string()))
    return fail(Reason::BAD_REQUEST, file.string(), "this file contains a signing key, but a viewing key is needed",
                "Give a file from viewing-keys/, or create one with `kimberlite keys new FILE --viewing`.");
  return fail(Reason::BAD_REQUEST, file.string(), "the file is damaged, or is not a viewing key",
              "Restore it from a backup.");
}

Result<void> save_viewing_key(const std::filesystem::path& file, const ViewingKey& key) {
  std::error_code status;
  const std::filesystem::path folder = std::filesystem::absolute(file, status).parent_path();
  if (std::filesystem::exists(file, status)) {
    if (const auto there = load_viewing_key(file); there && there->public_key() == key.public_key())
      return sync_to_disk(folder);
    return fail(Reason::BAD_REQUEST, file.string(),
                "the file already exists with other content, and will not be overwritten",
                "Rename it, because it may open earlier values, and run the command again.");
  }
  TRY(make_folder(folder, kSecretFolderMode));
  TRY_ASSIGN(UnfinishedFile saved, UnfinishedFile::create(file, kSecretMode));
  TRY(saved.append(key.file_text().view()));
  struct stat owner{};
  if (::geteuid() == 0 &&
      (::stat(folder.c_str(), &owner) != 0 || ::fchown(saved.descriptor(), owner.st_uid, owner.st_gid) != 0))
    return io_failure(file, "cannot give the file to the owner of its folder", errno);
  return saved.publish(IfExists::kFail);
}

Result<ViewingKey> find_or_create_viewing_key(const std::filesystem::path& file) {
  std::error_code status;
  TRY_ASSIGN(ViewingKey key, std::filesystem::exists(file, status) ? load_viewing_key(file)
                                                                   : Result<ViewingKey>(ViewingKey::generate()));
  TRY(save_viewing_key(file, key));
  return key;
}

}  // namespace kimberlite::cli
