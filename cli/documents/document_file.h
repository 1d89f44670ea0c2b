// An open local file that can be a document, with its digest, size and type. The file is always read in pieces, so
// memory use does not depend on its size. Movable. Not thread-safe.
#pragma once

#include <cstdint>
#include <filesystem>
#include <string_view>
#include <utility>

#include "cli/home/open_file.h"
#include "kimberlite/v1/documents.pb.h"
#include "proto/base/error.h"
#include "proto/crypto/digest.h"

namespace kimberlite::cli {

class DocumentFile {
 public:
  /// Opens and hashes a file. Fails with FIELD_OUT_OF_RANGE if it is empty, DOCUMENT_TOO_LARGE, KEY_FILE_REFUSED, or
  /// the errors of OpenFile. Each error names the file.
  static Result<DocumentFile> open(const std::filesystem::path& path);
  /// REQUIRES: `file` has the content that `record` describes.
  DocumentFile(OpenFile file, const v1::DocumentRecord& record);

  [[nodiscard]] const OpenFile& content() const { return file_; }
  [[nodiscard]] const Digest& digest() const { return digest_; }
  [[nodiscard]] std::uint32_t bytes() const { return bytes_; }
  [[nodiscard]] v1::DocumentType type() const { return type_; }

 private:
  explicit DocumentFile(OpenFile file) : file_(std::move(file)) {}

  OpenFile file_;
  Digest digest_;
  std::uint32_t bytes_{};
  v1::DocumentType type_{};
};

/// Returns the usual file name extension of a type, such as ".pdf". No extension makes a file executable.
std::string_view extension_of(v1::DocumentType type);

}  // namespace kimberlite::cli
