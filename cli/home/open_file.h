// A local file that is read or written in pieces, for content that is too large to hold in memory. Every error names
// the file. Movable. Not thread-safe.
#pragma once

#include <sys/types.h>

#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <functional>
#include <string>
#include <string_view>
#include <utility>

#include "proto/base/error.h"
#include "proto/crypto/digest.h"

namespace kimberlite::cli {

inline constexpr std::size_t kFilePieceBytes = 64UL * 1024;

class OpenFile {
 public:
  /// Opens a file for reading. Fails with BAD_REQUEST unless it is an existing regular file, or with STORE_IO.
  static Result<OpenFile> open(const std::filesystem::path& path);
  /// Creates an empty file without a name in the temporary folder, which disappears when it is closed. Fails with
  /// STORE_IO.
  static Result<OpenFile> temporary();

  OpenFile(OpenFile&& other) noexcept;
  OpenFile& operator=(OpenFile&& other) noexcept;
  ~OpenFile();

  // The following methods fail with STORE_IO.
  [[nodiscard]] Result<std::uint64_t> size() const;
  /// Returns kFilePieceBytes from `offset` on, or fewer at the end of the file.
  [[nodiscard]] Result<std::string> piece_at(std::uint64_t offset) const;
  /// Returns the SHA-256 of the content.
  [[nodiscard]] Result<Digest> digest() const;
  /// REQUIRES: temporary() created the file.
  Result<void> append(std::string_view bytes);
  /// Copies the content to `path`, which then has either all of it or is unchanged. Also fails as check_copy_target().
  [[nodiscard]] Result<void> copy_to(const std::filesystem::path& path, mode_t mode, bool may_replace) const;

 private:
  OpenFile(int descriptor, std::string name) : descriptor_(descriptor), name_(std::move(name)) {}
  Result<void> for_each_piece(const std::function<Result<void>(std::string_view piece)>& use) const;

  int descriptor_;
  std::string name_;
};

/// Fails with BAD_REQUEST if the folder of `path` does not exist, or if `path` exists. With `may_replace`, an existing
/// path fails only as check_replaceable() does.
Result<void> check_copy_target(const std::filesystem::path& path, bool may_replace);

}  // namespace kimberlite::cli
