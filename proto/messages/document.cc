#include "proto/messages/document.h"

#include <absl/strings/ascii.h>

#include <algorithm>
#include <array>

#include "proto/base/formats.h"
#include "proto/base/text_file.h"
#include "proto/confidential/viewing_key.h"
#include "proto/keys/key_file.h"
#include "proto/keys/protected_key.h"

namespace kimberlite {
namespace {

/// Fewer base64 characters than any secret has, so that a wrapped line is recognized. A manual that only describes
/// the format of a key file has fewer still.
constexpr std::size_t kSecretCharactersMin = 20;

/// Returns true if some occurrence of `marker` in `text` is followed by white space and a value in base64.
bool has_secret_after(std::string_view text, std::string_view marker) {
  const auto is_base64 = [](char c) {
    return absl::ascii_isalnum(static_cast<unsigned char>(c)) || c == '+' || c == '/';
  };
  for (std::size_t at = text.find(marker); at != std::string_view::npos; at = text.find(marker, at + 1)) {
    std::string_view rest = text.substr(at + marker.size());
    rest.remove_prefix(std::min(rest.find_first_not_of(" \t\n>"), rest.size()));
    if (rest.size() >= kSecretCharactersMin && std::ranges::all_of(rest.substr(0, kSecretCharactersMin), is_base64))
      return true;
  }
  return false;
}

}  // namespace

std::string DocumentId::text() const {
  return party + "-" + digest.hex();
}

std::optional<DocumentId> DocumentId::parse(std::string_view text) {
  const std::size_t hyphen = text.rfind('-');
  if (hyphen == std::string_view::npos) return std::nullopt;
  const std::optional<Digest> parsed = Digest::from_hex(text.substr(hyphen + 1));
  return parsed ? from_fields(text.substr(0, hyphen), parsed->view()) : std::nullopt;
}

std::optional<DocumentId> DocumentId::from_fields(std::string_view party, std::string_view digest) {
  const std::optional<Digest> parsed = Digest::from_bytes(digest);
  if (!parsed || !is_party_code(party)) return std::nullopt;
  return DocumentId{std::string(party), *parsed};
}

Result<void> check_document_size(std::uint64_t bytes) {
  if (bytes == 0)
    return fail(Reason::FIELD_OUT_OF_RANGE, "bytes", "the file is empty", "Check that you chose the right file.");
  if (bytes <= kDocumentBytesMax) return {};
  return fail(Reason::DOCUMENT_TOO_LARGE, "bytes",
              "the file has " + std::to_string(bytes) + " bytes, but a document may have at most " +
                  std::to_string(kDocumentBytesMax) + " bytes (" + std::to_string(kDocumentBytesMax >> 20) + " MiB)");
}

Result<void> check_not_a_key_file(std::string_view head) {
  // An e-mail program can replace the space at the end of a prefix with a line break.
  const auto without_space = [](std::string_view prefix) { return prefix.substr(0, prefix.size() - 1); };
  const std::array markers{without_space(kKeyLinePrefix), without_space(kProtectedKeyLinePrefix),
                           without_space(kViewingKeyLinePrefix), std::string_view(" PRIVATE KEY-----")};
  const SecretText text(decode_text_file(head.substr(0, kDocumentHeadBytes)));
  const auto marks_secret = [&](std::string_view marker) { return has_secret_after(text.view(), marker); };
  if (std::ranges::none_of(markers, marks_secret)) return {};
  return fail(Reason::KEY_FILE_REFUSED, "file", "the file contains a secret key, so it cannot be a document");
}

v1::DocumentType guess_document_type(std::string_view head) {
  if (head.starts_with("%PDF-")) return v1::DOCUMENT_TYPE_PDF;
  if (head.starts_with("\xff\xd8\xff")) return v1::DOCUMENT_TYPE_JPEG;
  if (head.starts_with("\x89PNG\r\n\x1a\n")) return v1::DOCUMENT_TYPE_PNG;
  const auto is_control = [](char c) {
    const auto byte = static_cast<unsigned char>(c);
    return byte < 0x20 && !absl::ascii_isspace(byte);
  };
  return is_marked_utf16(head) || std::ranges::none_of(head, is_control) ? v1::DOCUMENT_TYPE_TEXT
                                                                         : v1::DOCUMENT_TYPE_OTHER;
}

}  // namespace kimberlite
