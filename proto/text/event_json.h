// Converts events to and from the JSON of scenario files: {"action":"cert.ship","number":"BW-0002601","seals":["S1"]}.
// "action" is the event's dotted name. The other keys are its fields, named as in message_json.h. Scenario files may
// give the traders as exporter_name and importer_name. Thread-safe.
#pragma once

#include <boost/json.hpp>
#include <string>
#include <string_view>

#include "proto/text/message_json.h"

namespace kimberlite {
namespace v1 {
class Event;
}

/// Parses an event from an object with "action" and the event's fields. Ignores the metadata keys of scenario and
/// import files: seq, t, actor, expect, reason and problem. Fails with BAD_REQUEST if the action is missing or unknown,
/// or with an error of message_from_json.
Result<v1::Event> event_from_json(const boost::json::object& object, const Notations& notations = {});
/// Converts an event to an object with "action" first, then its fields. An event that is unknown to this release gets
/// no fields.
boost::json::object event_to_json(const v1::Event& event);

/// Converts the field path of an error to JSON names: "carats" for "events[0].certificate_issue.weight_centicarats".
/// Any other text is returned unchanged.
std::string json_field_path(std::string_view path);

/// Converts a trader name in a scenario file to its pseudonym: "EC trader 06" -> "EC-TRADER-06". Other names are
/// unchanged.
std::string trader_pseudonym(std::string_view name);

}  // namespace kimberlite
