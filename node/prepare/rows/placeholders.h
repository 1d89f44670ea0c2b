// Lets a client check the form of a row without a ledger. Thread-safe: pure.
#pragma once

#include <boost/json/object.hpp>

#include "kimberlite/v1/event.pb.h"

namespace kimberlite::prepare {

/// Returns the event with a made-up, well-formed value for each default. It must not be signed.
v1::Event with_placeholders(const v1::Event& event, const boost::json::object& typed);

}  // namespace kimberlite::prepare
