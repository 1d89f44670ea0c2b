// A StateReader that fetches records from nodes on demand and caches them, so that the ledger's rules and the helpers
// in node/prepare/ can run on the client. Not thread-safe.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <type_traits>

#include "node/facts/concerns/assessor.h"
#include "proto/base/error.h"
#include "proto/state/state_reader.h"

namespace kimberlite::cli {

/// Maximum number of cached records. The cache is cleared when it is full.
inline constexpr std::size_t kCachedRecordsMax = 20'000;

class NodeClient;
struct ClientConfig;

class RemoteState {
 public:
  /// Fetches the value of a key. Returns nullopt if the ledger has no such record, or an error if no node responds.
  using Fetch = std::function<Result<std::optional<std::string>>(const std::string& key)>;
  /// Fetches all records whose keys start with `prefix`. Returns nullopt on failure.
  using List = std::function<std::optional<StateChanges>(const std::string& prefix)>;

  /// If `list` is empty, the state has no lister().
  explicit RemoteState(Fetch fetch, List list = {}) : records_(std::move(fetch), std::move(list)) {}

  /// Calls the callback `read(const StateReader&)` and returns its result. If a fetch fails, aborts the callback and
  /// returns the error, so that an offline node is not mistaken for a missing record. Fails with MALFORMED if a fetched
  /// value does not parse as the record type that its key implies.
  template <typename Read>
  auto read(const Read& read) -> Result<std::invoke_result_t<Read, const StateReader&>> {
    try {
      return read(records_);
    } catch (const FetchFailed& missing) {
      return std::unexpected(missing.error);
    }
  }

  /// Returns the records for a callback of another state's read(), which then also reports the failures of this one.
  [[nodiscard]] const StateReader& reader() const { return records_; }

  /// Applies local changes, which from then on take precedence over the nodes' records.
  void apply(const StateChanges& changes);
  /// Drops the cached records whose keys start with `prefix`, so that the next read fetches them again.
  void invalidate(std::string_view prefix);

 private:
  /// Exception that aborts the caller's function when a record cannot be fetched. read() catches it.
  struct FetchFailed {
    Error error;
  };
  /// The exception for a record that the nodes refuse to show. An assessment of concerns catches it, and goes on.
  struct FetchDenied : FetchFailed, facts::RecordUnavailable {};

  class Records : public StateReader, public StateLister {
   public:
    Records(Fetch fetch, List list) : fetch_(std::move(fetch)), list_(std::move(list)) {}
    [[nodiscard]] std::optional<std::string> get(std::string_view key) const override;
    [[nodiscard]] const StateLister* lister() const override { return list_ ? this : nullptr; }
    [[nodiscard]] std::optional<StateChanges> with_prefix(std::string_view prefix) const override;

   private:
    friend class RemoteState;

    Fetch fetch_;
    List list_;
    StateChanges changes_;
    mutable std::map<std::string, std::optional<std::string>, std::less<>> cache_;
    mutable std::map<std::string, std::optional<StateChanges>, std::less<>> lists_;  ///< by kind of record
  };

  Records records_;
};

/// Converts the result of a listing to that of a RemoteState::List.
std::optional<StateChanges> listed(Result<StateChanges> records);
/// Returns the records of one node. REQUIRES: `node` outlives the result.
RemoteState state_of_node(NodeClient& node);
/// Returns a state that fetches each record from the first node that responds. REQUIRES: `config` outlives it.
RemoteState state_of_any_node(const ClientConfig& config, std::int64_t timeout_ms);

}  // namespace kimberlite::cli
