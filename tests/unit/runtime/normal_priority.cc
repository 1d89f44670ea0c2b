// Keeps the node's background threads at the normal priority. In a test program they compete with all other tests, so
// a busy machine would give a thread with the lowest priority almost no time. The linker substitutes this wrapper for
// the C library's function (see --wrap in CMakeLists.txt).
#include <pthread.h>
#include <sys/types.h>

#include <array>
#include <string_view>

int real_setpriority(int which, id_t who, int nice) __asm__("__real_setpriority");
int wrapped_setpriority(int which, id_t who, int nice) __asm__("__wrap_setpriority");

int wrapped_setpriority(int which, id_t who, int nice) {
  std::array<char, 16> name{};
  pthread_getname_np(pthread_self(), name.data(), name.size());
  return std::string_view(name.data()).starts_with("kimberlite-") ? 0 : real_setpriority(which, who, nice);
}
