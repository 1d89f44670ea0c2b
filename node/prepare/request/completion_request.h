// Answers a request to /v1/complete: fills in defaults, adds warnings, encrypts the prices, and optionally dry-runs the
// events. A node and the local console share this code. Nothing is signed, logged or stored. Thread-safe if the state
// readers and the callbacks are.
#pragma once

#include <boost/json.hpp>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "node/facts/concerns/assessor.h"
#include "node/ledger/rules.h"
#include "node/prepare/ledger_view.h"
#include "node/prepare/next_block.h"
#include "node/prepare/request/request_json.h"
#include "proto/base/error.h"
#include "proto/base/types.h"
#include "proto/confidential/prices.h"
#include "proto/messages/envelope.h"
#include "proto/state/state_reader.h"

namespace kimberlite::prepare {

/// The parts of a node's status that completion needs.
struct LedgerStatus {
  /// Converts a v1::GetStatusResponse. It is a template, so that this module does not depend on gRPC.
  template <typename Status>
  LedgerStatus(const Status& status)  // NOLINT(google-explicit-constructor)
      : ledger_time{status.ledger_time_ms()},
        block(next_block(ledger_time, TimeMs{status.block_time_ms()}, Epoch{status.epoch()})),
        chain_id(status.chain_id()),
        is_progressing(status.progressing()),
        why(status.why()),
        offline(status.away().begin(), status.away().end()) {}

  TimeMs ledger_time;
  ledger::BlockInfo block;  ///< The next block.
  std::string chain_id;
  bool is_progressing;
  std::string why;                   ///< The reason why the node is not progressing.
  std::vector<std::string> offline;  ///< The codes of the validators that are offline.
};

/// The ledger, and what the sender of the request may learn from it.
struct CompletionContext {
  const StateReader& state;  ///< The real state, without revealed prices. REQUIRES: the genesis state is applied.
  LedgerStatus status;
  TimeMs genesis_time;
  Lookups lookups = {};
  ValueOpener open = {};  ///< If it is empty, the sender may open no value.
  /// If it is set, `open` is used only for the values that stand in a certificate of `state` that passes.
  RevealedState::Filter may_open = {};
  /// Returns a record as the sender may see it, or nullopt to hide it. If it is empty, the sender sees every record.
  std::function<std::optional<std::string>(std::string_view key, std::optional<std::string> value)> redact_record = {};
  /// Removes the details of a refusal that the signer may not read. If it is empty, refusals are unchanged.
  std::function<ledger::Refusal(const StateReader&, const OpenedEnvelope&, ledger::Refusal)> redact_refusal = {};
  /// The participant whose node answers, or empty if the signer's own machine does.
  std::string host_party = {};
  /// The state from which the viewing keys and a certificate's parties are read, if `state` is not verified.
  const StateReader* proven_state = nullptr;
  /// The traders' messages, if the sender is an officer of the node's government.
  decltype(facts::Audience::messages) messages = {};
};

/// Returns {"events": [{"event": {...}, "filled": ["usd"], "doubts": [...]}, ...]}. "event" is the event to sign,
/// "filled" names the fields that were filled in, and "doubts" lists warnings. Each entry also has the other keys of
/// add_to_json() in advice.h. Unless it has "refusal" or "on_ledger", it has "bytes": the canonical v1::Event
/// of "event", in hex.
///
/// A dry run applies the events in order. An event that the ledger would refuse then also has "refusal", from
/// error_to_json(). An event that is already on the ledger has "on_ledger": true instead.
/// An event that proposes, signs or rejects a correction has "correction", from review_to_json().
/// A refused event has "move" (stock/write_off_move.h) if moving write-offs would free its carats.
/// One whose sources were allocated has "allocation" (stock/allocation.h), and any "refusal" even without a dry run.
///
/// A row of a register gets the verdict of `kimberlite import`, and "plan" from plan_to_json(). If its printed
/// certificate must be recorded first, "record" is the entry for that event. A row with "stops" is not applied.
/// If the request lists cancelled numbers, the response has "cancelled" with the results of withdrawn_row_warning().
///
/// On a network with confidential values, "event" never has a plaintext price. An event that can have one also gets:
/// - "plaintext": the completed event with its dollars;
/// - "seed": in hex, if an encrypted value was added, and "first_seed" for a receipt's "first_value";
/// - "dropped": the field whose amount was removed, if the event cannot carry an encrypted value;
/// - "refusal": if its value cannot be encrypted, even without a dry run.
/// The response has "prices_seen_by" with `host_party` if the request gave a price to another participant's node.
///
/// Fails with UNAVAILABLE if a dry run refuses an event while the status reports that the node is not progressing.
Result<boost::json::object> complete_events(const CompletionContext& context, const CompletionRequest& request);

}  // namespace kimberlite::prepare
