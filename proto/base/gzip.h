// gzip compression (RFC 1952), for HTTP bodies. The functions are pure and thread-safe.
#pragma once

#include <cstddef>
#include <memory>
#include <string>
#include <string_view>

#include "proto/base/error.h"

struct z_stream_s;

namespace kimberlite {

/// Compresses a body that arrives in pieces. Not thread-safe.
class GzipStream {
 public:
  GzipStream();
  ~GzipStream();

  /// Returns the output for the next piece. It is not empty, unless the piece is.
  std::string add(std::string_view piece);
  /// Returns the output for the last piece, and the end of the stream. No other call may follow.
  std::string finish(std::string_view piece = {});

 private:
  std::string deflate_piece(std::string_view piece, int flush);

  std::unique_ptr<z_stream_s> stream_;
};

/// Returns the compressed bytes.
std::string gzip(std::string_view bytes);
/// Decompresses the bytes. Fails with MALFORMED if they are invalid or truncated, or expand to more than `bytes_max`.
Result<std::string> gunzip(std::string_view bytes, std::size_t bytes_max);

}  // namespace kimberlite
