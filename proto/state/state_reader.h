// The ledger state as the rules see it: a map from readable keys to canonical values. storage/ implements the
// interface.
#pragma once

#include <cstddef>
#include <map>
#include <optional>
#include <string>
#include <string_view>

namespace kimberlite {

/// The writes of an envelope or a block, in key order. There are no deletions, because the ledger never removes a
/// record.
using StateChanges = std::map<std::string, std::string, std::less<>>;

/// The most records that StateLister::with_prefix() must return.
inline constexpr std::size_t kListedRecordsMax = 5'000;

/// Finds the records to which no other record points. The rules never use it, because no proof can show that a list is
/// complete. It is as thread-safe as its StateReader.
class StateLister {
 public:
  virtual ~StateLister() = default;
  /// Returns all records whose keys start with `prefix`, or nullopt if they are too many or cannot be fetched.
  [[nodiscard]] virtual std::optional<StateChanges> with_prefix(std::string_view prefix) const = 0;
};

/// Read access to the state. Each implementation documents whether it is thread-safe.
class StateReader {
 public:
  virtual ~StateReader() = default;
  /// Returns the value of a key such as "certificate/BW-0002601", or nullopt if the key is absent.
  [[nodiscard]] virtual std::optional<std::string> get(std::string_view key) const = 0;
  /// Returns null if the reader cannot search the whole ledger, as when its records come from a proof.
  [[nodiscard]] virtual const StateLister* lister() const { return nullptr; }
};

}  // namespace kimberlite
