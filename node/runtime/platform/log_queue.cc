#include "node/runtime/platform/log_queue.h"

#include <fcntl.h>
#include <poll.h>
#include <pthread.h>
#include <signal.h>
#include <unistd.h>

#include <atomic>
#include <cerrno>
#include <condition_variable>
#include <deque>
#include <mutex>
#include <optional>
#include <string_view>
#include <thread>
#include <utility>

namespace kimberlite::runtime {
namespace {

// Blocks until the reader has accepted all bytes. Returns false if the write fails.
bool write_log_line(int descriptor, std::string_view line) {
  while (!line.empty()) {
    const ssize_t written = ::write(descriptor, line.data(), line.size());
    if (written >= 0) {
      line.remove_prefix(static_cast<std::size_t>(written));
    } else if (errno == EAGAIN) {  // the parent process made the descriptor non-blocking
      pollfd writable{.fd = descriptor, .events = POLLOUT, .revents = 0};
      poll(&writable, 1, -1);
    } else if (errno != EINTR) {
      return false;
    }
  }
  return true;
}

}  // namespace

struct LogQueue::State {
  int descriptor{-1};
  std::size_t bytes_max{};
  ReportDropped report_dropped;
  std::mutex mutex;
  std::condition_variable changed;
  std::deque<std::string> lines;
  std::size_t bytes{};
  bool stopping{};
  std::atomic<std::uint64_t> unwritten{};  // the queued lines and the line that is being written
  std::atomic<std::uint64_t> dropped{};

  // REQUIRES: the mutex is held, and a line is queued.
  std::string pop() {
    std::string line = std::move(lines.front());
    lines.pop_front();
    bytes -= line.size();
    return line;
  }

  std::optional<std::string> wait_for_line() {
    std::unique_lock lock(mutex);
    changed.wait(lock, [this] { return stopping || !lines.empty(); });
    return stopping ? std::nullopt : std::optional(pop());
  }

  void run() {
    std::uint64_t reported = 0;
    while (const auto line = wait_for_line()) {
      if (!write_log_line(descriptor, *line)) {
        ++dropped;
      } else if (const std::uint64_t total = dropped; total > reported && unwritten == 1) {
        // The report of dropped lines is itself a log line. It is made only when the queue is empty, so that it
        // displaces no other line.
        report_dropped(total - std::exchange(reported, total));
      }
      --unwritten;
    }
    close(descriptor);
  }
};

LogQueue::LogQueue(int descriptor, std::size_t bytes_max, ReportDropped report_dropped)
    : state_(std::make_shared<State>()) {
  state_->descriptor = fcntl(descriptor, F_DUPFD_CLOEXEC, STDERR_FILENO + 1);
  state_->bytes_max = bytes_max;
  state_->report_dropped = std::move(report_dropped);
  // Block all signals while creating the thread. It inherits the mask, and so never receives a signal.
  sigset_t all;
  sigset_t previous;
  sigfillset(&all);
  pthread_sigmask(SIG_SETMASK, &all, &previous);
  std::thread([state = state_] {
    pthread_setname_np(pthread_self(), "kimberlite-log");
    state->run();
  }).detach();
  pthread_sigmask(SIG_SETMASK, &previous, nullptr);
}

LogQueue::~LogQueue() {
  const std::lock_guard lock(state_->mutex);
  state_->stopping = true;
  state_->changed.notify_one();
}

void LogQueue::push(std::string line) {
  const std::lock_guard lock(state_->mutex);
  ++state_->unwritten;
  state_->bytes += line.size();
  state_->lines.push_back(std::move(line));
  while (state_->bytes > state_->bytes_max && state_->lines.size() > 1) {
    state_->pop();
    ++state_->dropped;
    --state_->unwritten;
  }
  state_->changed.notify_one();
}

// Polls, because a signal handler may not lock a mutex.
bool LogQueue::flush(std::chrono::milliseconds timeout) const {
  constexpr int kPollMs = 1;
  const auto deadline = std::chrono::steady_clock::now() + timeout;
  while (state_->unwritten > 0) {
    if (std::chrono::steady_clock::now() >= deadline) return false;
    poll(nullptr, 0, kPollMs);
  }
  return true;
}

std::uint64_t LogQueue::dropped() const {
  return state_->dropped;
}

}  // namespace kimberlite::runtime
