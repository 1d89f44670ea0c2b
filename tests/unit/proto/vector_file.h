// Reads the test vectors in tests/data/vectors. Fields are separated by '|', and '#' starts a comment line.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "proto/crypto/digest.h"

namespace kimberlite::test {

/// Returns the path of a vector file.
std::string vector_path(std::string_view name);
/// Returns the bytes of a vector file. Fails the test if it cannot be read.
std::string read_vector_file(std::string_view name);
/// Returns the lines of a vector file without comments, each split into fields.
std::vector<std::vector<std::string>> read_vector_lines(std::string_view name);
/// Splits `text` at `separator`. Empty text has no parts.
std::vector<std::string> split(std::string_view text, char separator);
/// Decodes hex. Fails the test if it is invalid.
std::string unhex(std::string_view hex);
/// Parses a digest of 64 hex characters. Fails the test if it is invalid.
Digest digest_of_hex(std::string_view hex);
/// Parses a comma-separated list of hex digests.
std::vector<Digest> digests_of_hex(std::string_view list);

}  // namespace kimberlite::test
