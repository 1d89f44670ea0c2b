#include "cli/local_console/launch_page.h"

#include <fcntl.h>
#include <spawn.h>
#include <unistd.h>

#include <cerrno>
#include <cstdlib>
#include <cstring>
#include <utility>

#include "cli/home/files.h"

extern char** environ;  // NOLINT(readability-redundant-declaration): POSIX lets programs declare it

namespace kimberlite::cli {
namespace {

constexpr const char* kFile = "open.html";

std::string redirect_page(const std::string& address) {
  return "<!doctype html>\n<html lang=\"en\">\n<head>\n<meta charset=\"utf-8\">\n<title>Kimberlite</title>\n"
         "<meta http-equiv=\"refresh\" content=\"0; url=" +
         address + "\">\n</head>\n<body><p><a href=\"" + address +
         "\">Open the local console</a></p></body>\n</html>\n";
}

}  // namespace

Result<LaunchPage> LaunchPage::write(const std::filesystem::path& home, const std::string& address) {
  std::error_code status;
  std::string folder = std::filesystem::absolute(home, status).lexically_normal() / "desk-XXXXXX";
  if (::mkdtemp(folder.data()) == nullptr)  // mkdtemp uses mode 0700.
    return fail(Reason::STORE_IO, folder, std::string("cannot create the folder: ") + std::strerror(errno));
  LaunchPage page{std::filesystem::path(folder)};
  TRY(write_new_file(page.folder_ / kFile, redirect_page(address), kSecretMode));
  return page;
}

LaunchPage::LaunchPage(LaunchPage&& other) noexcept : folder_(std::exchange(other.folder_, {})) {}

LaunchPage::~LaunchPage() {
  std::error_code ignored;
  if (!folder_.empty()) std::filesystem::remove_all(folder_, ignored);
}

Result<void> LaunchPage::open() const {
  std::string program = "xdg-open";
  std::string file = folder_ / kFile;
  char* arguments[] = {program.data(), file.data(), nullptr};
  posix_spawn_file_actions_t files;
  posix_spawn_file_actions_init(&files);
  posix_spawn_file_actions_addopen(&files, STDIN_FILENO, "/dev/null", O_RDWR, 0);
  posix_spawn_file_actions_adddup2(&files, STDIN_FILENO, STDOUT_FILENO);
  posix_spawn_file_actions_adddup2(&files, STDIN_FILENO, STDERR_FILENO);
  // The browser outlives this process, so it must not inherit the listening socket or receive the terminal's Ctrl-C.
  posix_spawn_file_actions_addclosefrom_np(&files, STDERR_FILENO + 1);
  posix_spawnattr_t attributes;
  posix_spawnattr_init(&attributes);
  posix_spawnattr_setflags(&attributes, POSIX_SPAWN_SETSID);
  pid_t process{};
  const int error = posix_spawnp(&process, program.c_str(), &files, &attributes, arguments, environ);
  posix_spawnattr_destroy(&attributes);
  posix_spawn_file_actions_destroy(&files);
  if (error != 0) return fail(Reason::UNAVAILABLE, program, std::strerror(error));
  return {};
}

}  // namespace kimberlite::cli
