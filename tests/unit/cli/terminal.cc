#include "terminal.h"

#include <gtest/gtest.h>
#include <poll.h>
#include <pty.h>
#include <signal.h>
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <iostream>

namespace kimberlite::cli {
namespace {

/// How long to wait for terminal output before giving up.
constexpr int kTerminalWaitMs = 60'000;

[[noreturn]] void run_and_exit(const std::function<int()>& work) {
  const int status = work();
  std::cout.flush();
  std::cerr.flush();
  _exit(status);
}

int status_of(pid_t process) {
  int status = 0;
  EXPECT_EQ(waitpid(process, &status, 0), process);
  return WIFEXITED(status) ? WEXITSTATUS(status) : -1;
}

}  // namespace

Terminal::Terminal(const std::function<int()>& work) {
  process_ = forkpty(&screen_, nullptr, nullptr, nullptr);
  if (process_ == 0) run_and_exit(work);
  EXPECT_GT(process_, 0) << "cannot create a pseudo-terminal";
}

Terminal::~Terminal() {
  if (process_ > 0) {
    kill(process_, SIGKILL);
    waitpid(process_, nullptr, 0);
  }
  close(screen_);
}

bool Terminal::read_more() {
  pollfd ready{screen_, POLLIN, 0};
  std::array<char, 1024> bytes{};
  if (poll(&ready, 1, kTerminalWaitMs) != 1) return false;
  const ssize_t got = ::read(screen_, bytes.data(), bytes.size());
  if (got <= 0) return false;  // The child has closed the terminal.
  shown_.append(bytes.data(), static_cast<std::size_t>(got));
  return true;
}

void Terminal::answer(std::string_view prompt, std::string_view typed) {
  std::size_t at = shown_.find(prompt, read_);
  for (; at == std::string::npos; at = shown_.find(prompt, read_))
    ASSERT_TRUE(read_more()) << "the prompt did not appear: " << prompt << "\nshown: " << shown_;
  read_ = at + prompt.size();
  const std::string line = std::string(typed) + "\n";
  ASSERT_EQ(write(screen_, line.data(), line.size()), static_cast<ssize_t>(line.size()));
}

int Terminal::end() {
  while (read_more()) {
  }
  return status_of(std::exchange(process_, -1));
}

int without_terminal(const std::function<int()>& work, std::string& error_output) {
  std::array<int, 2> ends{};
  EXPECT_EQ(pipe(ends.data()), 0);
  const pid_t process = fork();
  if (process == 0) {
    setsid();
    dup2(ends[1], STDERR_FILENO);
    run_and_exit(work);
  }
  close(ends[1]);
  std::array<char, 1024> bytes{};
  for (ssize_t got = 0; (got = ::read(ends[0], bytes.data(), bytes.size())) > 0;)
    error_output.append(bytes.data(), static_cast<std::size_t>(got));
  close(ends[0]);
  return status_of(process);
}

}  // namespace kimberlite::cli
