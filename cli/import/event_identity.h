// Recognizes the same event in a line and in the journal of an earlier version of its file. Thread-safe: pure.
#pragma once

#include <boost/json.hpp>

#include "kimberlite/v1/event.pb.h"

namespace kimberlite::cli {

/// Returns the event without what an import can fill in: fields with a default, assigned ids, and the
/// endings that turn printed numbers into ids.
v1::Event without_defaults(const v1::Event& event);
/// Returns whether the event `accepted` equals the event `line` from an import file, ignoring the fields that the
/// import filled in. A field that is 0 in `typed`, the JSON from which `line` was parsed, is not among those.
bool matches_line(const v1::Event& accepted, const v1::Event& line, const boost::json::object& typed = {});

}  // namespace kimberlite::cli
