#include "proto/messages/file_kind.h"

#include <absl/strings/match.h>

#include <algorithm>
#include <array>
#include <cstddef>
#include <optional>

#include "kimberlite/v1/all.pb.h"
#include "proto/base/text_file.h"
#include "proto/confidential/viewing_key.h"
#include "proto/crypto/ed25519.h"
#include "proto/keys/key_file.h"
#include "proto/keys/protected_key.h"
#include "proto/messages/strict.h"

namespace kimberlite {
namespace {

/// A text file is recognized by this many bytes at its start.
constexpr std::size_t kRecognizedTextBytesMax = 256UL * 1024;
/// A binary file with a longer list is not recognized, which bounds the memory for parsing it.
constexpr std::size_t kRecognizedEntriesMax = 1'000'000;

struct FileKindWords {
  std::string_view name;
  std::string_view advice = "Check the file's name.";  ///< for a user who gave this kind of file by mistake
};

FileKindWords words_for_file(FileKind kind) {
  constexpr std::string_view kKeepSecret = "Check the file's name, and do not send this file to anyone.";
  constexpr std::string_view kAskForOriginal = "If it only shows the file that you need, ask for the file itself.";
  switch (kind) {
    case FileKind::kProof:
      return {"a proof", "To check it, run `kimberlite verify`."};
    case FileKind::kEvidence:
      return {"an evidence file", "To check it, run `kimberlite verify`."};
    case FileKind::kValueExport:
      return {"a value export", "To check it, run `kimberlite values check`."};
    case FileKind::kTransaction:
      return {"a transaction file", "To submit it, run `kimberlite send`."};
    case FileKind::kRecoveryStatement:
      return {"a recovery statement", "Give it to `kimberlited recovery propose`."};
    case FileKind::kRecoveryProposal:
      return {"a recovery proposal", "To review it, run `kimberlite network recovery`."};
    case FileKind::kGenesis:
      return {"a genesis document", "To check it, run `kimberlite network check`."};
    case FileKind::kOffer:
      return {"an offer"};
    case FileKind::kCheckpoint:
      return {"a checkpoint"};
    case FileKind::kFork:
      return {"the evidence of a fork", "To check it, run `kimberlite verify`."};
    case FileKind::kTemplate:
      return {"a network template"};
    case FileKind::kConfiguration:
      return {"a configuration file"};
    case FileKind::kRegister:
      return {"a register"};
    case FileKind::kSigningKey:
      return {"a signing key", kKeepSecret};
    case FileKind::kViewingKey:
      return {"a viewing key", kKeepSecret};
    case FileKind::kEmpty:
      return {"an empty file", "Copy or download it again."};
    case FileKind::kArchive:
      return {"a compressed archive", "Unpack it, and give the file that it contains."};
    case FileKind::kOfficeDocument:
      return {"a spreadsheet or another office document"};
    case FileKind::kPdf:
      return {"a PDF document", kAskForOriginal};
    case FileKind::kPicture:
      return {"a picture", kAskForOriginal};
    case FileKind::kWebPage:
      return {"a web page", "Download the file itself, not the page that links to it."};
    case FileKind::kDatabase:
      return {"an SQLite database"};
    case FileKind::kEncrypted:
      return {"a file that is encrypted with age", "Decrypt it first."};
    case FileKind::kOtherText:
      break;
  }
  return {"a text file", "Check the file's name. If a download produced it, open it to read the server's error."};
}

std::optional<FileKind> kind_by_first_bytes(std::string_view bytes) {
  constexpr std::array<std::pair<std::string_view, FileKind>, 11> kStarts{
      {{"PK\x03\x04", FileKind::kArchive},
       {"PK\x05\x06", FileKind::kArchive},
       {"\x1f\x8b", FileKind::kArchive},
       {"7z\xbc\xaf", FileKind::kArchive},
       {"Rar!\x1a", FileKind::kArchive},
       {"\xd0\xcf\x11\xe0", FileKind::kOfficeDocument},
       {"%PDF-", FileKind::kPdf},
       {"\x89PNG", FileKind::kPicture},
       {"\xff\xd8\xff", FileKind::kPicture},
       {"SQLite format 3", FileKind::kDatabase},
       {"age-encryption.org/", FileKind::kEncrypted}}};
  if (bytes.empty()) return FileKind::kEmpty;
  // Office documents are ZIP archives too, but unpacking one does not help.
  if (bytes.starts_with("PK\x03\x04") &&
      (bytes.contains("[Content_Types].xml") || bytes.contains("META-INF/manifest.xml")))
    return FileKind::kOfficeDocument;
  for (const auto& [start, kind] : kStarts)
    if (bytes.starts_with(start)) return kind;
  // The format follows one byte each for its tag and its length.
  if (bytes.size() > 2 && bytes.substr(2).starts_with(kEvidenceFormatFamily)) return FileKind::kEvidence;
  return std::nullopt;
}

/// A truncated file can parse as another message, so each kind must also have a field that identifies it.
std::optional<FileKind> kind_of_message_file(std::string_view bytes) {
  const auto parses = [&](google::protobuf::Message& message) {
    return parse_strict(bytes, message, {.text_bytes_max = bytes.size(), .repeated_max = kRecognizedEntriesMax})
        .has_value();
  };
  if (v1::StateProof proof; parses(proof) && !proof.checkpoint().empty()) return FileKind::kProof;
  if (v1::ValueExport values; parses(values) && !values.seeds().empty()) return FileKind::kValueExport;
  if (v1::SignedEnvelope envelope; parses(envelope) && envelope.signature().size() == Signature::kSize)
    return FileKind::kTransaction;
  if (v1::Testimony statement; parses(statement) && !statement.signature().empty()) return FileKind::kRecoveryStatement;
  if (v1::RescueProposal proposal; parses(proposal) && proposal.has_rescue()) return FileKind::kRecoveryProposal;
  return std::nullopt;
}

std::optional<FileKind> kind_of_text_file(std::string_view bytes) {
  const std::string text = normalize_text_file(bytes.substr(0, kRecognizedTextBytesMax));
  const auto is_control = [](unsigned char c) { return c < ' ' && c != '\n' && c != '\t'; };
  if (std::ranges::any_of(text, is_control)) return std::nullopt;
  const auto has_line = [&](std::string_view start) {
    return text.starts_with(start) || text.contains(std::string("\n").append(start));
  };
  if (has_line(kKeyLinePrefix) || has_line(kProtectedKeyLinePrefix)) return FileKind::kSigningKey;
  if (has_line(kViewingKeyLinePrefix)) return FileKind::kViewingKey;
  if (absl::StartsWithIgnoreCase(text, "<!doctype html") || absl::StartsWithIgnoreCase(text, "<html"))
    return FileKind::kWebPage;
  if (has_line("network_name =")) return FileKind::kTemplate;
  const bool has_keys = text.contains("\"root_key\"");
  if (text.contains("\n\n\u2014 ")) return has_keys || text.contains('{') ? FileKind::kOffer : FileKind::kCheckpoint;
  if (text.starts_with('{') && text.contains(kForkFormatFamily) && text.contains("\"format\"") && !has_keys)
    return FileKind::kFork;
  return has_keys && text.contains("\"network_name\"") ? FileKind::kGenesis : FileKind::kOtherText;
}

bool could_be_file_of_kind(FileKind found, FileKind expected) {
  // The reader of registers has its own advice for files that Kimberlite did not write.
  if (expected == FileKind::kRegister && found > FileKind::kRegister) return true;
  const bool may_be_text = expected >= FileKind::kGenesis;
  return found == expected || (may_be_text && found == FileKind::kOtherText);
}

}  // namespace

Explanation describe_wrong_file(std::string_view bytes, FileKind expected) {
  std::optional<FileKind> kind = kind_by_first_bytes(bytes);
  if (!kind) kind = kind_of_message_file(bytes);
  if (!kind) kind = kind_of_text_file(bytes);
  if (!kind || could_be_file_of_kind(*kind, expected)) return {};
  const FileKindWords found = words_for_file(*kind);
  return {std::string("this is ").append(found.name).append(", not ").append(words_for_file(expected).name),
          found.advice};
}

Result<void> check_file_kind(std::string_view bytes, FileKind expected, const std::string& file) {
  Explanation message = describe_wrong_file(bytes, expected);
  if (message.empty()) return {};
  return fail(Reason::MALFORMED, file, std::move(message));
}

}  // namespace kimberlite
