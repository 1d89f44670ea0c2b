// gzip compression (RFC 1952), for HTTP bodies. Thread-safe: pure.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

#include "proto/base/error.h"

namespace kimberlite {

/// Returns the compressed bytes.
std::string gzip(std::string_view bytes);
/// Decompresses the bytes. Fails with MALFORMED if they are invalid or truncated, or expand to more than `bytes_max`.
Result<std::string> gunzip(std::string_view bytes, std::size_t bytes_max);

}  // namespace kimberlite
