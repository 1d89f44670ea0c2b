// Fetches and caches the records from which commands and imports prepare their events. Not thread-safe.
#pragma once

#include <chrono>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "cli/nodes/record_batch.h"
#include "cli/nodes/remote_state.h"
#include "cli/nodes/submitter.h"
#include "cli/signing/record_read_ahead.h"
#include "kimberlite/v1/event.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "node/prepare/ledger_view.h"
#include "proto/base/error.h"
#include "proto/base/types.h"
#include "proto/confidential/prices.h"
#include "proto/confidential/value.h"

namespace kimberlite::cli {

/// How long fetched records are cached. The time spent on fetching counts only towards the second limit. Otherwise a
/// slow link would make the first records of an event expire before the last ones arrive.
inline constexpr std::chrono::seconds kRecordCacheLifetime{5};
inline constexpr std::chrono::seconds kRecordCacheAgeMax{60};

using SteadyClock = std::function<std::chrono::steady_clock::time_point()>;

class CachedLedger {
 public:
  /// REQUIRES: `backend` outlives this object.
  explicit CachedLedger(LedgerBackend& backend, SteadyClock now = std::chrono::steady_clock::now);
  CachedLedger(const CachedLedger&) = delete;
  CachedLedger& operator=(const CachedLedger&) = delete;

  /// Makes all later reads return certificates with the prices that `open` reveals. The other prices are 0.
  void reveal_with(ValueOpener open) { open_ = std::move(open); }
  /// Sets the reader for whom a view assesses certificates. The default reads no traders' messages.
  void set_audience(facts::Audience audience) { audience_ = std::move(audience); }
  /// Sets the lines whose records are read ahead. `upcoming` may be empty.
  void set_upcoming(UpcomingIds upcoming) { read_ahead_.set_upcoming(std::move(upcoming)); }
  /// Sets a function that is called after each request for records. It must not use this object.
  void on_fetched(std::function<void()> callback) { on_fetched_ = std::move(callback); }

  /// Returns the rules version for the next block. Fails with the errors of the nodes.
  Result<std::uint32_t> rules_version(const std::string& party);
  /// Returns the record that `party` means by an id or printed number, or the errors of the nodes. A missing
  /// certificate fails with UNKNOWN_CERTIFICATE, or with UNAVAILABLE if the node is not ready and so may be out of
  /// date.
  Result<v1::CertificateRecord> certificate(const std::string& party, const std::string& number);
  /// Returns a record as the ledger stores it, without revealed prices. Fails with the errors of the nodes.
  Result<std::optional<std::string>> stored_record(const std::string& party, const std::string& key);
  /// Returns the party for which the current or latest read was made.
  [[nodiscard]] const std::string& reading_party() const { return party_; }
  /// Drops the cached records that the event may have changed.
  void invalidate_records_of(const v1::Event& event);
  /// Drops the cached records whose keys start with `prefix`.
  void invalidate(std::string_view prefix);
  /// Drops all cached records, because other clients may have changed them.
  void invalidate_all();
  /// Returns the result of the callback `use(const StateReader&)`, which reads through the node of `party`. Fails with
  /// the errors of the nodes.
  template <typename Use>
  auto read_stored(const std::string& party, const Use& use) {
    if (is_cache_expired()) invalidate_all();
    party_ = party;
    return state_.read(use);
  }
  /// Like read_stored(), for a callback `use(const prepare::LedgerView&)`. Opening a value may take a request to a
  /// node, so the view reveals prices only if `reveals` is set.
  template <typename Use>
  auto read_view(const std::string& party, TimeMs ledger_time, bool reveals, const Use& use) {
    return read_stored(party, [&](const StateReader& state) {
      const RevealedState revealed(state, open_);
      return use(prepare::LedgerView{state, state, open_ && reveals ? revealed : state, ledger_time, audience_});
    });
  }

 private:
  [[nodiscard]] bool is_cache_expired() const;
  void note_fetched(std::chrono::steady_clock::time_point started);

  const LedgerBackend& backend_;
  std::string party_;                                          ///< the party whose node serves the current read
  std::chrono::steady_clock::time_point invalidated_at_ = {};  ///< when the cache was last cleared
  std::chrono::steady_clock::duration fetch_time_ = {};        ///< the time spent on fetching since then
  SteadyClock now_;
  std::function<void()> on_fetched_;
  RecordReadAhead read_ahead_;
  RemoteState state_;
  ValueOpener open_;  ///< empty on a network with plaintext values
  facts::Audience audience_;
};

}  // namespace kimberlite::cli
