// Renders pending duties (actions that a participant must take, such as confirming a receipt) as an Atom feed (RFC
// 4287), for mail programs and feed readers. Pure; thread-safe.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "node/tables/query_result.h"

namespace kimberlite::api {

/// Returns an Atom feed with one entry per row of `duties`, a result from the SQL view `today`. The vector `since`
/// holds, for each row, the time at which the duty arose. A duty keeps its entry id for as long as it is pending.
std::string atom_feed(std::string_view network_name, const tables::QueryResult& duties,
                      const std::vector<std::string>& since);

}  // namespace kimberlite::api
