// Reads and writes whole local files. Every error names the file. Thread-safe.
#pragma once

#include <sys/types.h>

#include <cstddef>
#include <filesystem>
#include <string>
#include <string_view>

#include "proto/base/error.h"

namespace kimberlite {

inline constexpr std::size_t kFileBytesMax = 256UL * 1024 * 1024;
inline constexpr mode_t kPublicMode = 0644;
inline constexpr mode_t kSecretMode = 0600;

/// Returns a STORE_IO error for a failed system call. `error` is its errno.
std::unexpected<Error> io_failure(const std::filesystem::path& path, std::string_view what, int error);
/// Writes all bytes to an open file. Fails with STORE_IO.
Result<void> write_to_descriptor(int descriptor, const std::filesystem::path& path, std::string_view bytes);

/// Fails with NOT_FOUND if the file does not exist, and with BAD_REQUEST if it is not a regular file or exceeds
/// `bytes_max`.
Result<void> check_file(const std::filesystem::path& path, std::size_t bytes_max);
/// Returns the file's content. Fails as check_file does, or with STORE_IO.
Result<std::string> read_file(const std::filesystem::path& path, std::size_t bytes_max = kFileBytesMax);
/// Returns the content of a text file as normalize_text_file() does. Fails as read_file does.
Result<std::string> read_text_file(const std::filesystem::path& path, std::size_t bytes_max = kFileBytesMax);
/// Creates, writes and syncs a new file. Fails with BAD_REQUEST if the file exists, or with STORE_IO.
Result<void> write_new_file(const std::filesystem::path& path, std::string_view bytes, mode_t mode = kPublicMode);
/// Creates the folder and its parents. Fails with STORE_IO.
Result<void> make_folder(const std::filesystem::path& path);

}  // namespace kimberlite
