// Runs the start-up check of the fast signature path and prints its result. CMakeLists.txt links this with one guard
// removed at a time.
#include <cstdio>

#include "proto/crypto/signature_rules.h"

int main() {
  const auto checked = kimberlite::check_fast_verification();
  std::puts(checked ? "the self-check passed" : checked.error().message.text().c_str());
  return checked ? 0 : 1;
}
