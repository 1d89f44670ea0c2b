// Lets a client check rows without a ledger. Thread-safe: pure.
#pragma once

#include <boost/json/object.hpp>
#include <map>
#include <vector>

#include "kimberlite/v1/event.pb.h"
#include "node/prepare/warnings/warnings.h"

namespace kimberlite::prepare {

/// Returns the event with a made-up, well-formed value for each default. It must not be signed.
v1::Event with_placeholders(const v1::Event& event, const boost::json::object& typed);

/// Returns the warnings about the events whose price or weight is far from that of the others.
std::map<const v1::Event*, std::vector<EventWarning>> outliers_among(const std::vector<const v1::Event*>& events);

}  // namespace kimberlite::prepare
