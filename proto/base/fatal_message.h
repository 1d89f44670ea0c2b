// Prints the message that explains why the process is about to exit or abort. Thread-safe.
#pragma once

#include <atomic>
#include <cstdio>
#include <string_view>

namespace kimberlite {

/// If set, replaces the direct write to standard error, which can block on a full pipe. The daemon sets it to its
/// logger.
inline std::atomic<void (*)(std::string_view)> fatal_message_writer{nullptr};

/// Prints one or more lines. `text` has no final newline.
inline void print_fatal_message(std::string_view text) {
  if (const auto writer = fatal_message_writer.load()) return writer(text);
  std::fprintf(stderr, "%.*s\n", static_cast<int>(text.size()), text.data());
  std::fflush(stderr);
}

}  // namespace kimberlite
