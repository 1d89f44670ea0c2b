// The ledger state as the rules see it: a map from readable keys to canonical values. storage/ implements the
// interface.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <string_view>

namespace kimberlite {

/// The writes of an envelope or a block, in key order. There are no deletions, because the ledger never removes a
/// record.
using StateChanges = std::map<std::string, std::string, std::less<>>;

/// Read access to the state. Each implementation documents whether it is thread-safe.
class StateReader {
 public:
  virtual ~StateReader() = default;
  /// Returns the value of a key such as "certificate/BW-0002601", or nullopt if the key is absent.
  [[nodiscard]] virtual std::optional<std::string> get(std::string_view key) const = 0;
};

}  // namespace kimberlite
