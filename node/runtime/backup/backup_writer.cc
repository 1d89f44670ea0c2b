#include "node/runtime/backup/backup_writer.h"

#include <string>
#include <system_error>
#include <utility>

#include "node/runtime/backup/node_files.h"
#include "proto/base/files.h"

namespace kimberlite::runtime::backup {
namespace {

Source bytes_source(std::string_view bytes) {
  return [bytes](const Sink& sink) { return sink(bytes); };
}

}  // namespace

BackupWriter::BackupWriter(std::filesystem::path folder, Recipients recipients, std::optional<Backup> earlier)
    : folder_(std::move(folder)), recipients_(std::move(recipients)), earlier_(std::move(earlier)) {
  if (earlier_ && earlier_->manifest().recipients != recipients_) earlier_.reset();
}

Result<void> BackupWriter::add(const std::filesystem::path& file, std::string_view content) {
  const Digest digest = sha256(content);
  if (!share(file, digest))
    TRY(store(stored_name(file, is_encrypted()),
              is_encrypted() ? encrypted_bytes(recipients_, content) : bytes_source(content)));
  plaintext_[file] = digest;
  return {};
}

Result<void> BackupWriter::add_in_place(const std::filesystem::path& file,
                                        const std::function<Result<void>(const std::filesystem::path&)>& create) {
  TRY(create(folder_ / file));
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
  std::error_code ignored;
  std::filesystem::remove_all(folder_ / folder, ignored);
}

Result<void> BackupWriter::finish(Manifest manifest) {
  if (is_encrypted()) TRY(store(kPlaintextDigestsFile, bytes_source(format_digests(plaintext_))));
  manifest.recipients = recipients_;
  manifest.files = stored_.size() + 1;
  TRY(store(kManifestFile, bytes_source(format_manifest(manifest))));
  return NodeFiles().write(folder_ / kDigestsFile, format_digests(stored_));
}

bool BackupWriter::share(const std::filesystem::path& file, const Digest& plaintext) {
  if (!earlier_ || !is_replicated(file)) return false;
  const auto listed = earlier_->files().find(file);
  if (listed == earlier_->files().end() || listed->second != plaintext) return false;
  const auto stored = earlier_->check_stored(file);
  if (!stored) {
    damaged_earlier_.push_back(earlier_->path_of(file));
    return false;
  }
  const std::filesystem::path name = stored_name(file, is_encrypted());
  if (!make_folder((folder_ / name).parent_path())) return false;
  std::error_code unsupported;  // A file system without hard links gets a copy.
  std::filesystem::create_hard_link(earlier_->path_of(file), folder_ / name, unsupported);
  if (!unsupported) stored_[name] = *stored;
  return !unsupported;
}

Result<void> BackupWriter::store(const std::filesystem::path& name, const Source& source) {
  Sha256 hasher;
  TRY(NodeFiles().write(folder_ / name, kSecretMode, [&](const Sink& sink) {
    return source([&](std::string_view piece) {
      hasher.add(piece);
      return sink(piece);
    });
  }));
  stored_[name] = hasher.finish();
  return {};
}

}  // namespace kimberlite::runtime::backup
