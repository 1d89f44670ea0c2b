// The options with which event commands add documents. Not thread-safe.
#pragma once

#include "cli/documents/attachments.h"
#include "cli/event/event_verbs.h"

namespace kimberlite::cli {

/// Adds --audience, --reader and --no-readers if the event adds, cites or publishes a document. REQUIRES: `options`
/// outlives `command`, and the command's footer is set.
void add_attach_options(CLI::App& command, const EventVerb& verb, AttachOptions& options);

}  // namespace kimberlite::cli
