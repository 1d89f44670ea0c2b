// Turns what a user intends into the event to review, with its defaults, its sources, its findings and their
// consequences. Commands, imports and /v1/complete all use this class, and then encrypt the result (encryption.h). It
// signs and stores nothing. Not thread-safe.
#pragma once

#include <boost/json/object.hpp>
#include <cstddef>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <vector>

#include "kimberlite/v1/corrections.pb.h"
#include "kimberlite/v1/event.pb.h"
#include "node/prepare/advice.h"
#include "node/prepare/completion.h"
#include "node/prepare/consequences.h"
#include "node/prepare/ledger_view.h"
#include "node/prepare/stock/allocation.h"
#include "node/prepare/stock/allocator.h"
#include "node/prepare/stock/declared_lots.h"
#include "node/prepare/stock/write_off_move.h"
#include "proto/base/error.h"

namespace kimberlite::prepare {

/// An event as the user gave it.
struct Intention {
  Way way;
  const v1::Event& event;
  const boost::json::object& typed;  ///< The JSON from which the event was parsed.
  Office office;
  /// The 32 bytes of the signing key. If it is empty, a repeated correction is not recognized.
  std::string public_key = {};
  bool may_allocate = true;           ///< False for a trader, because an allocation describes the lots of all traders.
  std::size_t further_lots = 0;       ///< How many lots an allocation counts beyond those that it takes.
  bool keeps_consignee_name = false;  ///< As in SigningParty.
  bool shares_reason = false;         ///< As in Circumstances.
  std::span<const std::string> despite = {};      ///< As in Circumstances.
  std::span<const v1::Event> documents = {};      ///< The document.add events that follow it in its envelope.
  std::optional<EventWarning> name_warning = {};  ///< A kOtherName warning, which comes from the office's records.
};

/// A completed event with plaintext prices, and what its signer must know first.
struct Review : Completed {
  std::optional<Allocation> allocation = {};  ///< Set if the event asked for sources.
  Advice advice = {};
  /// Why the event must not be signed. The field is named as in JSON. The rules can still refuse an event without one.
  std::optional<Error> refusal = {};
  /// The correction that the event only repeats, so that it must not be sent.
  std::optional<v1::CorrectionRecord> repeated = {};
  std::optional<v1::Event> unallocated = {};  ///< The event as it asked for sources.
};

/// Use one object for all events of a command, a request or a file, because it compares them with each other.
class Preparer {
 public:
  explicit Preparer(Lookups lookups, std::size_t event_count = 1);

  /// Takes note of all events that `party` signs in a batch. Call it before the first review.
  void announce(const std::string& party, const std::vector<const v1::Event*>& events);

  /// Offline, it allocates nothing, and the advice says what was not checked.
  Review review(const LedgerView& ledger, const Intention& intention);
  /// Reviews an event that is already signed, without changing it.
  Review review_signed(const LedgerView& ledger, const std::string& party, const v1::Event& event);

  /// Adds the re-exports and write-offs that cause `refusal` to its message. Returns a move if that frees the carats.
  /// Other refusals stay as they are, and cost no lookup. The refusal's field is named as in JSON.
  std::optional<WriteOffMove> explain(const LedgerView& ledger, const RefusedEvent& refused, Error& refusal);
  /// Reviews the refused event again, as it will be after the move. The advice begins with the move's warnings. Later
  /// allocations assume that the move was made.
  Review review_after(const WriteOffMove& move, const LedgerView& ledger, const Intention& intention);

  /// Returns the allocator, which must hear of the events that are accepted between two reviews.
  Allocator& allocator() { return allocator_; }

 private:
  void allocate(const LedgerView& ledger, const Intention& intention, Review& result);
  void assess(const LedgerView& ledger, const Intention& intention, Review& result);
  Advice advice_from_ledger(const LedgerView& ledger, const Intention& intention, const Review& result);
  std::optional<Usual> usual_for(const std::string& exporter, const std::string& signer);
  [[nodiscard]] bool is_held_by_batch(const LedgerView& ledger, const std::string& party, const v1::Event& event) const;

  /// Finding what took the carats costs many queries, so a batch does it only for its first refusals.
  static constexpr int kExplainedRefusalsMax = 20;

  const Lookups lookups_;
  int searches_left_ = kExplainedRefusalsMax;
  RepeatFinder repeats_;
  TraderDirectory traders_{lookups_.records};
  DeclaredLots lots_{lookups_.records};
  Allocator allocator_{lookups_.stock};
  std::map<std::string, std::optional<Usual>> usual_on_ledger_;  ///< by exporter
  std::map<std::string, Usual> usual_in_batch_;                  ///< by signing party
  /// A batch that connects a participant also declares its opening stock, and so knows which goods are in it.
  std::set<std::string> admitted_by_batch_;
  /// The number_key() of each certificate whose hold, report or note the batch has left out for a price in its text.
  std::set<std::string> with_omitted_finding_;
  std::set<std::string> holding_steps_;  ///< the announced events that can put goods on hold, at most one entry each
};

}  // namespace kimberlite::prepare
