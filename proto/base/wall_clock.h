// Reads the system's wall clock. Unlike the runtime's clock, it is never simulated. Thread-safe.
#pragma once

#include <chrono>

#include "proto/base/types.h"

namespace kimberlite {

/// Returns the time in UTC milliseconds.
inline TimeMs wall_clock_now() {
  const auto since_epoch = std::chrono::system_clock::now().time_since_epoch();
  return TimeMs{std::chrono::duration_cast<std::chrono::milliseconds>(since_epoch).count()};
}

}  // namespace kimberlite
