// Reads the system's wall clock. Used only in Hellos, to detect clock skew between peers. Thread-safe.
#pragma once

#include <chrono>

#include "proto/base/types.h"

namespace kimberlite::net {

inline TimeMs wall_clock_now() {
  const auto since_epoch = std::chrono::system_clock::now().time_since_epoch();
  return TimeMs{std::chrono::duration_cast<std::chrono::milliseconds>(since_epoch).count()};
}

}  // namespace kimberlite::net
