// Tells a test whether to add the repetitions that the regular run leaves out. Thread-safe.
#pragma once

#include <cstdlib>

namespace kimberlite::test {

/// Returns true if KIMBERLITE_FULL is set, as it is in `.ci/run full`. Only repeat a check under this condition, with
/// more sizes, seeds or languages: every behaviour needs a test in the regular run.
inline bool is_full_run() {
  const char* value = std::getenv("KIMBERLITE_FULL");
  return value != nullptr && *value != '\0';
}

}  // namespace kimberlite::test
