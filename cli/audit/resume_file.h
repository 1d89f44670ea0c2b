// Reader and writer for the resume file (`audit --keep`), in which an audit saves its state for the next audit. The
// file is a sequence of strings and integers, split into chunks. A chained digest after each chunk detects corruption
// and truncation. Not thread-safe.
#pragma once

#include <cstdint>
#include <filesystem>
#include <fstream>
#include <string>
#include <string_view>

#include "proto/base/error.h"
#include "proto/base/files.h"
#include "proto/crypto/digest.h"

namespace kimberlite::cli {

/// Error message for a resume file that fails its integrity check.
inline constexpr std::string_view kDamagedFileMessage =
    "the file was altered, truncated or written by a different release";

class ResumeFileWriter {
 public:
  /// Starts writing a temporary file next to `file`. An existing `file` is unchanged until finish().
  explicit ResumeFileWriter(const std::filesystem::path& file);

  void put(std::string_view text);
  void put(std::uint64_t number);
  /// Replaces the old file with the new one. Fails with STORE_IO.
  Result<void> finish();

 private:
  void write_chunk();

  Result<UnfinishedFile> file_;
  Result<void> written_;  ///< the first error, after which nothing more is written
  std::string chunk_;
  Digest digest_;
};

class ResumeFileReader {
 public:
  /// Opens the file. Fails with NOT_FOUND if it does not exist, and with BAD_REQUEST if it is not a resume file.
  static Result<ResumeFileReader> open(const std::filesystem::path& file);

  /// These return the next string or integer. After damage is detected they return "" or 0, and finish() fails.
  std::string read_string();
  std::uint64_t read_number();
  /// Fails with STORE_CORRUPT unless the file is intact and was read to its end.
  Result<void> finish();

 private:
  explicit ResumeFileReader(std::filesystem::path file) : file_(std::move(file)), stream_(file_, std::ios::binary) {}
  [[nodiscard]] std::string read_bytes(std::size_t count);
  bool read_chunk();

  std::filesystem::path file_;
  std::ifstream stream_;
  std::string chunk_;
  std::size_t at_{};
  Digest digest_;
  bool damaged_{};
  bool ended_{};
};

}  // namespace kimberlite::cli
