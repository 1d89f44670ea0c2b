// Describes an application for the activity log, without its prices. Not thread-safe, like the session.
#pragma once

#include <boost/json/object.hpp>

#include "node/office/activity/activity.h"
#include "node/office/applications/enclosures.h"
#include "node/office/records.h"

namespace kimberlite::office {

/// Returns the fields for log_application_change(), which alone may store them, because they include the price.
boost::json::object logged_application(const Application& application, const Enclosures& enclosures);
/// Like log_change(), but says only whether the price has changed, and the remark, which may name one.
Result<void> log_application_change(Session& session, Activity entry);

}  // namespace kimberlite::office
