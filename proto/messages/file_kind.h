// Recognizes a file that a user gave in place of another, so that the error explains the mix-up instead of reporting
// damage or forgery. It never decides that a file is valid, and never quotes its content. Thread-safe: pure.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <utility>

#include "proto/base/error.h"

namespace kimberlite {

/// The start of the `format` of an evidence file, in every version.
inline constexpr std::string_view kEvidenceFormatFamily = "kimberlite/custody-evidence/";
/// The same for the evidence of a fork.
inline constexpr std::string_view kForkFormatFamily = "kimberlite/fork-evidence/";

enum class FileKind : std::uint8_t {
  // Kimberlite's binary files
  kProof,
  kEvidence,
  kValueExport,
  kTransaction,
  kRecoveryStatement,
  kRecoveryProposal,
  // Kimberlite's text files
  kGenesis,
  kOffer,
  kCheckpoint,
  kFork,
  kTemplate,
  kConfiguration,
  kSigningKey,
  kViewingKey,
  // Other files
  kRegister,
  kEmpty,
  kArchive,
  kOfficeDocument,
  kPdf,
  kPicture,
  kWebPage,
  kDatabase,
  kEncrypted,
  kOtherText,
};

/// Names the file's kind and the fix, if it is recognizably not of the kind `expected`. The result
/// is empty for any file that could be a damaged one of that kind.
Explanation describe_wrong_file(std::string_view bytes, FileKind expected);
/// Fails with MALFORMED, naming `file`, if describe_wrong_file() finds a wrong kind of file.
Result<void> check_file_kind(std::string_view bytes, FileKind expected, const std::string& file);

/// Returns the result of parsing `bytes`. If that failed for a wrong kind of file, the error names `file` and has the
/// message of describe_wrong_file(). It keeps its reason, from which exit codes follow.
template <typename Parsed>
Result<Parsed> explain_wrong_file(Result<Parsed> parsed, std::string_view bytes, FileKind expected,
                                  const std::string& file) {
  if (parsed) return parsed;
  Explanation message = describe_wrong_file(bytes, expected);
  if (message.empty()) return parsed;
  return fail(parsed.error().reason, file, std::move(message));
}

}  // namespace kimberlite
