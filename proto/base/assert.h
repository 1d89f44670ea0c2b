// Assertions that stay enabled in release builds. A replica that cannot trust its own memory or disk must stop at once.
// Never use them for external input; return an error instead. Thread-safe.
#pragma once

#include <string_view>

namespace kimberlite {

/// Prints `file:line`, the failed condition and what was expected to standard error, then aborts.
[[noreturn]] void assertion_failed(const char* condition, const char* file, int line,
                                   std::string_view expected) noexcept;

}  // namespace kimberlite

/// Aborts the process unless `condition` is true. `expected` describes in words what should have been true.
#define KIMBERLITE_ASSERT(condition, expected)                                  \
  do {                                                                          \
    if (!(condition)) [[unlikely]]                                              \
      ::kimberlite::assertion_failed(#condition, __FILE__, __LINE__, expected); \
  } while (false)
