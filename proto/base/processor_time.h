// Measures how much work a thread has done, whatever else the machine is busy with. Thread-safe.
#pragma once

#include <chrono>
#include <ctime>

namespace kimberlite {

/// Returns the processor time that the calling thread has used since it started.
inline std::chrono::nanoseconds thread_processor_time() {
  timespec time{};
  clock_gettime(CLOCK_THREAD_CPUTIME_ID, &time);
  return std::chrono::seconds(time.tv_sec) + std::chrono::nanoseconds(time.tv_nsec);
}

}  // namespace kimberlite
