// Describes an application for the activity log, without its prices. Not thread-safe, like the session.
#pragma once

#include <boost/json/object.hpp>

#include "node/office/activity/activity.h"
#include "node/office/applications/enclosures.h"
#include "node/office/records.h"

namespace kimberlite::office {

/// Returns the fields for log_application_change().
boost::json::object logged_application(const Application& application, const Enclosures& enclosures);
/// Like log_change(), but says only whether the remark has changed, because it may name a price.
Result<void> log_application_change(Session& session, Activity entry);

}  // namespace kimberlite::office
