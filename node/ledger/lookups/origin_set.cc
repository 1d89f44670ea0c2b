#include "node/ledger/lookups/origin_set.h"

#include <absl/strings/str_join.h>

#include "node/ledger/concat.h"

namespace kimberlite::ledger {

void OriginSet::add(const OriginSet& other) {
  known.insert(other.known.begin(), other.known.end());
  has_unknown = has_unknown || other.has_unknown;
}

OriginSet OriginSet::without(const OriginSet& other) const {
  OriginSet rest{known, has_unknown && !other.has_unknown};
  for (const std::string& origin : other.known) rest.known.erase(origin);
  return rest;
}

std::string OriginSet::single() const {
  return known.size() == 1 && !has_unknown ? *known.begin() : std::string();
}

std::string OriginSet::to_string() const {
  const std::string codes = absl::StrJoin(known, ", ");
  return has_unknown ? concat({codes, codes.empty() ? "" : ", ", "unknown"}) : codes;
}

}  // namespace kimberlite::ledger
