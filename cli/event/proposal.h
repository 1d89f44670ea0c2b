// Builds a motion that proposes an event for a collective decision, and reads the proposed event back from a motion.
// Thread-safe.
#pragma once

#include <boost/json/object.hpp>
#include <cstdint>
#include <string>

#include "cli/home/home.h"
#include "cli/terminal/context.h"
#include "proto/base/error.h"
#include "proto/base/types.h"

namespace kimberlite::cli {

/// The command-line arguments for proposing an event in a motion.
struct ProposalArguments {
  std::string motion;   ///< the motion's id; empty to submit the event directly
  std::string closes;   ///< deadline for objections; empty for the earliest allowed
  std::string meeting;  ///< id of the meeting that decides; empty to decide in writing, without a meeting
};

/// Returns the motion.open event that proposes `event`. Both are in the JSON form that event_from_json() reads. Under
/// rules version 2 the motion names only its subject, and from version 3 on it contains the event. Fails if the event
/// is invalid or no node responds.
Result<boost::json::object> make_motion_for(boost::json::object event, const ProposalArguments& arguments,
                                            const Context& context, const ClientConfig& config,
                                            std::uint32_t rules_version, TimeMs ledger_time);

/// Returns the event that a motion contains, as JSON. Fails with NOT_FOUND if there is none.
Result<boost::json::object> event_of_motion(const std::string& motion, const Context& context,
                                            const ClientConfig& config);

}  // namespace kimberlite::cli
