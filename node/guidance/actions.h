// Finds the events that a key can currently sign on a record, by dry-running each candidate. The web console builds its
// buttons from the result, and other clients need no copy of the rules. Thread-safe: pure functions.
#pragma once

#include <boost/json.hpp>
#include <string>
#include <string_view>
#include <vector>

#include "kimberlite/v1/state.pb.h"
#include "node/ledger/rules.h"
#include "proto/confidential/value.h"
#include "proto/crypto/ed25519.h"
#include "proto/messages/schema.h"
#include "proto/state/state_reader.h"

namespace kimberlite::guidance {

/// An event that a key may sign on a record.
struct Action {
  const EventKind* event{};
  boost::json::object values;        ///< Initial values of the event's fields, named as in event_to_json().
  std::vector<std::string> missing;  ///< The JSON names of the fields that the signer must still fill in.
  bool is_decided = false;           ///< True if an adopted motion contains the event, which must be signed unchanged.
};

/// A step that is due next on a certificate.
struct DueStep {
  const EventKind* event{};
  std::string party;  ///< The party that must act.
  std::string duty;   ///< The name of the duty in the view `duties`.
};

/// Returns the events that `key` can sign on the record with the state key `record`. An event qualifies if the schema
/// applies it to this kind of record and the rules would accept it. For a motion, the result includes the event that
/// the motion authorizes. Events that are due next come first, and the others follow in schema order.
/// The default values include the confidential prices of the record that `open` opens. It may be empty.
/// Events that propose a correction are left out.
std::vector<Action> actions_on(const StateReader& state, const ledger::BlockInfo& place, std::string_view record,
                               const PublicKey& key, const ValueOpener& open = {});

/// The sides of a certificate that have no key on the ledger.
struct UnconnectedSides {
  bool exporter{};
  bool importer{};
};

/// Returns the sides of the certificate that are not connected now.
UnconnectedSides unconnected_sides(const StateReader& state, const v1::CertificateRecord& certificate);

/// Returns the participant that signs `event` on the certificate. The exporter signs for an importer that is not
/// connected, and the importer signs `tech.close` for such an exporter. If either side may sign the event, returns the
/// exporter unless it is not connected.
std::string signing_party(const EventKind& event, const v1::CertificateRecord& certificate, UnconnectedSides sides);

/// Returns true if the certificate is ready to ship but for an export note that its exporter requires.
bool lacks_export_note(const StateReader& state, TimeMs ledger_time, const v1::CertificateRecord& certificate);

/// Returns the steps that are due in the certificate's state. The result is empty if no party has to act. A side that
/// is not connected has no step. `has_corrections` tells whether RulesFeature::kCorrections is in force, and
/// `lacks_note` is the result of lacks_export_note().
std::vector<DueStep> next_steps(const v1::CertificateRecord& certificate, UnconnectedSides sides = {},
                                bool has_corrections = false, bool lacks_note = false);

/// Returns the event fields that can be read from a record's state key. For cert.ship and "certificate/BW-0002601", it
/// returns {"number": "BW-0002601"}. The result is empty if the event does not apply to this kind of record.
boost::json::object fields_in_key(const EventKind& event, std::string_view record);

}  // namespace kimberlite::guidance
