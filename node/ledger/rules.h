// The Kimberley Process rules as a pure function from a state, a block time and an envelope to state changes or a
// refusal. The rules use no system clock, randomness, I/O or floating point, so every node and the offline auditor get
// the same result.
//
// They follow the Kimberley Process core document of 5 November 2002 and its annexes. The order of the checks is part
// of the interface. Thread-safe: no state.
#pragma once

#include <cstdint>
#include <expected>
#include <string>

#include "proto/base/error.h"
#include "proto/base/types.h"
#include "proto/messages/envelope.h"
#include "proto/state/state_reader.h"

namespace kimberlite::ledger {

/// The maximum size of a record. Each event lengthens a certificate's history and rewrites the whole record, so without
/// a limit one party could make updates arbitrarily slow.
inline constexpr std::size_t kRecordBytesMax = 64UL * 1024;
/// The maximum size of a record after an event that one party can repeat on its own: a correction, a supplement, a
/// withdrawn receipt or a self-suspension. This lower limit leaves space for the events of other parties.
inline constexpr std::size_t kRepeatedRecordBytesMax = 16UL * 1024;

/// The reason why an envelope was refused: the first failing check of its first failing event.
struct Refusal {
  Reason reason{};
  std::uint32_t event_index{};
  std::string field;    ///< The path within the envelope, such as "events[0].certificate_issue.sources[1]".
  Explanation message;  ///< An explanation of the rule and of the offending value.
  /// The bytes of records read and written before the refusal, as Transaction::work_bytes() counts them.
  std::uint64_t work_bytes{};
};

/// The result of an accepted envelope.
struct Applied {
  StateChanges changes;
  /// The envelope's cost, as Transaction::work_bytes() counts it. It is the same on every node.
  std::uint64_t work_bytes{};
};

/// The properties of the enclosing block that the rules depend on.
struct BlockInfo {
  TimeMs time_ms;
  Epoch epoch;
  bool
      /// True for a disaster recovery block, which participants sign with their root keys to end an epoch that has lost
      /// its quorum.
      is_recovery{};
};

/// Applies all events of an envelope in order, or none of them. Returns the writes without modifying `state`. It
/// checks, in this order:
/// - `not_after_ms` against the ledger's clock: ENVELOPE_EXPIRED, NOT_AFTER_TOO_FAR.
/// - The key: UNKNOWN_KEY, KEY_REVOKED, KEY_NOT_YET_VALID, KEY_EXPIRED, WRONG_PARTY.
/// - That this release supports the rules version in force: RULES_TOO_NEW.
/// - That the genesis time has come: NOT_YET_IN_FORCE.
/// - The party's write quota, unless all events are exempt from it: BALANCE_SPENT.
/// - For each event: the work done so far (TOO_COSTLY), that the rules version has the event (NOT_YET_IN_FORCE), and
///   then the handler's own checks.
/// - The size of each written record: RECORD_FULL.
/// The caller must check the chain id (WRONG_NETWORK) and reject envelope ids that are already in the log.
std::expected<Applied, Refusal> apply_envelope(const StateReader& state, const BlockInfo& block,
                                               const OpenedEnvelope& envelope);

/// Returns the error for an envelope that is sent before the network's genesis time.
Error not_begun_error(TimeMs genesis_time);

/// Returns the ledger's time, which is normally `block_time`. On a replay network (one with simulated time) it is the
/// time of the latest `clock.advance`, or the genesis time if there was none.
TimeMs ledger_time(const StateReader& state, TimeMs block_time);

}  // namespace kimberlite::ledger
