// Names the cases of mixed and forgotten production that an event has brought about, so that a test can require that
// its histories reach them. Thread-safe: pure.
#pragma once

#include <set>
#include <string>

#include "tests/unit/hostile_actor/balances.h"

namespace kimberlite::test {

/// `changed` has only the records that the event wrote.
std::set<std::string> production_cases(const Books& before, const Books& changed);

}  // namespace kimberlite::test
