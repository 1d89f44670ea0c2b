// Replaces `rules_known` in kimberlited_next, to simulate a release that supports one more rules version.
#include "node/ledger/rules_number/rules_number.h"

namespace kimberlite::ledger {

std::uint32_t rules_known() {
  return 4;
}

}  // namespace kimberlite::ledger
