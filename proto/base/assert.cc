#include "proto/base/assert.h"

#include <cstdlib>
#include <string>

#include "proto/base/fatal_message.h"

namespace kimberlite {

void assertion_failed(const char* condition, const char* file, int line, std::string_view expected) noexcept {
  print_fatal_message(std::string(file) + ":" + std::to_string(line) + ": assertion failed: " + condition +
                      "\nexpected: " + std::string(expected));
  std::abort();
}

}  // namespace kimberlite
