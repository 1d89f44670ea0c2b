// Replaces timerfd with a descriptor that is always ready and ignores arming. An event loop never sleeps in virtual
// time, and the kernel's timers took half of a run's time. The linker substitutes these functions for the C library's
// (see --wrap in CMakeLists.txt).
#include <sys/eventfd.h>
#include <sys/timerfd.h>

int make_timer(int clock, int flags) __asm__("__wrap_timerfd_create");
int set_timer(int descriptor, int flags, const itimerspec* next, itimerspec* last) __asm__("__wrap_timerfd_settime");

int make_timer(int /*clock*/, int /*flags*/) {
  return eventfd(1, EFD_CLOEXEC | EFD_NONBLOCK);
}

int set_timer(int /*descriptor*/, int /*flags*/, const itimerspec* /*next*/, itimerspec* last) {
  if (last != nullptr) *last = {};
  return 0;
}
