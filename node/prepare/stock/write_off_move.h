// Frees carats that allocated write-offs took, if a re-export or a correction needs them. A move undoes the write-offs,
// and enters them again from other lots, with the same weights, dates and traders. Not thread-safe.
#pragma once

#include <boost/json/object.hpp>
#include <optional>
#include <string>
#include <vector>

#include "kimberlite/v1/event.pb.h"
#include "node/ledger/rules.h"
#include "node/prepare/ledger_view.h"
#include "node/prepare/stock/candidates.h"
#include "node/prepare/warnings/warnings.h"
#include "proto/base/error.h"
#include "proto/crypto/ed25519.h"
#include "proto/state/state_reader.h"

namespace kimberlite::prepare {

/// An event that the review or the rules refused, and what a dry run of it needs.
struct RefusedEvent {
  const v1::Event& event;  ///< As the rules saw it, with any encryption. If the review refused it, Review::event.
  std::string party;
  std::optional<PublicKey> key;  ///< Without it, no move is planned.
  std::string chain_id;
  ledger::BlockInfo block;
};

struct WriteOffMove {
  /// Sign them in one envelope, followed by the user's event. They have no prices, and have passed a dry run. They free
  /// no spare carat, so if an undoing has come to need a second key, the user's event fails, and the envelope with it.
  std::vector<v1::Event> events = {};
  StateChanges changes = {};  ///< The effects of `events`.
  /// "write_off_moved" for each write-off, and the warnings about its new lots.
  std::vector<EventWarning> warnings = {};
};

/// As Preparer::explain(). It looks for the cause only while `searches_left` is positive, and counts that down.
std::optional<WriteOffMove> explain_stock_refusal(const LedgerView& ledger, StockCandidates& candidates,
                                                  const RefusedEvent& refused, Error& refusal, int& searches_left);

/// Returns the value of the key "move" in the response of /v1/complete.
boost::json::object to_json(const WriteOffMove& move);

}  // namespace kimberlite::prepare
