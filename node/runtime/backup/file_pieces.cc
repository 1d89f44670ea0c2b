#include "node/runtime/backup/file_pieces.h"

#include <absl/cleanup/cleanup.h>
#include <fcntl.h>
#include <unistd.h>

#include <cerrno>
#include <cstddef>
#include <system_error>
#include <utility>
#include <vector>

#include "proto/base/files.h"

namespace kimberlite::runtime::backup {
namespace {

constexpr std::size_t kFilePieceBytes = 64UL * 1024;

}  // namespace

Result<void> read_pieces(int descriptor, const std::filesystem::path& name, const Sink& sink) {
  std::vector<char> buffer(kFilePieceBytes);
  while (true) {
    const ssize_t bytes = ::read(descriptor, buffer.data(), buffer.size());
    if (bytes == 0) return {};
    if (bytes < 0 && errno != EINTR) return io_failure(name, "cannot read", errno);
    if (bytes > 0) TRY(sink({buffer.data(), static_cast<std::size_t>(bytes)}));
  }
}

Source file_source(std::filesystem::path file) {
  return [path = std::move(file)](const Sink& sink) -> Result<void> {
    const int descriptor = ::open(path.c_str(), O_RDONLY | O_CLOEXEC);
    if (descriptor < 0 && errno == ENOENT)
      return fail(Reason::NOT_FOUND, path.string(), "the file does not exist", "Check the path.");
    if (descriptor < 0) return io_failure(path, "cannot read", errno);
    const absl::Cleanup close_file = [descriptor] { ::close(descriptor); };
    return read_pieces(descriptor, path, sink);
  };
}

Result<std::string> content_of(const Source& source) {
  std::string content;
  TRY(source([&content](std::string_view piece) -> Result<void> {
    if (content.size() + piece.size() > kFileBytesMax)
      return fail(Reason::BAD_REQUEST, "file", "it has more than " + std::to_string(kFileBytesMax) + " bytes",
                  "Check that you named the right file.");
    content += piece;
    return {};
  }));
  return content;
}

Result<Digest> digest_of(const Source& source) {
  Sha256 hasher;
  TRY(source([&hasher](std::string_view piece) {
    hasher.add(piece);
    return Result<void>();
  }));
  return hasher.finish();
}

Result<std::set<std::filesystem::path>> files_below(const std::filesystem::path& folder) {
  std::set<std::filesystem::path> files;
  std::error_code status;
  if (!std::filesystem::exists(folder, status) && !status) return files;
  for (std::filesystem::recursive_directory_iterator at(folder, status), end; at != end; at.increment(status))
    if (std::error_code ignored; at->is_regular_file(ignored) && !UnfinishedFile::has_hidden_name(at->path()))
      files.insert(at->path().lexically_relative(folder));
  if (status) return io_failure(folder, "cannot list the folder", status.value());
  return files;
}

}  // namespace kimberlite::runtime::backup
