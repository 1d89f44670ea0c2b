// Writes and reads one document's file in pieces, and checks its digest on the way. Memory use does not depend on the
// file's size. The classes are not thread-safe, but may move between threads.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "proto/base/error.h"
#include "proto/crypto/digest.h"

namespace kimberlite::runtime::documents {

/// The unit in which files are read, written and sent.
inline constexpr std::size_t kPieceBytes = 64 * 1024;

/// Returns the size of the piece that starts at `offset`, in a range that ends before `end`. REQUIRES: offset <= end.
constexpr std::size_t piece_bytes_at(std::uint64_t offset, std::uint64_t end) {
  return std::min<std::uint64_t>(kPieceBytes, end - offset);
}

/// A file that is being written under a temporary name. The destructor deletes it, unless move_to() has succeeded.
/// Every function can fail with NO_SPACE or STORE_IO.
class FileWriter {
 public:
  /// Creates the file `path`, which must not exist, for content with this digest and size.
  static Result<std::unique_ptr<FileWriter>> create(std::filesystem::path path, const Digest& digest,
                                                    std::uint64_t bytes);
  FileWriter(const FileWriter&) = delete;
  FileWriter& operator=(const FileWriter&) = delete;
  ~FileWriter();

  /// REQUIRES: the piece does not extend beyond the file's size.
  Result<void> append(std::string_view piece);
  [[nodiscard]] std::uint64_t written() const { return written_; }
  [[nodiscard]] std::uint64_t bytes() const { return bytes_; }
  /// Checks the digest and makes the content durable. Fails with WRONG_DIGEST. REQUIRES: all bytes are written.
  Result<void> finish();
  /// Durably renames the file. REQUIRES: finish() has succeeded.
  Result<void> move_to(const std::filesystem::path& target);

 private:
  FileWriter(std::filesystem::path path, int descriptor, const Digest& digest, std::uint64_t bytes);

  std::filesystem::path path_;  // empty once the file has been moved
  int descriptor_;
  Digest digest_;
  std::uint64_t bytes_;
  std::uint64_t written_{};
  bool is_finished_{};
  Sha256 hasher_;
};

class FileReader {
 public:
  /// Opens a file that should have this digest and size. Returns null if it cannot be opened or has another size.
  static std::unique_ptr<FileReader> open(const std::filesystem::path& path, const Digest& digest, std::uint64_t bytes);
  FileReader(const FileReader&) = delete;
  FileReader& operator=(const FileReader&) = delete;
  ~FileReader();

  /// Returns `size` bytes at `offset`, or nullopt if the file is damaged. If the calls read the whole file in order,
  /// the last one also checks the digest, so that a reader never gets a complete file with wrong content.
  /// REQUIRES: the range lies within the file.
  std::optional<std::string> read(std::uint64_t offset, std::size_t size);
  [[nodiscard]] std::uint64_t bytes() const { return bytes_; }
  /// Returns true if `path` still names the file that this reader has open.
  [[nodiscard]] bool is_at(const std::filesystem::path& path) const;

 private:
  FileReader(int descriptor, const Digest& digest, std::uint64_t bytes);

  int descriptor_;
  Digest digest_;
  std::uint64_t bytes_;
  std::uint64_t hashed_{};
  Sha256 hasher_;
};

/// Like move_file(), but first creates the target's folder, which only the node's user can open. Fails with NO_SPACE or
/// STORE_IO, without naming a path.
Result<void> move_document_file(const std::filesystem::path& source, const std::filesystem::path& target);

}  // namespace kimberlite::runtime::documents
