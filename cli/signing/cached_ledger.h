// Prepares an event for signing: fills in its defaults and warns about unusual values. It fetches records from the
// nodes and runs the functions of node/prepare/ on them. Not thread-safe.
#pragma once

#include <boost/json.hpp>
#include <chrono>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <type_traits>
#include <utility>
#include <vector>

#include "cli/home/wallet.h"
#include "cli/nodes/advisory_tables.h"
#include "cli/nodes/record_batch.h"
#include "cli/nodes/remote_state.h"
#include "cli/nodes/submitter.h"
#include "cli/signing/record_read_ahead.h"
#include "kimberlite/v1/event.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "node/prepare/advice.h"
#include "node/prepare/ledger_view.h"
#include "node/prepare/on_ledger.h"
#include "node/prepare/stock/declared_lots.h"
#include "node/prepare/warnings/repeat_finder.h"
#include "node/prepare/warnings/trader_directory.h"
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

/// Returns true if reviewing the event needs the prices on the ledger.
bool can_have_prices(const v1::Event& event);

class CachedLedger {
 public:
  /// REQUIRES: `backend` outlives this object.
  CachedLedger(LedgerBackend& backend, UsualFiguresLookup usual_of, SteadyClock now = std::chrono::steady_clock::now);
  CachedLedger(const CachedLedger&) = delete;
  CachedLedger& operator=(const CachedLedger&) = delete;

  /// Makes complete() leave printed numbers and origins as they were typed, so that an event that states all its fields
  /// can be signed while no node responds.
  void assume_offline() { is_offline_ = true; }
  /// Makes all later reads return certificates with the prices that `open` reveals. The other prices are 0.
  void reveal_with(ValueOpener open) { open_ = std::move(open); }
  /// Sets the reader for whom advise() assesses certificates. The default reads no traders' messages.
  void set_audience(facts::Audience audience) { audience_ = std::move(audience); }
  /// Sets the lines whose records are read ahead. `upcoming` may be empty.
  void set_upcoming(UpcomingIds upcoming) { read_ahead_.set_upcoming(std::move(upcoming)); }
  /// Sets a function that is called after each request for records. It must not use this object.
  void on_fetched(std::function<void()> callback) { on_fetched_ = std::move(callback); }
  /// Sets the medians of an import file by signing party. advise() uses them for an exporter that has no history.
  void set_usual_in_file(std::map<std::string, prepare::Usual> usual) { usual_in_file_ = std::move(usual); }
  /// Sets how advise() finds repeated certificates. The default compares the events only with each other.
  void set_repeat_finder(prepare::RepeatFinder finder) { repeats_ = std::move(finder); }
  /// Sets how advise() finds registered traders.
  void set_trader_directory(prepare::TraderDirectory traders) { traders_ = std::move(traders); }
  /// Tells advise() which goods may be part of an opening stock.
  void set_declared_lots(prepare::DeclaredLots lots) { lots_ = std::move(lots); }

  /// Returns the event with its defaults filled in for `signer`. `typed` is the JSON from which the event was parsed,
  /// and fields set there are kept. `written` is the date given in the import file, which replaces today's date in
  /// defaults. Fails with the errors of the nodes.
  Result<v1::Event> complete(const Signer& signer, TimeMs ledger_time, const v1::Event& event,
                             const boost::json::object& typed, std::optional<std::int32_t> written = {});
  /// Returns the warnings and concerns about a completed event. `is_weight_copied` is as in
  /// prepare::AdviceContext. Fails with the errors of the nodes.
  Result<prepare::Advice> advise(const prepare::SigningParty& signer, const v1::Event& event, bool is_weight_copied);
  /// Returns the policy that determines who confirms the party's receipts. Fails with the errors of the nodes.
  Result<v1::ReceiptPolicy> receipt_policy(const std::string& party, TimeMs ledger_time);
  /// Returns the rules version for the next block. Fails with the errors of the nodes.
  Result<std::uint32_t> rules_version(const std::string& party);
  /// Returns the record that `party` means by an id or printed number, or the errors of the nodes. A missing
  /// certificate fails with UNKNOWN_CERTIFICATE, or with UNAVAILABLE if the node is not ready and so may be out of
  /// date.
  Result<v1::CertificateRecord> certificate(const std::string& party, const std::string& number);
  /// Returns true if `party` would sign the event for the other side of its certificate, as the rules allow if that
  /// side is not connected. Fails with the errors of the nodes.
  Result<bool> signs_for_other_side(const std::string& party, const v1::Event& event);
  /// Returns the cert.void_record for the record `replaced`, which goes into one envelope with the cert.record of
  /// `number`. All later reads see the record as voided. Fails like certificate(), or with BAD_REQUEST if the rules
  /// version has corrections, because either event could then stay pending.
  Result<v1::Event> void_before_recording(const std::string& party, TimeMs ledger_time, const std::string& replaced,
                                          const std::string& number);
  /// Returns the result of prepare::find_on_ledger(). Fails with the errors of the nodes.
  Result<prepare::EarlierEvent> find_on_ledger(const std::string& party, const v1::Event& event,
                                               const boost::json::object& typed);
  /// Returns a record as the ledger stores it, without revealed prices. Fails with the errors of the nodes.
  Result<std::optional<std::string>> stored_record(const std::string& party, const std::string& key);
  /// Returns the party for which the current or latest read was made.
  [[nodiscard]] const std::string& reading_party() const { return party_; }
  /// Drops the cached records that an accepted event may have changed.
  void note_accepted(const v1::Event& event);
  /// Drops the cached records whose keys start with `prefix`.
  void invalidate(std::string_view prefix);
  /// Drops all cached records, because other clients may have changed them.
  void invalidate_all();
  /// Returns the result of the callback `use(const StateReader&)`, which reads through the node of `party`. Fails with
  /// the errors of the nodes.
  template <typename Use>
  auto read_state(const std::string& party, const Use& use) -> Result<std::invoke_result_t<Use, const StateReader&>> {
    return read(party, use);
  }
  /// Like read_state(), but reveals no prices.
  template <typename Use>
  auto read_stored(const std::string& party, const Use& use) -> Result<std::invoke_result_t<Use, const StateReader&>> {
    return read(party, use, false);
  }
  /// Like read_state(), for a callback `use(const prepare::LedgerView&)`. Opening a value may take a request to a node,
  /// so the view reveals prices only if `reveals` is set.
  template <typename Use>
  auto read_view(const std::string& party, TimeMs ledger_time, bool reveals, const Use& use) {
    return read_stored(party, [&](const StateReader& state) {
      const RevealedState revealed(state, open_);
      return use(prepare::LedgerView{state, state, open_ && reveals ? revealed : state, ledger_time, audience_});
    });
  }

 private:
  /// Opening a value may take a request to a node, so callers that need no price pass `reveals` as false.
  template <typename Read>
  auto read(const std::string& party, const Read& read, bool reveals = true) {
    if (is_cache_expired()) invalidate_all();
    party_ = party;
    if (!open_ || !reveals) return state_.read(read);
    return state_.read([&](const StateReader& state) { return read(RevealedState(state, open_)); });
  }
  Result<v1::CertificateRecord> find_certificate(const std::string& party, const std::string& number, bool reveals);
  [[nodiscard]] bool is_cache_expired() const;
  void note_fetched(std::chrono::steady_clock::time_point started);

  const LedgerBackend& backend_;
  std::string party_;                                          ///< the party whose node serves the current read
  std::chrono::steady_clock::time_point invalidated_at_ = {};  ///< when the cache was last cleared
  std::chrono::steady_clock::duration fetch_time_ = {};        ///< the time spent on fetching since then
  SteadyClock now_;
  std::function<void()> on_fetched_;
  bool is_offline_ = false;
  RecordReadAhead read_ahead_;
  RemoteState state_;
  ValueOpener open_;  ///< empty on a network with plaintext values
  facts::Audience audience_;
  prepare::RepeatFinder repeats_;
  prepare::TraderDirectory traders_;
  prepare::DeclaredLots lots_;
  UsualFiguresLookup usual_of_;
  std::map<std::string, prepare::Usual> usual_in_file_;
  /// cache of each exporter's typical weight and price
  std::map<std::string, std::optional<tables::UsualFigures>> usual_;
};

/// Checks what completion took from the unverified records `stated`, before a price is encrypted.
/// Fails as check_filled_importer() and check_filled_price() do, or if a record cannot be fetched.
Result<void> check_filled_fields(RemoteState& stated, RemoteState& proven, const v1::Event& completed,
                                 const boost::json::object& typed, const ValueOpener& open);

}  // namespace kimberlite::cli
