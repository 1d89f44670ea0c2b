#include "node/runtime/documents/file_io.h"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <cstring>
#include <utility>

#include "proto/base/assert.h"
#include "proto/base/files.h"

namespace kimberlite::runtime::documents {
namespace {

/// Rewords an error of the file system without its path, because clients see it.
std::unexpected<Error> disk_error(std::string_view step, const Error& cause) {
  return fail(is_out_of_space(cause) ? Reason::NO_SPACE : Reason::STORE_IO, "documents",
              "the node could not " + std::string(step) + ": " + std::strerror(cause.system_code));
}

/// Converts errno to an error.
std::unexpected<Error> disk_error(std::string_view step) {
  const int code = errno;
  return disk_error(step, io_failure({}, step, code).error());
}

Result<void> create_private_folder(const std::filesystem::path& folder) {
  const auto made = make_folder(folder, S_IRWXU);
  return made ? made : disk_error("create a folder", made.error());
}

}  // namespace

Result<void> move_document_file(const std::filesystem::path& source, const std::filesystem::path& target) {
  TRY(create_private_folder(target.parent_path()));
  const auto moved = move_file(source, target, IfExists::kReplace);
  return moved ? moved : disk_error("rename the file", moved.error());
}

FileWriter::FileWriter(std::filesystem::path path, int descriptor, const Digest& digest, std::uint64_t bytes)
    : path_(std::move(path)), descriptor_(descriptor), digest_(digest), bytes_(bytes) {}

Result<std::unique_ptr<FileWriter>> FileWriter::create(std::filesystem::path path, const Digest& digest,
                                                       std::uint64_t bytes) {
  TRY(create_private_folder(path.parent_path()));
  const int descriptor = ::open(path.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, S_IRUSR | S_IWUSR);
  if (descriptor < 0) return disk_error("create the file");
  return std::unique_ptr<FileWriter>(new FileWriter(std::move(path), descriptor, digest, bytes));
}

FileWriter::~FileWriter() {
  ::close(descriptor_);
  if (!path_.empty()) ::unlink(path_.c_str());
}

Result<void> FileWriter::append(std::string_view piece) {
  KIMBERLITE_ASSERT(piece.size() <= bytes_ - written_, "the caller writes no more than the file's size");
  for (std::string_view rest = piece; !rest.empty();) {
    const ssize_t done = ::write(descriptor_, rest.data(), rest.size());
    if (done < 0 && errno == EINTR) continue;
    if (done < 0) return disk_error("write the file");
    rest.remove_prefix(static_cast<std::size_t>(done));
  }
  hasher_.add(piece);
  const std::uint64_t whole_before = written_ / kPieceBytes * kPieceBytes;
  written_ += piece.size();
  // Starts the write-back of each complete piece now. Otherwise the final sync would write the whole file at once, and
  // the vote journal's next sync would wait behind it.
  if (const std::uint64_t whole = written_ / kPieceBytes * kPieceBytes; whole > whole_before)
    ::sync_file_range(descriptor_, static_cast<off_t>(whole_before), static_cast<off_t>(whole - whole_before),
                      SYNC_FILE_RANGE_WRITE);
  return {};
}

Result<void> FileWriter::finish() {
  KIMBERLITE_ASSERT(written_ == bytes_, "the caller has written the whole file");
  if (const Digest actual = hasher_.finish(); actual != digest_)
    return fail(Reason::WRONG_DIGEST, "digest",
                "the file's SHA-256 digest is " + actual.hex() + ", but the document's is " + digest_.hex());
  if (::fdatasync(descriptor_) != 0) return disk_error("sync the file");
  is_finished_ = true;
  return {};
}

Result<void> FileWriter::move_to(const std::filesystem::path& target) {
  KIMBERLITE_ASSERT(is_finished_, "only a complete and verified file gets its final name");
  TRY(move_document_file(path_, target));
  path_.clear();
  return {};
}

FileReader::FileReader(int descriptor, const Digest& digest, std::uint64_t bytes)
    : descriptor_(descriptor), digest_(digest), bytes_(bytes) {}

std::unique_ptr<FileReader> FileReader::open(const std::filesystem::path& path, const Digest& digest,
                                             std::uint64_t bytes) {
  const int descriptor = ::open(path.c_str(), O_RDONLY | O_CLOEXEC);
  if (descriptor < 0) return nullptr;
  std::unique_ptr<FileReader> reader(new FileReader(descriptor, digest, bytes));
  struct stat status{};
  if (::fstat(descriptor, &status) != 0 || !std::cmp_equal(status.st_size, bytes)) return nullptr;
  return reader;
}

FileReader::~FileReader() {
  ::close(descriptor_);
}

std::optional<std::string> FileReader::read(std::uint64_t offset, std::size_t size) {
  KIMBERLITE_ASSERT(offset <= bytes_ && size <= bytes_ - offset, "the caller reads within the file");
  std::string piece(size, '\0');
  for (std::size_t done = 0; done < size;) {
    const ssize_t got = ::pread(descriptor_, piece.data() + done, size - done, static_cast<off_t>(offset + done));
    if (got < 0 && errno == EINTR) continue;
    if (got <= 0) return std::nullopt;
    done += static_cast<std::size_t>(got);
  }
  if (offset != hashed_ || size == 0) return piece;
  hasher_.add(piece);
  hashed_ += size;
  if (hashed_ == bytes_ && hasher_.finish() != digest_) return std::nullopt;
  return piece;
}

bool FileReader::is_at(const std::filesystem::path& path) const {
  struct stat opened{};
  struct stat named{};
  return ::fstat(descriptor_, &opened) == 0 && ::stat(path.c_str(), &named) == 0 && opened.st_dev == named.st_dev &&
         opened.st_ino == named.st_ino;
}

}  // namespace kimberlite::runtime::documents
