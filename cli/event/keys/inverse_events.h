// The events that take back another event, and the command that sends an event. Thread-safe: pure.
#pragma once

#include <optional>
#include <string>

#include "kimberlite/v1/event.pb.h"

namespace kimberlite::cli {

/// Returns the event that takes back what a thief did with `event`, or nullopt if there is none, or if it would need
/// facts that `event` lacks.
std::optional<v1::Event> inverse_of(const v1::Event& event);

/// Returns a name for the thing that the event sets, such as one ban. An event and its inverse have the same subject.
/// Returns "" for the kinds of event that neither have nor are an inverse.
std::string subject_set_by(const v1::Event& event);

/// Returns the shell command with which `party` sends the event. REQUIRES: it has a command, and no list or flag is
/// set.
std::string command_that_sends(const v1::Event& event, const std::string& party);

}  // namespace kimberlite::cli
