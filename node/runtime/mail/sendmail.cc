#include "node/runtime/mail/sendmail.h"

#include <absl/cleanup/cleanup.h>
#include <absl/strings/ascii.h>
#include <absl/strings/str_cat.h>
#include <fcntl.h>
#include <signal.h>
#include <sys/mman.h>
#include <sys/wait.h>
#include <sysexits.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <optional>
#include <system_error>
#include <thread>
#include <vector>

#include "proto/base/child_process.h"
#include "proto/base/printable.h"

namespace kimberlite::runtime::mail {
namespace {

using Outcome = Delivery::Outcome;

/// The program's writes fail once its output has reached this size.
constexpr off_t kOutputBytesMax = 64 * 1024;
/// The log gets this much of the program's output.
constexpr std::size_t kLoggedOutputBytes = 300;
constexpr std::chrono::milliseconds kExitPollInterval{10};

/// Returns only the variables that a mail program needs, because others may hold secrets of the node.
std::vector<std::string> sendmail_environment() {
  std::vector<std::string> kept;
  for (char** entry = environ; *entry != nullptr; ++entry)
    if (const std::string_view variable = *entry; variable.starts_with("PATH=") || variable.starts_with("HOME="))
      kept.emplace_back(variable);
  return kept;
}

/// Returns the child's wait status, or nullopt if it had to be killed.
std::optional<int> wait_or_kill(pid_t child, std::chrono::milliseconds timeout) {
  const auto deadline = std::chrono::steady_clock::now() + timeout;
  int status = 0;
  for (; std::chrono::steady_clock::now() < deadline; std::this_thread::sleep_for(kExitPollInterval))
    if (::waitpid(child, &status, WNOHANG) == child) return status;
  // A program that has changed its user cannot be killed, and waiting for it would block without a limit.
  if (::kill(-child, SIGKILL) != 0) return std::nullopt;
  while (::waitpid(child, &status, 0) < 0 && errno == EINTR) continue;
  return std::nullopt;
}

std::string start_of_output(int output) {
  std::string text(kLoggedOutputBytes, '\0');
  if (::pread(output, text.data(), text.size(), 0) < 0) return {};
  text.resize(std::min(text.size(), text.find('\0')));
  absl::StripAsciiWhitespace(&text);
  return text.empty() ? "" : ": " + printable(text);
}

}  // namespace

Delivery run_sendmail(const Settings& settings, const std::string& to, std::string_view message,
                      std::chrono::milliseconds timeout) {
  // Files in memory keep the message off the disk. Unlike pipes, they never block either process.
  const int input = ::memfd_create("mail", MFD_CLOEXEC);
  const int output = ::memfd_create("sendmail-output", MFD_CLOEXEC | MFD_ALLOW_SEALING);
  const absl::Cleanup close_files = [input, output] {
    ::close(input);
    ::close(output);
  };
  if (::pwrite(input, message.data(), message.size(), 0) != static_cast<ssize_t>(message.size()) ||
      ::ftruncate(output, kOutputBytesMax) != 0 || ::fcntl(output, F_ADD_SEALS, F_SEAL_GROW) != 0)
    return {Outcome::kFailed, "cannot prepare the message for sendmail"};
  const std::string program = settings.sendmail.string();
  const auto child = start_child_process({.program = program,
                                          .arguments = {program, "-i", "-f", settings.from, "--", to},
                                          .environment = sendmail_environment(),
                                          .input = input,
                                          .output = output,
                                          .error = output,
                                          .has_own_process_group = true});
  if (!child) return {Outcome::kFailed, absl::StrCat("cannot run ", program, ": ", child.error().message())};

  const std::optional<int> status = wait_or_kill(*child, timeout);
  if (!status) return {Outcome::kFailed, absl::StrCat(program, " did not finish in time", start_of_output(output))};
  if (!WIFEXITED(*status)) return {Outcome::kFailed, absl::StrCat(program, " ended with signal ", WTERMSIG(*status))};
  const int code = WEXITSTATUS(*status);
  if (code == EX_OK) return {Outcome::kSent};
  return {code == EX_NOUSER || code == EX_DATAERR ? Outcome::kRejected : Outcome::kFailed,
          absl::StrCat(program, " exited with status ", code, start_of_output(output))};
}

std::string sendmail_problem(const std::filesystem::path& program) {
  std::error_code ignored;
  if (std::filesystem::is_regular_file(program, ignored) && ::access(program.c_str(), X_OK) == 0) return {};
  return program.string() +
         " is not a program that the node can run. Install a mail program such as msmtp-mta, or correct mail.sendmail.";
}

bool needs_privileges(const std::filesystem::path& program) {
  using std::filesystem::perms;
  const auto changes_identity = [](const std::filesystem::path& file) {
    std::error_code missing;
    const perms mode = std::filesystem::status(file, missing).permissions();
    return !missing && (mode & (perms::set_uid | perms::set_gid)) != perms::none;
  };
  return changes_identity(program) || changes_identity(program.parent_path() / "postdrop");
}

}  // namespace kimberlite::runtime::mail
