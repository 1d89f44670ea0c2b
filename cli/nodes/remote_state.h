// A StateReader that fetches records from nodes on demand and caches them, so that the ledger's rules and the helpers
// in node/prepare/ can run on the client. Certificates tend to be read in consecutive order. After several reads from
// one block of 1,000 numbers (a series), it prefetches the whole series. The same holds for the incidents and
// recordings of those numbers. Not thread-safe.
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
/// A series is the set of certificate numbers that differ only in this many final digits.
inline constexpr std::size_t kSeriesDigits = 3;
/// Number of certificates of one series that are fetched individually before the whole series is prefetched.
inline constexpr std::size_t kSingleFetchesMax = 16;

class RemoteState {
 public:
  /// Fetches the value of a key. Returns nullopt if the ledger has no such record, or an error if no node responds.
  using Fetch = std::function<Result<std::optional<std::string>>(const std::string& key)>;
  /// Fetches all records whose keys start with `prefix`. Returns nullopt on failure.
  using List = std::function<std::optional<StateChanges>(const std::string& prefix)>;

  enum class Series : std::uint8_t { kPrefetched, kNotPrefetched };

  /// If `list` is empty, every record is fetched individually, and the state has no lister().
  explicit RemoteState(Fetch fetch, List list = {}, Series series = Series::kPrefetched)
      : records_(std::move(fetch), std::move(list), series) {}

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
    Records(Fetch fetch, List list, Series series)
        : fetch_(std::move(fetch)), list_(std::move(list)), series_(series) {}
    [[nodiscard]] std::optional<std::string> get(std::string_view key) const override;
    [[nodiscard]] const StateLister* lister() const override { return list_ ? this : nullptr; }
    [[nodiscard]] std::optional<StateChanges> with_prefix(std::string_view prefix) const override;

   private:
    friend class RemoteState;
    void prefetch_series(const std::string& key) const;

    Fetch fetch_;
    List list_;
    Series series_;
    StateChanges changes_;
    mutable std::map<std::string, std::optional<std::string>, std::less<>> cache_;
    mutable std::map<std::string, std::optional<StateChanges>, std::less<>> lists_;  ///< by kind of record
    mutable std::map<std::string, std::size_t> single_fetches_;  ///< number of individual fetches, by series
  };

  Records records_;
};

}  // namespace kimberlite::cli
