// Knows the registered traders of all participants. A network that began under rules version 1 has no record for a
// trader, so there only a list of all keys shows who is registered. Not thread-safe.
#pragma once

#include <boost/json/fwd.hpp>
#include <cstddef>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>

#include "proto/base/error.h"

namespace kimberlite::v1 {
class Event;
}

namespace kimberlite::prepare {

/// A directory reads at most this many records. If there are more, it is incomplete.
inline constexpr std::size_t kDirectoryRecordsMax = 100'000;

/// Calls `visit` with the value of each record whose key starts with `prefix`, until it returns false. Fails if the
/// reader may not list these records, or if no node responds.
using RecordVisitor = std::function<bool(const std::string& value)>;
using RecordLister = std::function<Result<void>(const std::string& prefix, const RecordVisitor& visit)>;

class TraderDirectory {
 public:
  using Pseudonyms = std::map<std::string, std::set<std::string>>;  ///< by participant

  TraderDirectory() = default;
  /// Lists the records once, when they are first needed. `list` may be empty.
  explicit TraderDirectory(RecordLister list) : list_(std::move(list)) {}

  /// Adds the traders that an event registers, so that later events of the same file or request can name them.
  void remember(const v1::Event& event, const std::string& party);
  /// Returns whether the trader has a valid key, or nullopt if the records could not be listed.
  std::optional<bool> is_registered(const std::string& participant, const std::string& trader);
  /// Returns the traders that are known to have a valid key.
  const Pseudonyms& all();

 private:
  RecordLister list_;  ///< empty once it has been used
  Pseudonyms traders_;
  bool is_complete_ = false;
};

/// Returns the participants that do not use the ledger, and so have no traders, as far as they can be listed.
std::set<std::string> unconnected_participants(const RecordLister& list);

/// Sets "traders" and "unconnected" in the first line of a request to /v1/register.
void add_traders_to_request(const RecordLister& list, boost::json::object& request);

}  // namespace kimberlite::prepare
