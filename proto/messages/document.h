// The names, limits and file checks of documents (kimberlite/v1/documents.proto), which nodes and clients share.
// Thread-safe: pure.
#pragma once

#include <compare>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "kimberlite/v1/documents.pb.h"
#include "proto/base/error.h"
#include "proto/crypto/digest.h"

namespace kimberlite {

/// The size limit of a document. It is part of the rules.
inline constexpr std::uint64_t kDocumentBytesMax = 32 * 1024 * 1024;
/// Nodes delete the file of a withdrawn document after this many days on the ledger's clock.
inline constexpr std::int64_t kWithdrawnFileDays = 30;
/// How much of a file's beginning check_not_a_key_file() and guess_document_type() need.
inline constexpr std::size_t kDocumentHeadBytes = 16 * 1024;

/// The HTTP path of a document's file, to which DocumentId::text() is appended.
inline constexpr std::string_view kDocumentPathPrefix = "/v1/document/";
/// The HTTP response header with the number of nodes that are known to have the file.
inline constexpr std::string_view kCopiesHeader = "Kimberlite-Copies";

struct DocumentId {
  std::string party;  ///< the party that added the document
  Digest digest;

  friend auto operator<=>(const DocumentId&, const DocumentId&) = default;

  /// Returns "PARTY-DIGEST", with the digest in lower-case hex. The document's state key ends with this text.
  [[nodiscard]] std::string text() const;
  /// Parses "PARTY-DIGEST". Returns nullopt for any other text. The party of a parsed id is safe as a file name.
  static std::optional<DocumentId> parse(std::string_view text);
  /// Returns nullopt unless `party` is a party code and `digest` has 32 bytes.
  static std::optional<DocumentId> from_fields(std::string_view party, std::string_view digest);
};

/// Fails with DOCUMENT_TOO_LARGE above kDocumentBytesMax, and with FIELD_OUT_OF_RANGE for an empty file. The error's
/// field is "bytes". The result is part of the rules.
Result<void> check_document_size(std::uint64_t bytes);

/// Fails with KEY_FILE_REFUSED if `head`, the first kDocumentHeadBytes of a file, contains a secret key: a Kimberlite
/// signing or viewing key, or a private key in PEM format. It also recognizes keys that an e-mail program or editor
/// changed.
Result<void> check_not_a_key_file(std::string_view head);

/// Returns the type that `head`, the first kDocumentHeadBytes of a file, indicates.
v1::DocumentType guess_document_type(std::string_view head);

}  // namespace kimberlite
