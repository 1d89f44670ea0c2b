// Limits how many entries one party can have in a list within a record. Only the party's newest entries are kept, so it
// cannot fill the record and block other parties. The log still has all entries. Thread-safe: no state.
#pragma once

#include <algorithm>
#include <cstddef>
#include <string>

namespace kimberlite::ledger {

/// The default limit on the entries of one party in one list.
inline constexpr std::ptrdiff_t kEntriesPerPartyMax = 20;

/// Removes the party's oldest entries until it has fewer than `each_max`, so that one more fits. The accessor `by`
/// returns the party that wrote an entry.
template <typename Entries, typename By>
void drop_oldest_entries(Entries& entries, By by, const std::string& party,
                         std::ptrdiff_t each_max = kEntriesPerPartyMax) {
  for (auto count = std::ranges::count(entries, party, by); count >= each_max; --count)
    entries.erase(std::ranges::find(entries, party, by));
}

}  // namespace kimberlite::ledger
