// Reads and writes the files of viewing keys (proto/confidential/viewing_key.h). A home folder keeps them as
// viewing-keys/<PARTICIPANT>/<PARTICIPANT>-<SERIAL>.key, so that a home with several participants can read as one of
// them. A node keeps its participant's files directly in its own viewing-keys/. Thread-safe.
#pragma once

#include <sys/types.h>

#include <cstdint>
#include <filesystem>
#include <string>
#include <string_view>

#include "proto/base/error.h"
#include "proto/confidential/keyring.h"
#include "proto/confidential/viewing_key.h"

namespace kimberlite::cli {

inline constexpr mode_t kSecretFolderMode = 0700;
/// The serial number of a participant's first viewing key.
inline constexpr std::uint32_t kFirstViewingKeySerial = 1;

/// Returns the folder of viewing keys in a home folder.
std::filesystem::path home_viewing_keys(const std::filesystem::path& home);
/// Returns the file name of a viewing key, such as "BW-1.key".
std::string viewing_key_file_name(std::string_view participant, std::uint32_t serial);
/// Returns the path of a participant's viewing key in a home folder.
std::filesystem::path home_viewing_key_file(const std::filesystem::path& home, std::string_view participant,
                                            std::uint32_t serial);

/// Adds the keys and exports that are directly in `folder`, and those in the subfolder of `participant`, which may be
/// empty. Fails as Keyring::add_folder() does, after it has added all usable files.
Result<void> add_home_viewing_keys(Keyring& keyring, const std::filesystem::path& folder, std::string_view participant);

/// Returns true if the file can be read and has the line of a viewing key, even a damaged one.
bool is_viewing_key_file(const std::filesystem::path& file);
/// Reads a viewing key. Fails with BAD_REQUEST if the file is missing, damaged or holds a signing key.
Result<ViewingKey> load_viewing_key(const std::filesystem::path& file);
/// Writes a key file with mode 0600 atomically, and syncs it and its folders. Missing folders get mode 0700. If root
/// calls it, the file gets the owner of its folder, so that a node can read it. Succeeds if the file already has this
/// key. Fails with BAD_REQUEST if the file has other content, or with STORE_IO.
Result<void> save_viewing_key(const std::filesystem::path& file, const ViewingKey& key);
/// Returns the key in `file`, or generates and saves one if the file is missing. Fails as the two functions above do.
Result<ViewingKey> find_or_create_viewing_key(const std::filesystem::path& file);

}  // namespace kimberlite::cli
