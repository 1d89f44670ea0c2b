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
/// Like replace_file(), but never overwrites a key, and replaces the target of a symlink. Also fails with BAD_REQUEST
/// if the path is not a regular file, is a dangling symlink or holds a key.
Result<void> replace_output_file(const std::filesystem::path& path, std::string_view bytes);

}  // namespace kimberlite::cli
