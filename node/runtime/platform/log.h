// Structured logging. Each line has a stable event name followed by fields, as text or as one JSON object. Thread-safe.
#pragma once

#include <cstdint>
#include <initializer_list>
#include <string>
#include <string_view>
#include <utility>

#include "proto/base/error.h"

namespace kimberlite::runtime {

enum class Level : std::uint8_t { kDebug, kInfo, kWarn, kError };

/// The value of a log field. Numbers are written without quotes in JSON.
class LogValue {
 public:
  LogValue(std::string_view text) : text_(text) {}    // NOLINT(google-explicit-constructor)
  LogValue(const std::string& text) : text_(text) {}  // NOLINT(google-explicit-constructor)
  LogValue(const char* text) : text_(text) {}         // NOLINT(google-explicit-constructor)
  LogValue(std::uint64_t number)
      : text_(std::to_string(number)), number_(true) {}  // NOLINT(google-explicit-constructor)
  [[nodiscard]] const std::string& text() const { return text_; }
  [[nodiscard]] bool is_number() const { return number_; }

 private:
  std::string text_;
  bool number_{};
};

using LogFields = std::initializer_list<std::pair<std::string_view, LogValue>>;

/// Sets the process's log level ("debug", "info", "warn", "error") and format ("text", "json"). Logs go to standard
/// error.
void configure_log(const std::string& level, const std::string& format);
/// Changes only the level. Unlike configure_log(), this is safe while other threads log.
void set_log_level(const std::string& level);
/// Makes logging non-blocking. If standard error is a pipe, socket or terminal, log lines pass through a bounded queue,
/// which is flushed when the process exits or aborts. Fatal messages (proto/base/fatal_message.h) use that queue too,
/// and have error priority in the systemd journal. Call this once, before other threads start.
void start_daemon_log();
/// Returns the number of lines that the queue has dropped.
std::uint64_t log_lines_dropped();
/// Writes one event, e.g. log_event(Level::kInfo, "catch_up_done", {{"height", 12}}).
void log_event(Level level, std::string_view event, LogFields fields = {});
/// Formats an error that a peer or its connection caused. Omits the reason's general remedy, which is advice for a
/// client and does not apply to this node's operator.
std::string describe_peer_error(Error error);

}  // namespace kimberlite::runtime
