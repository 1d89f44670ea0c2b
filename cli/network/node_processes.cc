#include "cli/network/node_processes.h"

#include <fcntl.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <chrono>
#include <csignal>
#include <cstring>
#include <fstream>
#include <thread>

namespace kimberlite::cli {
namespace {

constexpr const char* kProgram = "kimberlited";

/// Runs in the forked child and executes the node. It must not allocate memory before exec.
[[noreturn]] void exec_node(const char* configuration, int log, pid_t parent) {
  constexpr int kNotStarted = 127;
  constexpr std::string_view kMissing = "Cannot start kimberlited. Check that its folder is in PATH.\n";
  setpgid(0, 0);  // Ctrl-C must reach only the parent, which may need the nodes to finish its work.
  sigset_t none;
  sigemptyset(&none);
  sigprocmask(SIG_SETMASK, &none, nullptr);
  prctl(PR_SET_PDEATHSIG, SIGTERM);
  if (getppid() != parent) _exit(kNotStarted);  // The parent exited before prctl took effect.
  dup2(log, STDOUT_FILENO);
  dup2(log, STDERR_FILENO);
  execlp(kProgram, kProgram, "run", "--config", configuration, nullptr);
  [[maybe_unused]] const auto written = write(STDERR_FILENO, kMissing.data(), kMissing.size());
  _exit(kNotStarted);
}

std::string last_line(const std::filesystem::path& file) {
  std::ifstream log(file);
  std::string last;
  for (std::string line; std::getline(log, line);)
    if (!line.empty()) last = line;
  return last;
}

}  // namespace

Result<void> NodeProcesses::start(const std::string& node, const std::filesystem::path& folder) {
  constexpr mode_t kOwnerOnly = 0600;
  const std::string configuration = (folder / "kimberlited.toml").string();
  const std::filesystem::path file = folder / "kimberlited.log";
  const int log = open(file.c_str(), O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC, kOwnerOnly);
  if (log < 0) return fail(Reason::STORE_IO, file.string(), std::strerror(errno));
  const pid_t parent = getpid();
  const pid_t process = fork();
  if (process == 0) exec_node(configuration.c_str(), log, parent);
  const int error = errno;
  close(log);
  if (process < 0)
    return fail(Reason::UNAVAILABLE, node, std::string("cannot start the node's process: ") + std::strerror(error),
                "Check this machine's free memory and process limit.");
  children_[node] = {process, file};
  return {};
}

Result<void> NodeProcesses::check() {
  for (const auto& [node, child] : children_) {
    if (waitpid(child.process, nullptr, WNOHANG) != child.process) continue;
    const std::filesystem::path log = child.log;
    const std::string name = node;
    children_.erase(name);
    return fail(Reason::UNAVAILABLE, name, "the node has exited, and its last log line is \"" + last_line(log) + "\"",
                "See " + log.string() + " for details.");
  }
  return {};
}

NodeProcesses::~NodeProcesses() {
  constexpr std::chrono::milliseconds kPause{20};
  for (const auto& [node, child] : children_) kill(child.process, SIGTERM);
  const auto until = std::chrono::steady_clock::now() + std::chrono::seconds(kNodeStopSeconds);
  for (const auto& [node, child] : children_) {
    while (waitpid(child.process, nullptr, WNOHANG) == 0) {
      if (std::chrono::steady_clock::now() > until) kill(child.process, SIGKILL);
      std::this_thread::sleep_for(kPause);
    }
  }
}

}  // namespace kimberlite::cli
