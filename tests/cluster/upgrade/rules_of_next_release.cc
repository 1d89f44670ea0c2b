// Replaces `rules_known` in kimberlited_next, to simulate a release that supports one more rules version.
#include "node/ledger/rules_version/rules_version.h"

namespace kimberlite::ledger {

std::uint32_t newest_supported_rules_version() {
  return 4;
}

}  // namespace kimberlite::ledger
