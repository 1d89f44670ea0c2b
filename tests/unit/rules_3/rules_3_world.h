// Helpers that the tests of rules version 3 share.
#pragma once

#include <boost/json.hpp>
#include <functional>

#include "tests/world/ledger.h"

namespace kimberlite::ledger {

/// Returns the small test world under rules version 3, after applying `change` to its genesis document. By default,
/// motions need no supporters.
test::World rules_3_world(const std::function<void(v1::Genesis&)>& change = {});

/// Parses an event from a JSON object in the format of the scenario files.
v1::Event json_event(const boost::json::object& event);

/// Opens the motion MO-1 with this event, advances ten days, adopts the motion and submits the event. The event must
/// name MO-1.
void adopt_and_submit(test::World& world, const boost::json::object& event);

}  // namespace kimberlite::ledger
