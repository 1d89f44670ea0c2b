#include "node/office/applications/attachment_files.h"

#include <absl/cleanup/cleanup.h>
#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <system_error>
#include <utility>
#include <vector>

#include "proto/base/disk_reserve.h"
#include "proto/base/files.h"
#include "proto/crypto/digest.h"

namespace kimberlite::office {
namespace {

/// Returns 0 for a missing file.
std::int64_t size_on_disk(const std::filesystem::path& path) {
  std::error_code missing;
  const auto bytes = std::filesystem::file_size(path, missing);
  return missing ? 0 : static_cast<std::int64_t>(bytes);
}

Result<void> delete_attachment_file(const std::filesystem::path& path) {
  std::error_code error;
  std::filesystem::remove(path, error);
  if (error) return io_failure(path, "cannot delete the file", error.value());
  return {};
}

/// Replaces everything from `offset` on, which also drops a part that a crash has torn.
Result<void> write_durably_at(const std::filesystem::path& path, std::int64_t offset, std::string_view bytes) {
  const int descriptor = ::open(path.c_str(), O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC, kSecretMode);
  if (descriptor < 0) return io_failure(path, "cannot create", errno);
  const absl::Cleanup close_file = [descriptor] { ::close(descriptor); };
  if (::ftruncate(descriptor, offset) != 0) return io_failure(path, "cannot write", errno);
  TRY(write_to_descriptor(descriptor, path, bytes));
  if (::fdatasync(descriptor) != 0) return io_failure(path, "cannot sync", errno);
  return offset == 0 ? sync_parent_folder(path) : Result<void>();
}

}  // namespace

bool Attachment::has_content(std::string_view bytes) const {
  return std::cmp_equal(bytes.size(), size) && kimberlite::sha256(bytes).hex() == sha256;
}

bool is_attachment_id(std::string_view text) {
  return !text.empty() && text.find_first_not_of("0123456789abcdef") == std::string_view::npos;
}

bool AttachmentFiles::has(const Attachment& file) const {
  return size_on_disk(folder_ / file.id) == file.size;
}

std::optional<std::string> AttachmentFiles::read_intact(const Attachment& file) const {
  auto bytes = read_file(folder_ / file.id, static_cast<std::size_t>(file.size));
  if (!bytes || !file.has_content(*bytes)) return std::nullopt;
  return *std::move(bytes);
}

std::int64_t AttachmentFiles::count_parts(const Attachment& file) const {
  if (has(file)) return file.parts();
  // A crash can leave all bytes without their final name. The last part must then be sent again.
  return std::min(size_on_disk(partial_path(file)) / kAttachmentPartBytes, file.parts() - 1);
}

Result<std::optional<std::string>> AttachmentFiles::read_part(const Attachment& file, std::int64_t part) const {
  if (!has(file)) return std::nullopt;
  const std::filesystem::path path = folder_ / file.id;
  const int descriptor = ::open(path.c_str(), O_RDONLY | O_CLOEXEC);
  if (descriptor < 0) return io_failure(path, "cannot read", errno);
  const absl::Cleanup close_file = [descriptor] { ::close(descriptor); };
  const std::int64_t offset = (part - 1) * kAttachmentPartBytes;
  std::string bytes(static_cast<std::size_t>(std::min(kAttachmentPartBytes, file.size - offset)), '\0');
  const ssize_t got = ::pread(descriptor, bytes.data(), bytes.size(), offset);
  if (got != std::ssize(bytes)) return io_failure(path, "cannot read", got < 0 ? errno : EIO);
  return bytes;
}

Result<void> AttachmentFiles::append(const Attachment& file, std::string_view bytes) const {
  const std::int64_t offset = count_parts(file) * kAttachmentPartBytes;
  // Asking for all the rest refuses a file that cannot fit before it has taken any space.
  auto written = prepare_for(static_cast<std::size_t>(file.size - offset));
  if (written) written = write_durably_at(partial_path(file), offset, bytes);
  if (!written && is_out_of_space(written.error())) static_cast<void>(delete_attachment_file(partial_path(file)));
  TRY(written);
  return offset + std::ssize(bytes) < file.size ? Result<void>() : finish(file);
}

Result<void> AttachmentFiles::replace(const std::string& id, std::string_view bytes) const {
  TRY(prepare_for(bytes.size()));
  return replace_file(folder_ / id, bytes, kSecretMode);
}

Result<void> AttachmentFiles::remove_if_damaged(const Attachment& file) const {
  if (!has(file)) return {};
  TRY_ASSIGN(const auto bytes, read_file(folder_ / file.id));
  return file.has_content(bytes) ? Result<void>() : delete_attachment_file(folder_ / file.id);
}

Result<void> AttachmentFiles::remove_all_except(const std::set<std::string>& ids) const {
  std::vector<std::filesystem::path> unlisted;
  std::error_code error;
  for (std::filesystem::directory_iterator at(folder_, error), end; !error && at != end; at.increment(error))
    if (std::error_code ignored; !at->is_directory(ignored) && !ids.contains(at->path().stem()))
      unlisted.push_back(at->path());
  if (error == std::errc::no_such_file_or_directory) return {};
  if (error) return io_failure(folder_, "cannot list the folder", error.value());
  for (const std::filesystem::path& path : unlisted) TRY(delete_attachment_file(path));
  return unlisted.empty() ? Result<void>() : sync_to_disk(folder_);
}

std::filesystem::path AttachmentFiles::partial_path(const Attachment& file) const {
  return folder_ / (file.id + ".partial");
}

Result<void> AttachmentFiles::prepare_for(std::size_t bytes) const {
  TRY(check_disk_reserve(folder_, bytes));
  return make_folder(folder_, S_IRWXU);
}

Result<void> AttachmentFiles::finish(const Attachment& file) const {
  const std::filesystem::path partial = partial_path(file);
  TRY_ASSIGN(const auto bytes, read_file(partial));
  if (file.has_content(bytes)) return move_file(partial, folder_ / file.id, IfExists::kReplace);
  TRY(delete_attachment_file(partial));
  return fail(Reason::WRONG_DIGEST, "sha256", "the uploaded parts do not have the digest that was given for the file",
              "Upload the file again.");
}

}  // namespace kimberlite::office
