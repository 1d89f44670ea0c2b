// The layout of a backup, and how its files are read. manual/reference/files.md describes the format. Thread-safe.
#pragma once

#include <array>
#include <filesystem>
#include <optional>
#include <string>
#include <string_view>

#include "node/office/applications/attachment_files.h"
#include "node/office/store.h"
#include "node/runtime/backup/age.h"
#include "node/runtime/backup/file_pieces.h"
#include "node/runtime/backup/manifest.h"
#include "node/runtime/mail/outbox.h"
#include "proto/base/error.h"
#include "proto/genesis/genesis.h"

namespace kimberlite::runtime::backup {

// The paths in a backup. In an encrypted backup, each file's name also has kAgeExtension.
inline constexpr std::string_view kConfigurationFile = "kimberlited.toml";
inline constexpr std::string_view kGenesisFile = "genesis.json";
inline constexpr std::string_view kViewingKeysFolder = "viewing-keys";
inline constexpr std::string_view kCertificateFile = "tls/certificate.pem";
inline constexpr std::string_view kCertificateKeyFile = "tls/key.pem";
inline constexpr std::string_view kLogFolder = "log";
inline constexpr std::string_view kRefusalsFile = "tables/refusals.sqlite";
/// The SQLite files and the folders that a backup takes from the data folder, under the same paths. Only these are
/// ever restored into a data folder, so a restore cannot bring back a vote journal.
inline constexpr std::array<std::string_view, 4> kDatabases{office::kNotesFileName, office::kStoreFileName,
                                                            kRefusalsFile, mail::kOutboxFileName};
inline constexpr std::array<std::string_view, 2> kEvidenceFolders{"evidence", "recovery-conflicts"};
inline constexpr std::string_view kDocumentsFolder = "documents";
/// The node's record of its viewing keys, under the same path. With it, a restored node misses each key
/// that the backup omitted, or that was damaged in it.
inline constexpr std::string_view kKeysRecordFile = "inventory/viewing-keys";
/// The digests of the attachments, as a file of the backup. In an encrypted one they are thus encrypted too, because a
/// digest would let a reader recognize an invoice, or guess its price.
inline constexpr std::string_view kAttachmentDigestsFile = "SHA256SUMS.attachments";

/// Returns an attachment's path in a backup, and in the data folder.
std::filesystem::path attachment_in_backup(const office::Attachment& attachment);
/// Returns true for a file that has the bytes of an attachment. Its name determines its content.
bool is_attachment(const std::filesystem::path& file);
/// Returns which of the office's two databases a file of a backup is, or nullopt for any other file.
std::optional<office::StoreKind> store_kind_of(std::string_view file);
/// Returns true for a file of the log or of a document. Peers can supply these, and their content never changes.
bool is_replicated(const std::filesystem::path& file);

/// A backup whose manifest has been read. Opening it checks no other file, but every read checks what it reads.
class Backup {
 public:
  /// `identity` decrypts an encrypted backup. Fails with NOT_FOUND if the folder is not a backup, with
  /// STORE_NEWER_FORMAT, with STORE_CORRUPT, with BAD_REQUEST if only some files were replaced with their plaintext, or
  /// with STORE_IO if the identity does not fit.
  static Result<Backup> open(const std::filesystem::path& folder, std::optional<AgeIdentity> identity = std::nullopt);

  [[nodiscard]] const std::filesystem::path& folder() const { return folder_; }
  /// For a backup of release 0.4.0, the omitted parts include the data folder if has_no_data().
  [[nodiscard]] const Manifest& manifest() const { return manifest_; }
  [[nodiscard]] const std::optional<AgeIdentity>& identity() const { return identity_; }
  /// Returns the names and digests of the node's files as plaintext. Omits files that were added to the folder later.
  /// The digests of attachments are not among them, and are zero here.
  [[nodiscard]] const Digests& files() const { return files_; }
  [[nodiscard]] bool is_encrypted() const { return !manifest_.recipients.empty() && !is_decrypted_copy_; }
  /// Returns true for an encrypted backup whose files the operator has replaced with their plaintext.
  [[nodiscard]] bool is_decrypted_copy() const { return is_decrypted_copy_; }
  /// Returns true if the backup is encrypted, and was opened without an identity.
  [[nodiscard]] bool is_locked() const { return is_encrypted() && !identity_; }
  /// Returns true if the backup has neither a log, nor office records, nor notes.
  [[nodiscard]] bool has_no_data() const;
  /// Returns where one of files() is stored.
  [[nodiscard]] std::filesystem::path path_of(const std::filesystem::path& file) const;

  /// Fails with STORE_CORRUPT if lines of the list of digests are missing.
  [[nodiscard]] Result<void> check_list() const;
  /// Returns the listed digest of a file as it is stored, or nullopt if the backup lacks the file.
  [[nodiscard]] std::optional<Digest> stored_digest(const std::filesystem::path& file) const;
  /// Checks that digest, which needs no identity. Fails with STORE_CORRUPT or STORE_IO.
  [[nodiscard]] Result<void> check_stored(const std::filesystem::path& file) const;
  /// Returns the plaintext of a file. The source refers to this object. It fails with BAD_REQUEST if the backup is
  /// locked, with STORE_IO, or with STORE_CORRUPT, which may come after the last piece.
  [[nodiscard]] Source source(const std::filesystem::path& file) const;
  /// Fails like source() and parse_genesis_file().
  [[nodiscard]] Result<GenesisDocument> genesis() const;

 private:
  Backup() = default;
  void list_attachments();
  [[nodiscard]] Result<void> check_listed_file(const std::filesystem::path& stored) const;
  [[nodiscard]] Result<std::string> read_listed_file(const std::filesystem::path& stored) const;

  std::filesystem::path folder_;
  Manifest manifest_;
  std::optional<AgeIdentity> identity_;
  Digests stored_;
  Digests files_;
  Digests attachments_;  // empty if the backup is locked, or if their list is damaged
  bool is_decrypted_copy_{};
};

/// Returns the name under which a file is stored.
std::filesystem::path stored_name(const std::filesystem::path& file, bool is_encrypted);
/// Returns the error for a damaged file of a backup.
std::unexpected<Error> damaged_backup(const std::filesystem::path& file, std::string_view problem);
/// Returns the error for an encrypted backup that a command cannot read.
std::unexpected<Error> identity_required(const std::filesystem::path& folder);

}  // namespace kimberlite::runtime::backup
