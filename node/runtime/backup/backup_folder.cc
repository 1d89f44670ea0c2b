#include "node/runtime/backup/backup_folder.h"

#include <algorithm>
#include <system_error>
#include <utility>

#include "node/runtime/private_data/inventory.h"
#include "proto/base/files.h"
#include "proto/genesis/genesis_copy.h"

namespace kimberlite::runtime::backup {
namespace {

/// Reads `source`, and compares it with the digest that `list` has for `file`. `path` is for errors.
Result<void> read_checked(const Source& source, const Digests& list, const std::filesystem::path& file,
                          const std::filesystem::path& path, const Sink& sink) {
  const auto listed = list.find(file);
  if (listed == list.end()) return damaged_backup(path, "the file's digest is not listed");
  Sha256 hasher;
  const auto read = source([&](std::string_view piece) {
    hasher.add(piece);
    return sink(piece);
  });
  if (!read && read.error().reason == Reason::NOT_FOUND) return damaged_backup(path, "the file is missing");
  TRY(read);
  if (hasher.finish() != listed->second) return damaged_backup(path, "the file has changed");
  return {};
}

/// Returns true if the files of an encrypted backup have been replaced with their plaintext. Fails if only some have.
Result<bool> was_decrypted(const std::filesystem::path& folder, const Digests& files) {
  bool has_replaced_file = false;
  std::filesystem::path still_encrypted;
  for (const auto& [file, digest] : files) {
    std::error_code ignored;
    const bool has_plaintext = std::filesystem::exists(folder / file, ignored);
    const bool has_ciphertext = std::filesystem::exists(folder / stored_name(file, true), ignored);
    if (has_plaintext && !has_ciphertext) has_replaced_file = true;
    if (has_ciphertext && !has_plaintext) still_encrypted = stored_name(file, true);
  }
  if (!has_replaced_file || still_encrypted.empty()) return has_replaced_file;
  return fail(
      Reason::BAD_REQUEST, folder.string(),
      "only some files of this encrypted backup have been decrypted, and " + still_encrypted.string() + " has not",
      "Decrypt the others too, or use the original backup with --identity.");
}

}  // namespace

std::filesystem::path attachment_in_backup(const office::Attachment& attachment) {
  return std::filesystem::path(office::kAttachmentsFolder) / attachment.id;
}

bool is_attachment(const std::filesystem::path& file) {
  return *file.begin() == office::kAttachmentsFolder;
}

std::optional<office::StoreKind> store_kind_of(std::string_view file) {
  for (const office::StoreKind kind : private_data::kStoreKinds)
    if (file == office::file_name(kind)) return kind;
  return std::nullopt;
}

bool is_replicated(const std::filesystem::path& file) {
  return *file.begin() == kLogFolder || *file.begin() == kDocumentsFolder;
}

Result<Backup> Backup::open(const std::filesystem::path& folder, std::optional<AgeIdentity> identity) {
  const auto list = read_file(folder / kDigestsFile);
  if (!list && list.error().reason == Reason::NOT_FOUND)
    return fail(Reason::NOT_FOUND, folder.string(),
                "this is not a backup, because it has no file " + std::string(kDigestsFile),
                "Give the folder of one backup that `kimberlited backup` wrote, and run the command as a user who can "
                "read it.");
  TRY(list);
  Backup backup;
  backup.folder_ = folder;
  backup.stored_ = parse_digests(*list);
  TRY_ASSIGN(const auto manifest, backup.read_listed_file(kManifestFile));
  TRY_ASSIGN(backup.manifest_, parse_manifest(manifest, folder / kManifestFile));
  if (backup.is_encrypted()) {
    TRY_ASSIGN(const auto plaintext_list, backup.read_listed_file(kPlaintextDigestsFile));
    backup.files_ = parse_digests(plaintext_list);
    TRY_ASSIGN(backup.is_decrypted_copy_, was_decrypted(folder, backup.files_));
    if (backup.is_encrypted()) backup.identity_ = std::move(identity);
    // Report a wrong identity now, so that it is never taken for a damaged part.
    if (backup.identity_) TRY(backup.genesis());
  } else {
    backup.files_ = backup.stored_;
    backup.files_.erase(kManifestFile);
  }
  backup.list_attachments();
  // One missing database shows no loss, because a node of an earlier release may never have had it.
  if (backup.manifest_.lacks_inventory && backup.manifest_.omitted.empty() && backup.has_no_data())
    backup.manifest_.omitted.emplace_back("the data folder: it was missing or empty when the backup was made");
  return backup;
}

void Backup::list_attachments() {
  for (const auto& [stored, digest] : stored_)
    if (is_attachment(stored)) files_[stored.parent_path() / stored.stem()] = {};
  if (!is_locked()) attachments_ = parse_digests(content_of(source(kAttachmentDigestsFile)).value_or(""));
}

bool Backup::has_no_data() const {
  return std::ranges::none_of(files_, [](const Digests::value_type& file) {
    return *file.first.begin() == kLogFolder || store_kind_of(file.first.native()).has_value();
  });
}

std::filesystem::path Backup::path_of(const std::filesystem::path& file) const {
  return folder_ / stored_name(file, is_encrypted());
}

Result<void> Backup::check_list() const {
  if (stored_.size() != manifest_.files) return damaged_backup(folder_ / kDigestsFile, "the list is incomplete");
  for (const std::string_view required : {kConfigurationFile, kGenesisFile})
    if (!files_.contains(required)) return damaged_backup(path_of(required), "the file's digest is not listed");
  return {};
}

std::optional<Digest> Backup::stored_digest(const std::filesystem::path& file) const {
  const auto listed = stored_.find(stored_name(file, is_encrypted()));
  return listed == stored_.end() ? std::nullopt : std::optional(listed->second);
}

Result<void> Backup::check_stored(const std::filesystem::path& file) const {
  return check_listed_file(stored_name(file, is_encrypted()));
}

Source Backup::source(const std::filesystem::path& file) const {
  return [this, file](const Sink& sink) -> Result<void> {
    if (is_locked()) return identity_required(folder_);
    const std::filesystem::path path = path_of(file);
    const Source plaintext = identity_ ? identity_->decrypted(path) : file_source(path);
    // The damage of one list must not cost all attachments, if the stored files have their own digests.
    if (is_attachment(file) && attachments_.empty() && !is_decrypted_copy_) {
      TRY(check_stored(file));
      return plaintext(sink);
    }
    if (identity_) TRY(check_stored(file));
    return read_checked(plaintext, is_attachment(file) ? attachments_ : files_, file, path, sink);
  };
}

Result<GenesisDocument> Backup::genesis() const {
  TRY_ASSIGN(const auto document, content_of(source(kGenesisFile)));
  return parse_genesis_file(document);
}

Result<void> Backup::check_listed_file(const std::filesystem::path& stored) const {
  return read_checked(file_source(folder_ / stored), stored_, stored, folder_ / stored,
                      [](std::string_view) { return Result<void>(); });
}

Result<std::string> Backup::read_listed_file(const std::filesystem::path& stored) const {
  TRY(check_listed_file(stored));
  return read_file(folder_ / stored);
}

std::filesystem::path stored_name(const std::filesystem::path& file, bool is_encrypted) {
  return is_encrypted ? std::filesystem::path(file).concat(kAgeExtension) : file;
}

std::unexpected<Error> damaged_backup(const std::filesystem::path& file, std::string_view problem) {
  return fail(Reason::STORE_CORRUPT, file.string(), std::string(problem) + ", so the backup is damaged",
              "Use another copy of it, or an earlier backup.");
}

std::unexpected<Error> identity_required(const std::filesystem::path& folder) {
  return fail(Reason::BAD_REQUEST, folder.string(), "the backup is encrypted",
              "Name its identity file with --identity.");
}

}  // namespace kimberlite::runtime::backup
