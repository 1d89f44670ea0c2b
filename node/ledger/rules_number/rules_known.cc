// This function has a file of its own, so that a test can replace it to simulate the next release.
#include "node/ledger/rules_number/rules_number.h"

namespace kimberlite::ledger {

std::uint32_t rules_known() {
  return 3;
}

}  // namespace kimberlite::ledger
