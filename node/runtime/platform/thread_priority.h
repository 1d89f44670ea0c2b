// Lowers the priority of background threads. When the CPUs are saturated, consensus and storage must run before
// signature verification and client reads. Otherwise a flood of submissions would delay the finality of earlier ones.
#pragma once

#include <sys/resource.h>
#include <unistd.h>

namespace kimberlite::runtime {

/// The nice increment for worker threads, relative to the main thread (setpriority(2)). Under contention, such a thread
/// gets about a third of the CPU time of a normal one.
inline constexpr int kLowPriorityNice = 5;
/// The nice increment for work that can wait until the node is idle. Under contention, such a thread gets 1-2% of a
/// CPU.
inline constexpr int kLowestPriorityNice = 19;

/// Sets the calling thread's nice value to the main thread's plus `nice`. Only the first call on each thread has an
/// effect. The increment does not accumulate when one low-priority thread starts another.
inline void lower_thread_priority(int nice = kLowPriorityNice) {
  static thread_local const bool done = [nice] {
    const int main_nice = ::getpriority(PRIO_PROCESS, static_cast<id_t>(::getpid()));
    return ::setpriority(PRIO_PROCESS, static_cast<id_t>(::gettid()), main_nice + nice) == 0;
  }();
  static_cast<void>(done);
}

}  // namespace kimberlite::runtime
