// Formats messages, inputs and actions for the trace, and fingerprints them for the trace hash. Pure and thread-safe.
#pragma once

#include <string>

#include "consensus/actions.h"

namespace kimberlite::simulation {

std::string describe(const Digest& digest);
std::string describe(const consensus::Vote& vote);
std::string describe(const consensus::Message& message);
std::string describe(const consensus::Input& input);
/// Omits wake_at and the messages, which are traced when they are sent.
std::string describe(const consensus::Actions& actions);

/// Return a hash that almost certainly differs for different inputs or actions.
std::uint64_t fingerprint(const consensus::Input& input);
std::uint64_t fingerprint(const consensus::Actions& actions);

}  // namespace kimberlite::simulation
