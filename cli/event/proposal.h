// Builds a motion that proposes an event for a collective decision, and reads the proposed event back from a motion.
// Thread-safe.
#pragma once

#include <boost/json/object.hpp>
#include <cstdint>
#include <string>

#include "cli/home/home.h"
#include "cli/terminal/context.h"
#include "kimberlite/v1/event.pb.h"
#include "proto/base/error.h"
#include "proto/base/types.h"

namespace kimberlite::cli {

/// The command-line arguments for proposing an event in a motion.
struct ProposalArguments {
  std::string motion;   ///< the motion's id; empty to submit the event directly
  std::string closes;   ///< deadline for objections; empty for the earliest allowed
  std::string meeting;  ///< id of the meeting that decides; empty to decide in writing, without a meeting
};

/// Returns the motion.open event that contains `event`, in the JSON form that event_from_json() reads. Fails with
/// NOT_YET_IN_FORCE if motions cannot contain events under `rules_version`, or if no node responds.
Result<boost::json::object> make_motion_for(const v1::Event& event, const ProposalArguments& arguments,
                                            const Context& context, const ClientConfig& config,
                                            std::uint32_t rules_version, TimeMs ledger_time);

/// Returns the event that a motion contains, as JSON. Fails with NOT_FOUND if there is none.
Result<boost::json::object> event_of_motion(const std::string& motion, const Context& context,
                                            const ClientConfig& config);

}  // namespace kimberlite::cli
