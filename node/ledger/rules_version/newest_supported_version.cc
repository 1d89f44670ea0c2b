// This function has a file of its own, so that a test can replace it to simulate the next release.
#include "node/ledger/rules_version/rules_version.h"

namespace kimberlite::ledger {

std::uint32_t newest_supported_rules_version() {
  return 3;
}

}  // namespace kimberlite::ledger
