// Builds the hint printed after an accepted event: the certificate's state, and who acts next. Thread-safe if the
// state reader is.
#pragma once

#include <string>
#include <string_view>

#include "node/guidance/actions.h"
#include "proto/state/state_reader.h"

namespace kimberlite {
namespace v1 {
class Event;
}  // namespace v1

namespace cli {

/// Returns the certificate's state and next steps, such as "BW-0002606: BW-AUTHORITY sent the goods on 2007-03-01.
/// Next: IN, kimberlite arrive (Record that the shipment has arrived)." With `has_stop`, it suggests no step that
/// releases the goods. The other arguments are those of guidance::next_steps().
std::string next_step(const v1::CertificateRecord& certificate, guidance::UnconnectedSides sides = {},
                      bool has_corrections = false, bool has_stop = false, bool lacks_note = false);
/// Returns the next step that always follows an event, such as "review.invite", or "" if there is none.
std::string next_step(std::string_view event);
/// Like the above, but also covers results that depend on the ledger, such as a delay or a missing approval. `state`
/// includes the event, which `party` signed with the 32-byte public key `signing_key`.
std::string next_step(const StateReader& state, const v1::Event& event, const std::string& party,
                      const std::string& signing_key);

/// If the event carried out a motion, and its record could not get the id in the event, returns the record's id.
/// Otherwise returns "". `state` includes the event.
std::string created_id_of(const StateReader& state, const v1::Event& event);

}  // namespace cli
}  // namespace kimberlite
