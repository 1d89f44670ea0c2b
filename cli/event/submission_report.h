// Prints the result of an event command, as text or JSON. Not thread-safe.
#pragma once

#include <optional>
#include <string_view>

#include "cli/event/event_submission.h"
#include "cli/terminal/context.h"

namespace kimberlite::cli {

/// The result of this event includes a review of the party's other keys.
inline constexpr std::string_view kReplaceEvent = "key.replace";

/// Prints the verdict and the next steps, and returns the exit code.
ExitCode report_submission(EventSession& session, const SubmittedEvent& submission);

/// If an earlier run of this `key replace` has replaced the key, runs the review and returns the exit code.
std::optional<ExitCode> resume_key_replacement(const Context& context, const EventArguments& arguments);

}  // namespace kimberlite::cli
