// The files in which a backup describes itself: its manifest and its lists of digests. They are never encrypted.
// manual/reference/files.md describes the format. Thread-safe: pure.
#pragma once

#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "node/office/counts.h"
#include "proto/base/error.h"
#include "proto/crypto/digest.h"

namespace kimberlite::runtime::backup {

inline constexpr std::string_view kManifestFile = "backup.json";
/// Lists the digests of all other files, as they are stored.
inline constexpr std::string_view kDigestsFile = "SHA256SUMS";
/// Only in an encrypted backup. Lists the names and digests that the encrypted files have when they are decrypted.
inline constexpr std::string_view kPlaintextDigestsFile = "SHA256SUMS.plaintext";

struct Manifest {
  std::string participant;
  std::string made;                     ///< the time, in RFC 3339
  std::size_t files{};                  ///< the number of lines in kDigestsFile, which reveals a truncated list
  std::vector<std::string> omitted;     ///< one error for each part that is absent or could not be copied
  bool is_quick{};                      ///< true if the log and the documents were left out on purpose
  std::vector<std::string> recipients;  ///< the public keys to which the files are encrypted; empty if they are not
  std::uint64_t log_entries{};
  std::map<std::string, office::RecordCounts> records;  ///< by the name of the database
  std::string series;                                   ///< the id of its series (series.h), or empty
  std::uint64_t number{};                               ///< its position in that series
  bool is_of_replaced_node{};                           ///< see is_replaced_node()
  bool has_attachment_files{};  ///< true if it has any attachment as a file, and so has format 3
  std::string tls_problem;      ///< why the node could not have started with its TLS files; empty if it could
  /// True for a backup of release 0.4.0. That release wrote only the first four fields, and did not list a missing
  /// database as omitted.
  bool lacks_inventory{};

  /// Returns true if the backup can take the place of earlier ones.
  [[nodiscard]] bool supersedes_earlier() const { return omitted.empty() && !is_of_replaced_node; }
};

/// Returns the content of kManifestFile. It has the lowest format that fits, so an earlier release refuses exactly
/// those backups that it could not restore whole.
std::string format_manifest(const Manifest& manifest);
/// Fails with BAD_REQUEST or STORE_NEWER_FORMAT. `file` is for errors.
Result<Manifest> parse_manifest(std::string_view text, const std::filesystem::path& file);

/// The digests of files, by their paths within the backup.
using Digests = std::map<std::filesystem::path, Digest>;

/// Returns the list in the format of sha256sum(1).
std::string format_digests(const Digests& digests);
/// Skips each line that is malformed, or whose path could lead out of the backup.
Digests parse_digests(std::string_view text);

}  // namespace kimberlite::runtime::backup
