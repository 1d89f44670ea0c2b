// Reading and writing whole local files, with errors that name the file. Thread-safe.
#pragma once

#include <sys/types.h>

#include <cstddef>
#include <filesystem>
#include <string>
#include <string_view>

#include "proto/base/error.h"

namespace kimberlite::cli {

inline constexpr std::size_t kFileBytesMax = 256UL * 1024 * 1024;
inline constexpr mode_t kPublicMode = 0644;
inline constexpr mode_t kSecretMode = 0600;

/// NOT_FOUND if there is no such file, BAD_REQUEST if it is no regular file or larger than `bytes_max`.
Result<void> check_file(const std::filesystem::path& path, std::size_t bytes_max);
/// The file's bytes. Errors: as check_file, and STORE_IO if it cannot be read.
Result<std::string> read_file(const std::filesystem::path& path, std::size_t bytes_max = kFileBytesMax);
/// All of standard input. BAD_REQUEST if it is larger than `bytes_max`, STORE_IO if it cannot be read.
Result<std::string> read_standard_input(std::size_t bytes_max = kFileBytesMax);
/// Writes a file that must not exist yet. BAD_REQUEST if it does, STORE_IO otherwise.
Result<void> write_new_file(const std::filesystem::path& path, std::string_view bytes, mode_t mode = kPublicMode);
/// Writes a new file beside the old one, then renames it over the old one. Readers therefore see either the old or the
/// new file. If the path is a link, replaces the link's target. BAD_REQUEST if the path is no regular file, such as a
/// device, or a link that leads nowhere, or if the file holds a key. STORE_IO otherwise.
Result<void> replace_file(const std::filesystem::path& path, std::string_view bytes);
/// Creates the folder and its parents. STORE_IO.
Result<void> make_folder(const std::filesystem::path& path);

}  // namespace kimberlite::cli
