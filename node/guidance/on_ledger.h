// Detects an event that is already on the ledger, for example because a colleague entered it or an import was repeated.
// The ledger rejects the duplicate, but the user need not fix anything. Thread-safe if the state reader is.
#pragma once

#include <string_view>

#include "kimberlite/v1/event.pb.h"
#include "proto/state/state_reader.h"

namespace kimberlite::guidance {

/// Returns true if the certificate's history has an event of this kind, and the certificate's record matches the fields
/// of `event`. An empty field is not compared, unless its default is the value that the exporter declared; that value
/// is then compared. Supports only cert.issue, cert.ship, cert.arrive, receipt.confirm and the events of
/// kimberlite/v1/recording.proto, and returns false for other events. `party` is the signer's party, without which the
/// printed number of a recorded certificate is not found.
///
/// Confidential prices are compared only if both the event and `state` have them in plaintext. For a reader who cannot
/// open a value, the result therefore does not depend on the price.
bool is_on_ledger(const StateReader& state, const v1::Event& event, std::string_view party = {});

/// Returns true if the completed event is a cert.correct that a certificate with a confidential value already reflects.
/// The rules would accept it again, with a new seed. Returns false unless `state` has the price in plaintext.
bool repeats_correction(const StateReader& state, const v1::Event& event);

}  // namespace kimberlite::guidance
