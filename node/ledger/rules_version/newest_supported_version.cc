// This function has a file of its own, so that a test can replace it to simulate the next release.
#include "node/ledger/rules_version/rules_version.h"
#include "proto/rules_features.h"

namespace kimberlite::ledger {

std::uint32_t newest_supported_rules_version() {
  return kNewestRulesVersion;
}

}  // namespace kimberlite::ledger
