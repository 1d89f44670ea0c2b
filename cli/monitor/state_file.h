// The file in which the monitor keeps its alerts and timers between runs. Thread-safe.
#pragma once

#include <filesystem>

#include "cli/monitor/alerts.h"
#include "proto/base/error.h"

namespace kimberlite::cli {

/// Replaces the file atomically. Fails with STORE_IO.
Result<void> save_monitor_state(const std::filesystem::path& file, const MonitorState& state);
/// Returns an initial state if the file does not exist. Fails with STORE_CORRUPT or the errors of read_file.
Result<MonitorState> load_monitor_state(const std::filesystem::path& file);

}  // namespace kimberlite::cli
