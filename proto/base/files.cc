#include "proto/base/files.h"

#include <fcntl.h>
#include <unistd.h>

#include <cerrno>
#include <cstring>
#include <fstream>
#include <sstream>
#include <system_error>

#include "proto/base/text_file.h"

namespace kimberlite {

std::unexpected<Error> io_failure(const std::filesystem::path& path, std::string_view what, int error) {
  return fail(Reason::STORE_IO, path.string(), std::string(what) + ": " + std::strerror(error));
}

Result<void> write_to_descriptor(int descriptor, const std::filesystem::path& path, std::string_view bytes) {
  while (!bytes.empty()) {
    const ssize_t written = ::write(descriptor, bytes.data(), bytes.size());
    if (written < 0) return io_failure(path, "cannot write", errno);
    bytes.remove_prefix(static_cast<std::size_t>(written));
  }
  return {};
}

Result<void> check_file(const std::filesystem::path& path, std::size_t bytes_max) {
  std::error_code status;
  if (!std::filesystem::exists(path, status))
    return fail(Reason::NOT_FOUND, path.string(), "the file does not exist. Check the path.");
  if (!std::filesystem::is_regular_file(path, status))
    return fail(Reason::BAD_REQUEST, path.string(),
                "this is not a regular file. Give the path of a file, not of a folder, pipe or device.");
  if (std::filesystem::file_size(path, status) > bytes_max)
    return fail(Reason::BAD_REQUEST, path.string(),
                "the file is larger than the limit of " + std::to_string(bytes_max) +
                    " bytes. Check that it is the right file.");
  return {};
}

Result<std::string> read_file(const std::filesystem::path& path, std::size_t bytes_max) {
  TRY(check_file(path, bytes_max));
  std::ifstream file(path, std::ios::binary);
  if (!file) return io_failure(path, "the file cannot be read", errno);
  std::ostringstream bytes;
  bytes << file.rdbuf();
  if (!file.good() && !file.eof()) return fail(Reason::STORE_IO, path.string(), "the file cannot be read");
  return std::move(bytes).str();
}

Result<std::string> read_text_file(const std::filesystem::path& path, std::size_t bytes_max) {
  TRY_ASSIGN(const auto bytes, read_file(path, bytes_max));
  return normalize_text_file(bytes);
}

Result<void> write_new_file(const std::filesystem::path& path, std::string_view bytes, mode_t mode) {
  const int descriptor = ::open(path.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, mode);
  if (descriptor < 0) {
    if (errno == EEXIST) {
      return fail(Reason::BAD_REQUEST, path.string(),
                  "the file already exists and will not be overwritten. Move it or choose another file name.");
    }
    return io_failure(path, "cannot create", errno);
  }
  auto written = write_to_descriptor(descriptor, path, bytes);
  if (written && ::fsync(descriptor) != 0) written = io_failure(path, "cannot sync", errno);
  ::close(descriptor);
  if (!written) ::unlink(path.c_str());  // A partial file would block the next attempt.
  return written;
}

Result<void> make_folder(const std::filesystem::path& path) {
  std::error_code status;
  std::filesystem::create_directories(path, status);
  if (status) return fail(Reason::STORE_IO, path.string(), "cannot create the folder: " + status.message());
  return {};
}

}  // namespace kimberlite
