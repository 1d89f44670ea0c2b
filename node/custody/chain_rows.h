// Lists a chain of custody as the rows of the tables `shares`, `mining_trace`, `custody_links` and
// `custody_corrections`. The command `verify` prints the same rows for an evidence file. Thread-safe: pure functions.
#pragma once

#include <boost/json/array.hpp>
#include <string_view>
#include <vector>

#include "node/custody/ancestry.h"
#include "node/custody/reexports.h"

namespace kimberlite::custody {

struct ChainRows {
  std::vector<std::string_view> columns;
  boost::json::array rows = {};  ///< Each row is an array with one cell for each column. An unset cell is "" or null.
};

ChainRows share_rows(const Ancestry& ancestry);
ChainRows mining_rows(const Ancestry& ancestry);
/// Returns a row for the traced certificate, and one for each draw, with the record that is farther from it.
ChainRows link_rows(const Ancestry& ancestry, const Reexports& reexports);
ChainRows correction_rows(const std::vector<Correction>& corrections);

}  // namespace kimberlite::custody
