#include "node/runtime/platform/log.h"

#include <signal.h>
#include <spdlog/pattern_formatter.h>
#include <spdlog/sinks/base_sink.h>
#include <spdlog/spdlog.h>
#include <sys/stat.h>
#include <unistd.h>

#include <atomic>
#include <boost/json.hpp>
#include <chrono>
#include <cstdio>
#include <cstdlib>
#include <exception>
#include <memory>
#include <mutex>
#include <utility>

#include "node/runtime/platform/log_queue.h"
#include "proto/base/fatal_message.h"
#include "proto/base/printable.h"

namespace kimberlite::runtime {
namespace {

/// Maximum bytes of log lines queued for a slow reader of standard error.
constexpr std::size_t kLogQueueBytesMax = 1024UL * 1024;
/// A process that exits or aborts waits this long for its last lines to be read.
constexpr std::chrono::seconds kLogFlushTimeout{2};
constexpr std::string_view kJournalErrorPrefix = "<3>";

// The queue and the logger are never destroyed, because threads of libraries may log while the process exits.
std::atomic<LogQueue*> log_queue{nullptr};

void write_to_log(std::string text) {
  if (LogQueue* queue = log_queue) return queue->push(std::move(text));
  std::fwrite(text.data(), 1, text.size(), stderr);
}

class LogSink final : public spdlog::sinks::base_sink<std::mutex> {
  void sink_it_(const spdlog::details::log_msg& message) override {
    spdlog::memory_buf_t line;
    formatter_->format(message, line);
    write_to_log({line.data(), line.size()});
  }
  void flush_() override {}
};

spdlog::logger* logger() {
  static auto* const instance = new spdlog::logger("kimberlited", std::make_shared<LogSink>());
  return instance;
}

bool& json() {
  static bool enabled = false;
  return enabled;
}

spdlog::level::level_enum to_spdlog(Level level) {
  switch (level) {
    case Level::kDebug:
      return spdlog::level::debug;
    case Level::kInfo:
      return spdlog::level::info;
    case Level::kWarn:
      return spdlog::level::warn;
    case Level::kError:
      return spdlog::level::err;
  }
  return spdlog::level::err;
}

/// Returns true if standard error is connected to the systemd journal, which reads a prefix such as "<3>" as the line's
/// priority.
bool is_journal() {
  const char* stream = std::getenv("JOURNAL_STREAM");
  struct stat file{};
  return stream != nullptr && fstat(STDERR_FILENO, &file) == 0 &&
         std::to_string(file.st_dev) + ":" + std::to_string(file.st_ino) == stream;
}

/// Formats the log level as a syslog(3) priority prefix.
class Priority final : public spdlog::custom_flag_formatter {
 public:
  void format(const spdlog::details::log_msg& message, const std::tm&, spdlog::memory_buf_t& out) override {
    const std::string_view priority = message.level >= spdlog::level::err    ? kJournalErrorPrefix
                                      : message.level == spdlog::level::warn ? "<4>"
                                      : message.level == spdlog::level::info ? "<6>"
                                                                             : "<7>";
    out.append(priority.data(), priority.data() + priority.size());
  }
  [[nodiscard]] std::unique_ptr<custom_flag_formatter> clone() const override { return std::make_unique<Priority>(); }
};

// Returns `text` as a quoted and escaped JSON string.
std::string json_quoted(std::string_view text) {
  return boost::json::serialize(boost::json::string(text));
}

void flush_log() {
  if (const LogQueue* queue = log_queue) queue->flush(kLogFlushTimeout);
}

// Handles SIGABRT by flushing the log and raising the signal again. SA_RESETHAND has restored the default action, so
// the signal ends the process when this handler returns.
void flush_log_and_abort(int signal_number) {
  flush_log();
  raise(signal_number);
}

void log_fatal_message(std::string_view text) {
  const std::string prefix(is_journal() ? kJournalErrorPrefix : "");
  std::string lines = prefix;
  for (const char character : text) {
    lines += character;
    if (character == '\n') lines += prefix;
  }
  write_to_log(lines + '\n');
  flush_log();
}

// Replaces the default std::terminate handler, which would bypass the log queue and could block on standard error.
[[noreturn]] void log_termination() {
  std::string what = "std::terminate was called";
  try {
    if (const auto thrown = std::current_exception()) std::rethrow_exception(thrown);
  } catch (const std::exception& thrown) {
    what = thrown.what();
  } catch (...) {
    what = "an exception of unknown type was not caught";
  }
  log_fatal_message("kimberlited: aborted: " + printable(what));
  std::abort();
}

}  // namespace

void start_daemon_log() {
  fatal_message_writer = log_fatal_message;
  std::set_terminate(log_termination);
  // Skip the queue if standard error is a regular file. Writes to a file cannot be stalled by a reader, and direct
  // writes lose no lines when the process is killed.
  struct stat file{};
  if (fstat(STDERR_FILENO, &file) != 0 || S_ISREG(file.st_mode)) return;
  log_queue = new LogQueue(STDERR_FILENO, kLogQueueBytesMax, [](std::uint64_t lines) {
    log_event(Level::kWarn, "log_lines_dropped", {{"lines", lines}, {"why", "standard error was not being read"}});
  });
  std::atexit(flush_log);
  struct sigaction on_abort{};
  on_abort.sa_handler = flush_log_and_abort;
  on_abort.sa_flags = static_cast<int>(SA_RESETHAND);
  sigaction(SIGABRT, &on_abort, nullptr);
}

std::uint64_t log_lines_dropped() {
  const LogQueue* queue = log_queue;
  return queue == nullptr ? 0 : queue->dropped();
}

void set_log_level(const std::string& level) {
  logger()->set_level(spdlog::level::from_str(level == "error" ? "err" : level));
}

void configure_log(const std::string& level, const std::string& format) {
  json() = format == "json";
  set_log_level(level);
  auto formatter = std::make_unique<spdlog::pattern_formatter>(spdlog::pattern_time_type::utc);
  formatter->add_flag<Priority>('*').set_pattern(
      std::string(is_journal() ? "%*" : "") +
      (json() ? R"({"time":"%Y-%m-%dT%H:%M:%S.%eZ","level":"%l",%v})" : "%Y-%m-%dT%H:%M:%S.%eZ %-5l %v"));
  logger()->set_formatter(std::move(formatter));
}

void log_event(Level level, std::string_view event, LogFields fields) {
  if (!logger()->should_log(to_spdlog(level))) return;
  std::string line = json() ? "\"event\":" + json_quoted(event) : std::string(event);
  for (const auto& [key, value] : fields) {
    const std::string text = printable(value.text());
    if (json()) {
      line += "," + json_quoted(key) + ":" + (value.is_number() ? text : json_quoted(text));
    } else {
      const bool plain = text.find_first_of(" \"") == std::string::npos;
      line += " " + std::string(key) + "=" + (plain ? text : json_quoted(text));
    }
  }
  logger()->log(to_spdlog(level), line);
}

std::string describe_peer_error(Error error) {
  error.message.add_remedy(Remedy::none());
  return error.to_string();
}

}  // namespace kimberlite::runtime
