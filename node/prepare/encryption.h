// Encrypts the prices in an event before it is signed. All clients prepare an event in three steps:
//
// 1. Preparer::review() reads a RevealedState, so it works in plaintext on every network.
// 2. encrypt() turns the result into the event to sign.
// 3. The dry run applies that event to the real state.
//
// Run steps 1 and 2 only on the signer's own machine or its government's node. Thread-safe if the state reader and the
// opener are.
#pragma once

#include <map>
#include <string>
#include <string_view>

#include <boost/json/object.hpp>
#include "kimberlite/v1/event.pb.h"
#include "proto/base/error.h"
#include "proto/base/types.h"
#include "proto/confidential/value.h"
#include "proto/state/state_reader.h"

namespace kimberlite::prepare {

/// Returns true if the event is well-formed and has a price that is not 0.
bool has_plaintext_price(const v1::Event& event);
/// Returns true if the network has confidential values.
bool has_confidential_values(const StateReader& state);

/// Fails with VALUE_NOT_ENCRYPTED if the event opens a motion whose own event has a price, which every node would read.
Result<void> check_proposed_event(const v1::Event& event);
/// Fails with PROOF_INVALID unless a node's records agree that the network has confidential values.
Result<void> check_states_confidentiality(const StateReader& stated);

struct Encrypted {
  v1::Event event;        ///< The event to sign, which has no plaintext price.
  std::string seed = {};  ///< The seed of its encrypted value, or empty if none was added or opened.
  /// The path of a price that was removed because the event cannot carry an encrypted one, or "". Tell the user. A
  /// price that only repeats the declared value is removed without notice.
  std::string dropped_field = {};
  std::string first_seed = {};  ///< The seed of the `first_value` of a `correct.receipt`, or empty.

  /// Returns the seeds that are not empty, by the commitments of their values.
  [[nodiscard]] std::map<std::string, std::string> seeds() const;
};

struct EncryptionContext {
  const StateReader& state;  ///< The records as a node states them, without revealed prices.
  TimeMs ledger_time;
  std::string_view chain_id;  ///< 32 bytes.
  std::string party;          ///< The signer's participant.
  ValueOpener open;           ///< Opens the values that the signer may read.
  /// The records from verified proofs. A client must set it before it sends anything, because a false viewing key or
  /// importer would receive the price. If it is null, `state` is trusted.
  const StateReader* proven = nullptr;
  /// The changes of the signer's earlier, unsent events. They stand in for records that are proven absent.
  const StateChanges* unsent = nullptr;
  /// If set, a certificate needs no proof unless a value is encrypted for its parties. That spares most receipts one.
  bool saves_proofs = false;
};

/// Returns the event to sign. It checks what completion took from unproven records, and then calls encrypt_prices()
/// with proofs of the records that decide who can read the price. `typed` has the user's own fields.
///
/// Fails like the two checks above and encrypt_prices(), and with UNAVAILABLE if a proof contradicts a default. Fields
/// are named as in the event's message.
/// REQUIRES: the genesis document makes values confidential.
Result<Encrypted> encrypt(const EncryptionContext& context, const v1::Event& completed,
                          const boost::json::object& typed);

/// Moves the prices of a completed event into its encrypted value. A receipt repeats the declared value if that opens
/// and has the same amount. Returns the event unchanged on a network with plaintext values, or if it has no prices and
/// needs none.
///
/// A correction that states the same amounts, or none, keeps the commitment, so that it books nothing. It copies the
/// declared value, which need not open, and `correct.receipt` omits its value. For a new importer, the same seed is
/// sealed again. A seed is never used for other amounts. It trusts `context.state`, so clients call encrypt().
///
/// Fails with BAD_AMOUNT or HS_SUM_MISMATCH as the rules do for plaintext, with MISSING_FIELD if the event has no
/// value, and with UNKNOWN_CERTIFICATE, REPLACEMENT_DIFFERS or VALUE_NOT_ENCRYPTED (both forms of the value).
Result<Encrypted> encrypt_prices(const EncryptionContext& context, const v1::Event& event);

}  // namespace kimberlite::prepare
