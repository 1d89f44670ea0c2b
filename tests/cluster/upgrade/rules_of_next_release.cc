// Replaces newest_supported_rules_version() in kimberlited_next, to simulate a release that supports one more rules
// version.
#include "node/ledger/rules_version/rules_version.h"
#include "proto/rules_features.h"

namespace kimberlite::ledger {

std::uint32_t newest_supported_rules_version() {
  return kNewestRulesVersion + 1;
}

}  // namespace kimberlite::ledger
