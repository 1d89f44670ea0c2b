#include "node/runtime/backup/backup_writer.h"

#include <algorithm>
#include <string>
#include <system_error>
#include <utility>

#include "node/runtime/backup/node_files.h"
#include "proto/base/disk_reserve.h"
#include "proto/base/files.h"

namespace kimberlite::runtime::backup {
namespace {

Source bytes_source(std::string_view bytes) {
  return [bytes](const Sink& sink) { return sink(bytes); };
}

Source as_stored(const Recipients& recipients, std::string_view content) {
  return recipients.empty() ? bytes_source(content) : encrypted_bytes(recipients, content);
}

}  // namespace

BackupWriter::BackupWriter(std::filesystem::path folder, const std::filesystem::path& data_dir, Recipients recipients,
                           std::vector<Backup> earlier)
    : folder_(std::move(folder)),
      is_on_data_disk_(shares_disk(folder_, data_dir)),
      recipients_(std::move(recipients)),
      earlier_(std::move(earlier)) {
  std::erase_if(earlier_, [this](const Backup& backup) { return backup.manifest().recipients != recipients_; });
}

Result<void> BackupWriter::add(const std::filesystem::path& file, std::string_view content) {
  const Digest digest = sha256(content);
  const auto has_same = [&](const Backup& backup) {
    const auto listed = backup.files().find(file);
    return listed != backup.files().end() && listed->second == digest;
  };
  const auto earlier = is_replicated(file) ? std::ranges::find_if(earlier_, has_same) : earlier_.end();
  if (earlier == earlier_.end() || !share(file, *earlier, true))
    TRY(store(stored_name(file, is_encrypted()), as_stored(recipients_, content)));
  plaintext_[file] = digest;
  return {};
}

bool BackupWriter::share_attachment(const office::Attachment& attachment, bool verifies) {
  const std::filesystem::path file = attachment_in_backup(attachment);
  const auto earlier =
      std::ranges::find_if(earlier_, [&](const Backup& backup) { return backup.stored_digest(file).has_value(); });
  const auto digest = Digest::from_hex(attachment.sha256);
  if (earlier == earlier_.end() || !digest) return false;
  std::error_code missing;
  const bool is_cut_short = std::cmp_less(std::filesystem::file_size(earlier->path_of(file), missing), attachment.size);
  if (!share(file, *earlier, verifies || missing || is_cut_short)) return false;
  attachments_[file] = *digest;
  return true;
}

Result<void> BackupWriter::add_attachment(const office::Attachment& attachment, std::string_view content) {
  const std::filesystem::path file = attachment_in_backup(attachment);
  TRY(store(stored_name(file, is_encrypted()), as_stored(recipients_, content)));
  attachments_[file] = *Digest::from_hex(attachment.sha256);
  return {};
}

Result<void> BackupWriter::add_in_place(const std::filesystem::path& file, std::uint64_t bytes,
                                        const std::function<Result<void>(const std::filesystem::path&)>& create) {
  TRY(check_room(bytes));
  TRY(noting_space(create(folder_ / file)));
  TRY_ASSIGN(const Digest digest, digest_of(file_source(folder_ / file)));
  stored_[file] = digest;
  plaintext_[file] = digest;
  return {};
}

Result<void> BackupWriter::add_encrypted(const std::filesystem::path& file, int descriptor) {
  TRY_ASSIGN(const Digest digest, digest_of([&](const Sink& sink) { return read_pieces(descriptor, file, sink); }));
  TRY(store(stored_name(file, true), encrypted_file(recipients_, descriptor)));
  plaintext_[file] = digest;
  return {};
}

void BackupWriter::discard(std::string_view folder) {
  const auto is_below = [folder](const Digests::value_type& entry) { return *entry.first.begin() == folder; };
  std::erase_if(plaintext_, is_below);
  std::erase_if(stored_, is_below);
  std::erase_if(shared_, [folder](const std::filesystem::path& file) { return *file.begin() == folder; });
  std::error_code ignored;
  std::filesystem::remove_all(folder_ / folder, ignored);
}

Result<void> BackupWriter::finish(Manifest manifest) {
  manifest.has_attachment_files = !attachments_.empty();
  if (manifest.has_attachment_files) TRY(add(kAttachmentDigestsFile, format_digests(attachments_)));
  if (is_encrypted()) TRY(store(kPlaintextDigestsFile, bytes_source(format_digests(plaintext_))));
  manifest.recipients = recipients_;
  manifest.files = stored_.size() + 1;
  TRY(store(kManifestFile, bytes_source(format_manifest(manifest))));
  return noting_space(NodeFiles().write(folder_ / kDigestsFile, format_digests(stored_)));
}

bool BackupWriter::share(const std::filesystem::path& file, const Backup& earlier, bool verifies) {
  const auto stored = earlier.stored_digest(file);
  if (!stored || (verifies && !earlier.check_stored(file))) {
    damaged_earlier_.push_back(earlier.path_of(file));
    return false;
  }
  const std::filesystem::path name = stored_name(file, is_encrypted());
  std::error_code failed;  // A file system without hard links gets a copy.
  std::filesystem::create_hard_link(earlier.path_of(file), folder_ / name, failed);
  if (failed == std::errc::no_such_file_or_directory && make_folder((folder_ / name).parent_path()))
    std::filesystem::create_hard_link(earlier.path_of(file), folder_ / name, failed);
  if (failed) return false;
  stored_[name] = *stored;
  shared_.insert(file);
  return true;
}

Result<void> BackupWriter::check_room(std::uint64_t bytes) {
  TRY(had_space_);
  return is_on_data_disk_ ? noting_space(check_disk_reserve(folder_, bytes)) : Result<void>();
}

Result<void> BackupWriter::noting_space(Result<void> written) {
  if (had_space_ && !written && is_out_of_space(written.error())) had_space_ = written;
  return written;
}

Result<void> BackupWriter::store(const std::filesystem::path& name, const Source& source) {
  Sha256 hasher;
  TRY(noting_space(NodeFiles().write(folder_ / name, kSecretMode, [&](const Sink& sink) {
    return source([&](std::string_view piece) -> Result<void> {
      TRY(check_room(piece.size()));
      hasher.add(piece);
      return sink(piece);
    });
  })));
  stored_[name] = hasher.finish();
  return {};
}

}  // namespace kimberlite::runtime::backup
