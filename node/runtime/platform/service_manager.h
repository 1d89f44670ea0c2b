// Reports readiness, status and watchdog pings to systemd (sd_notify(3)). Does nothing if NOTIFY_SOCKET is not set.
// Thread-safe.
#pragma once

#include <chrono>
#include <optional>
#include <string>

namespace kimberlite::runtime {

/// Returns true if a service manager expects notifications from this process.
[[nodiscard]] bool is_supervised();
/// Returns the time within which the service manager expects each watchdog ping, or nullopt if it has no watchdog.
[[nodiscard]] std::optional<std::chrono::microseconds> watchdog_timeout();
/// Sends newline-separated assignments such as "READY=1" and "STATUS=ready". Never blocks, and ignores errors.
void notify_service_manager(const std::string& lines);

}  // namespace kimberlite::runtime
