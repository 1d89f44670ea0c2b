// Describes a verified fork file, as text for printing and as JSON. Thread-safe: pure.
#pragma once

#include <boost/json/object.hpp>
#include <ostream>
#include <string_view>

#include "cli/witness/fork_file.h"

namespace kimberlite::cli {

/// `trusted_by` names what the network's fingerprint was compared with. It is empty if the user has given nothing.
void print_fork_summary(std::ostream& out, const ProvenFork& proven, std::string_view trusted_by);
boost::json::object fork_summary_to_json(const ProvenFork& proven, std::string_view trusted_by);

}  // namespace kimberlite::cli
