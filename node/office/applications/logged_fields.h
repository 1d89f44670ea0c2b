// Describes an application for the activity log, without its prices. Thread-safe: pure.
#pragma once

#include <boost/json/object.hpp>

#include "node/office/applications/enclosures.h"
#include "node/office/records.h"

namespace kimberlite::office {

/// Returns the fields for log_change().
boost::json::object logged_application(const Application& application, const Enclosures& enclosures);

}  // namespace kimberlite::office
