// Builds a motion that proposes an event for a collective decision, and reads the proposed event back from a motion.
// Not thread-safe.
#pragma once

#include <boost/json/object.hpp>
#include <string>

#include "cli/event/event_draft.h"
#include "cli/event/event_session.h"
#include "proto/base/error.h"

namespace kimberlite::cli {

/// Replaces the draft's event with the motion.open that contains it. Fails with NOT_YET_IN_FORCE if motions cannot
/// contain events under the session's rules version, or if no node responds.
Result<void> wrap_in_motion(const EventSession& session, EventDraft& draft);

/// Returns the event that a motion contains, as JSON. Fails with NOT_FOUND if there is none.
Result<boost::json::object> event_of_motion(const EventSession& session, const std::string& motion);

}  // namespace kimberlite::cli
