#include "cli/home/files.h"
#include "cli/home/stored_key.h"
#include "cli/home/viewing_keys.h"

#include <fcntl.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <cstring>
#include <fstream>
#include <sstream>
#include <system_error>

#include "proto/base/text_file.h"

namespace kimberlite::cli {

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
  std::ostringstream bytes;
  bytes << file.rdbuf();
  if (!file.good() && !file.eof()) return fail(Reason::STORE_IO, path.string(), "the file cannot be read");
  return std::move(bytes).str();
}

Result<std::string> read_text_file(const std::filesystem::path& path, std::size_t bytes_max) {
  TRY_ASSIGN(const auto bytes, read_file(path, bytes_max));
  return normalize_text_file(bytes);
}

Result<std::string> read_standard_input(std::size_t bytes_max) {
  std::string bytes;
  std::array<char, 65'536> buffer{};
  while (true) {
    const ssize_t got = ::read(STDIN_FILENO, buffer.data(), buffer.size());
    if (got < 0 && errno == EINTR) continue;
    if (got < 0) return io_failure("standard input", "cannot read", errno);
    if (got == 0) return bytes;
    bytes.append(buffer.data(), static_cast<std::size_t>(got));
    if (bytes.size() > bytes_max)
      return fail(Reason::BAD_REQUEST, "standard input",
                  "the input is larger than the limit of " + std::to_string(bytes_max) +
                      " bytes. Split it into smaller parts.");
  }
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

Result<void> check_replaceable(const std::filesystem::path& path) {
  std::error_code ignored;
  const auto there = std::filesystem::status(path, ignored);
  if (std::filesystem::exists(there) && !std::filesystem::is_regular_file(there))
    return fail(Reason::BAD_REQUEST, path.string(),
                "this is not a regular file, so it will not be replaced. Choose another file name.");
  if (std::ostringstream warnings; read_stored_key(path, warnings) || is_viewing_key_file(path))
    return fail(Reason::BAD_REQUEST, path.string(),
                "this file contains a key and will not be overwritten. Choose another file name.");
  return {};
}

Result<void> replace_file(const std::filesystem::path& path, std::string_view bytes) {
  TRY(check_replaceable(path));
  std::error_code ignored;
  if (std::filesystem::is_symlink(path, ignored)) {
    if (!std::filesystem::exists(path, ignored))
      return fail(
          Reason::BAD_REQUEST, path.string(),
          "this symbolic link points to a file that does not exist. Remove the link or choose another file name.");
    return replace_file(std::filesystem::canonical(path), bytes);
  }
  const std::filesystem::path beside = path.string() + ".new";
  std::filesystem::remove(beside, ignored);
  TRY(write_new_file(beside, bytes));
  std::error_code status;
  std::filesystem::rename(beside, path, status);
  if (status) return fail(Reason::STORE_IO, path.string(), "cannot replace: " + status.message());
  return {};
}

Result<void> make_folder(const std::filesystem::path& path) {
  std::error_code status;
  std::filesystem::create_directories(path, status);
  if (status) return fail(Reason::STORE_IO, path.string(), "cannot create the folder: " + status.message());
  return {};
}

}  // namespace kimberlite::cli
