#include "cli/home/open_file.h"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <cstdlib>
#include <limits>
#include <system_error>

#include "cli/home/files.h"

namespace kimberlite::cli {

Result<OpenFile> OpenFile::open(const std::filesystem::path& path) {
  if (const auto checked = check_file(path, std::numeric_limits<std::size_t>::max()); !checked)
    return fail(Reason::BAD_REQUEST, checked.error().field, checked.error().message);
  const int descriptor = ::open(path.c_str(), O_RDONLY | O_CLOEXEC);
  if (descriptor < 0) return io_failure(path, "cannot open", errno);
  return OpenFile(descriptor, path.string());
}

Result<OpenFile> OpenFile::temporary() {
  std::error_code status;
  const std::filesystem::path folder = std::filesystem::temp_directory_path(status);
  if (status) return io_failure("TMPDIR", "cannot use the temporary folder", status.value());
  std::string name = (folder / "kimberlite-XXXXXX").string();
  const int descriptor = ::mkostemp(name.data(), O_CLOEXEC);
  if (descriptor < 0) return io_failure(name, "cannot create", errno);
  ::unlink(name.c_str());
  return OpenFile(descriptor, std::move(name));
}

OpenFile::OpenFile(OpenFile&& other) noexcept
    : descriptor_(std::exchange(other.descriptor_, -1)), name_(std::move(other.name_)) {}

OpenFile& OpenFile::operator=(OpenFile&& other) noexcept {
  std::swap(descriptor_, other.descriptor_);
  std::swap(name_, other.name_);
  return *this;
}

OpenFile::~OpenFile() {
  if (descriptor_ >= 0) ::close(descriptor_);
}

Result<std::uint64_t> OpenFile::size() const {
  struct stat status{};
  if (::fstat(descriptor_, &status) != 0) return io_failure(name_, "cannot read", errno);
  return static_cast<std::uint64_t>(status.st_size);
}

Result<std::string> OpenFile::piece_at(std::uint64_t offset) const {
  std::string piece(kFilePieceBytes, '\0');
  const ssize_t got = ::pread(descriptor_, piece.data(), piece.size(), static_cast<off_t>(offset));
  if (got < 0) return io_failure(name_, "cannot read", errno);
  piece.resize(static_cast<std::size_t>(got));
  return piece;
}

Result<void> OpenFile::for_each_piece(const std::function<Result<void>(std::string_view piece)>& use) const {
  TRY_ASSIGN(const std::uint64_t bytes, size());
  for (std::uint64_t offset = 0; offset < bytes;) {
    TRY_ASSIGN(const std::string piece, piece_at(offset));
    if (piece.empty()) break;
    TRY(use(piece));
    offset += piece.size();
  }
  return {};
}

Result<Digest> OpenFile::digest() const {
  Sha256 hash;
  TRY(for_each_piece([&](std::string_view piece) {
    hash.add(piece);
    return Result<void>();
  }));
  return hash.finish();
}

Result<void> OpenFile::append(std::string_view bytes) {
  return write_to_descriptor(descriptor_, name_, bytes);
}

Result<void> OpenFile::copy_to(const std::filesystem::path& path, mode_t mode, bool may_replace) const {
  TRY(check_copy_target(path, may_replace));
  TRY_ASSIGN(UnfinishedFile copy, UnfinishedFile::create(path, kSecretMode));
  TRY(for_each_piece([&](std::string_view piece) { return copy.append(piece); }));
  // Some file systems have no modes. The file then keeps the private mode with which it was created.
  ::fchmod(copy.descriptor(), mode);
  return copy.publish(may_replace ? IfExists::kReplace : IfExists::kFail);
}

Result<void> check_copy_target(const std::filesystem::path& path, bool may_replace) {
  std::error_code status;
  if (path.has_parent_path() && !std::filesystem::is_directory(path.parent_path(), status))
    return fail(Reason::BAD_REQUEST, path.string(), "the folder does not exist", "Create it, or choose another path.");
  if (may_replace) return check_replaceable(path);
  if (!std::filesystem::exists(std::filesystem::symlink_status(path, status))) return {};
  return fail(Reason::BAD_REQUEST, path.string(), "the file already exists and will not be overwritten",
              "Move it or choose another file name.");
}

}  // namespace kimberlite::cli
