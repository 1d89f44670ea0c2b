#include "cli/documents/document_file.h"

#include "proto/messages/document.h"

namespace kimberlite::cli {

Result<DocumentFile> DocumentFile::open(const std::filesystem::path& path) {
  const auto naming_file = [&](Result<void> checked) {
    if (!checked) checked.error().field = path.string();
    return checked;
  };
  TRY_ASSIGN(auto opened, OpenFile::open(path));
  DocumentFile file(std::move(opened));
  TRY_ASSIGN(const std::uint64_t bytes, file.file_.size());
  TRY(naming_file(check_document_size(bytes)));
  static_assert(kFilePieceBytes >= kDocumentHeadBytes);
  TRY_ASSIGN(const std::string head, file.file_.piece_at(0));
  TRY(naming_file(check_not_a_key_file(head)));
  TRY_ASSIGN(file.digest_, file.file_.digest());
  file.bytes_ = static_cast<std::uint32_t>(bytes);
  file.type_ = guess_document_type(std::string_view(head).substr(0, kDocumentHeadBytes));
  return file;
}

DocumentFile::DocumentFile(OpenFile file, const v1::DocumentRecord& record)
    : file_(std::move(file)),
      digest_(Digest::from_bytes(record.digest()).value_or(Digest{})),
      bytes_(record.bytes()),
      type_(record.type()) {}

std::string_view extension_of(v1::DocumentType type) {
  switch (type) {
    case v1::DOCUMENT_TYPE_PDF:
      return ".pdf";
    case v1::DOCUMENT_TYPE_JPEG:
      return ".jpg";
    case v1::DOCUMENT_TYPE_PNG:
      return ".png";
    case v1::DOCUMENT_TYPE_TEXT:
      return ".txt";
    default:
      return ".bin";
  }
}

}  // namespace kimberlite::cli
