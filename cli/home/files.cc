#include "cli/home/files.h"
#include "cli/home/stored_key.h"
#include "cli/home/viewing_keys.h"

#include <unistd.h>

#include <array>
#include <cerrno>
#include <sstream>
#include <system_error>

namespace kimberlite::cli {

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
                  "the input is larger than the limit of " + std::to_string(bytes_max) + " bytes",
                  "Split it into smaller parts.");
  }
}

Result<void> check_replaceable(const std::filesystem::path& path) {
  std::error_code ignored;
  const auto there = std::filesystem::status(path, ignored);
  if (std::filesystem::exists(there) && !std::filesystem::is_regular_file(there))
    return fail(Reason::BAD_REQUEST, path.string(), "this is not a regular file, so it will not be replaced",
                "Choose another file name.");
  if (std::ostringstream warnings; read_stored_key(path, warnings) || is_viewing_key_file(path))
    return fail(Reason::BAD_REQUEST, path.string(), "this file contains a key and will not be overwritten",
                "Choose another file name.");
  return {};
}

Result<void> replace_output_file(const std::filesystem::path& path, std::string_view bytes) {
  TRY(check_replaceable(path));
  std::error_code ignored;
  if (std::filesystem::is_symlink(path, ignored)) {
    if (!std::filesystem::exists(path, ignored))
      return fail(Reason::BAD_REQUEST, path.string(), "this symbolic link points to a file that does not exist",
                  "Remove the link or choose another file name.");
    return replace_output_file(std::filesystem::canonical(path), bytes);
  }
  return replace_file(path, bytes);
}

}  // namespace kimberlite::cli
