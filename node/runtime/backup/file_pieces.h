// Reads files piece by piece, because a database may not fit in memory. Thread-safe.
#pragma once

#include <filesystem>
#include <functional>
#include <set>
#include <string>
#include <string_view>

#include "proto/base/error.h"
#include "proto/crypto/digest.h"

namespace kimberlite::runtime::backup {

/// Receives the next piece of a file. An error stops the reading.
using Sink = std::function<Result<void>(std::string_view piece)>;
/// Passes all pieces of a file to the sink, in order.
using Source = std::function<Result<void>(const Sink&)>;

/// Reads an open file or pipe to its end. `name` is for errors. Fails with STORE_IO, or with the sink's error.
Result<void> read_pieces(int descriptor, const std::filesystem::path& name, const Sink& sink);
/// Returns a source that reads the file, which may be a pipe. It fails with NOT_FOUND or STORE_IO.
Source file_source(std::filesystem::path file);

/// Returns all that `source` produces. Fails with its error, or with BAD_REQUEST beyond kFileBytesMax.
Result<std::string> content_of(const Source& source);
/// Returns the SHA-256 digest of all that `source` produces, or its error.
Result<Digest> digest_of(const Source& source);

/// Returns the paths of all finished files below `folder`, relative to it, or none if it does not exist. Fails with
/// STORE_IO.
Result<std::set<std::filesystem::path>> files_below(const std::filesystem::path& folder);

}  // namespace kimberlite::runtime::backup
