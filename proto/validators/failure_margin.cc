#include "proto/validators/failure_margin.h"

#include <absl/strings/str_cat.h>
#include <absl/strings/str_join.h>

namespace kimberlite {

std::string margin_warning(const ValidatorSet& validators, const std::vector<std::string>& offline) {
  const std::size_t voting = validators.size() - offline.size();
  if (offline.empty() || voting != validators.quorum_size()) return {};
  return absl::StrCat(std::string(kNoMarginWarning), ": only the required ", voting, " of ", validators.size(),
                      " validators can vote. Ask ", absl::StrJoin(offline, ", "),
                      " to run `kimberlited doctor`, and stop no other node meanwhile.");
}

}  // namespace kimberlite
