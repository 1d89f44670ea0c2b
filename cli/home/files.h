// Reads standard input, and replaces the client's output files without overwriting a key. Thread-safe.
#pragma once

#include <cstddef>
#include <filesystem>
#include <string>
#include <string_view>

#include "proto/base/error.h"
#include "proto/base/files.h"

namespace kimberlite::cli {

/// Reads all of standard input. Fails with BAD_REQUEST if it exceeds `bytes_max`, or with STORE_IO.
Result<std::string> read_standard_input(std::size_t bytes_max = kFileBytesMax);
/// Fails with BAD_REQUEST if the path exists and is not a regular file, or holds a key.
Result<void> check_replaceable(const std::filesystem::path& path);
/// Atomically creates or replaces a file, by writing a temporary file and renaming it. For a symlink, replaces the
/// target. Fails with BAD_REQUEST if the path is not a regular file, is a dangling symlink or holds a key, and
/// otherwise with STORE_IO.
Result<void> replace_file(const std::filesystem::path& path, std::string_view bytes);

}  // namespace kimberlite::cli
