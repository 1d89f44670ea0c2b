// Helpers that the tests of rules version 4 share.
#pragma once

#include <boost/json.hpp>
#include <functional>
#include <string>

#include "node/ledger/state_key.h"
#include "tests/world/ledger.h"

namespace kimberlite::ledger {

using GenesisChange = std::function<void(v1::Genesis&)>;

/// Returns the small test world on 2007-03-01, after applying `change` to its genesis document. Its participants are
/// BW, EC (the Chair), IN (the Vice-Chair), AE, ZA, CI and GH, so a motion needs four supporters.
test::World world_under(std::uint32_t rules, const GenesisChange& change = {});
/// Upgrades the world to rules version 4.
void upgrade_to_4(test::World& world);

/// Parses an event from a JSON object in the format of the scenario files.
v1::Event event_from(const boost::json::object& event);
/// Returns the time `days` after the ledger's time, as text.
std::string in_days(const test::World& world, int days);
/// Returns the date `days` after the ledger's date, as text.
std::string date_in(const test::World& world, int days);

/// Returns a `motion.open` for `event`, which is open for `days`. The motion's id is the one that the event names.
v1::Event motion_for(const test::World& world, const boost::json::object& event, int days = 10);
/// Lets BW, EC, IN and AE support the motion.
void support_by_four(test::World& world, const std::string& id);
v1::Event close_as(const std::string& id, const std::string& result);
/// Opens a motion for `event`, supports it, advances ten days and closes it as adopted.
void adopt_event(test::World& world, const boost::json::object& event);
/// Returns the event that the motion contains.
v1::Event proposed_in(const test::World& world, const std::string& id);

template <typename Record>
Record record_in(const test::World& world, const std::string& id = "") {
  return world.state().record<Record>(key_of<Record>(id));
}
v1::KeyRecord key_record_of(const test::World& world, const test::Signer& signer);

/// Returns a signer of `party` with a key that is not in the genesis document.
test::Signer fresh_key(const std::string& party, const std::string& name);
/// Returns the digest of the signer's public key in hexadecimal, as events name a recovery key.
std::string recovery_digest(const test::Signer& signer);

}  // namespace kimberlite::ledger
