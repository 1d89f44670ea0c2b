// A test world in which some participants are not connected, and builders for the events that record their trade.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "tests/unit/rules_4/rules_4_world.h"

namespace kimberlite::ledger {

/// Lists AO, NA and RU as participants that are not connected.
void add_unconnected_participants(v1::Genesis& genesis);
/// Returns world_under(4) with the further participants AO, NA and RU, which are not connected.
test::World partial_world(const GenesisChange& change = {});

/// Returns a `cert.record` by `importer`'s office of a certificate that was issued three days ago. Its exporter and its
/// origin are the number's prefix.
v1::Event record_printed(const test::World& world, const std::string& number, const std::string& importer,
                         std::int64_t weight = test::kWeight);
/// Returns a `cert.amend_record` that changes only the weight of the record.
v1::Event amend_record(const test::World& world, const std::string& id, std::int64_t weight = test::kWeight);
v1::Event void_record(const std::string& id);
v1::Event attest(const std::string& id, std::int64_t weight = test::kWeight, int revision = 1);
v1::Event contest(const std::string& id);
/// Returns a `receipt.record` for goods that were received today.
v1::Event record_receipt(const test::World& world, const std::string& number, std::int64_t weight = test::kWeight);
/// Returns a `receipt.confirm` with a cause, so that it needs no acknowledgement.
v1::Event confirm_alone(const std::string& id, const std::string& importer, std::int64_t weight = test::kWeight);

/// Connects a listed participant by motion, which takes ten days. `more` adds fields to its admission.
void connect(test::World& world, const std::string& code, const boost::json::object& more = {});

/// Returns the JSON of the event that lists a participant as not connected. Its motion's id ends with the date.
boost::json::object listing_of(const test::World& world, const std::string& code);
/// Returns the JSON of the admission with which a participant comes back from paper. `more` adds or replaces fields.
boost::json::object readmission_of(const test::World& world, const std::string& code,
                                   const boost::json::object& more = {});
/// Lets all who can, except `absent`, adopt a motion for the event in `days`. Returns the one that opened it.
test::Signer adopt_without(test::World& world, const std::string& absent, const boost::json::object& event,
                           int days = 10);
/// Lets the others list a silent participant as not connected, which takes 24 days.
void return_to_paper(test::World& world, const std::string& code);
/// Lets a participant that returned to paper connect again, which takes ten days.
void reconnect(test::World& world, const std::string& code, const boost::json::object& more = {});

}  // namespace kimberlite::ledger
