#include "node/runtime/daemon/confirmed_checks.h"

#include <map>
#include <string>

namespace kimberlite::runtime {

StoreChecks confirmed_checks(const std::function<StoreChecks()>& check) {
  std::map<std::string, int> sightings;
  for (int attempt = 1; attempt < kCheckAttemptsMax; ++attempt) {
    StoreChecks checks = check();
    const std::string problems = (checks.height ? "" : checks.height.error().to_string()) + checks.vote_problem;
    if (problems.empty() || ++sightings[problems] == kCheckConfirmations) return checks;
  }
  return check();
}

}  // namespace kimberlite::runtime
