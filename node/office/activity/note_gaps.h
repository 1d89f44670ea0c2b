// Logs the restores and accepted losses that only the notes file knows of. Not thread-safe, like the session.
#pragma once

#include "node/office/session.h"

namespace kimberlite::office {

/// Logs each recent gap once, in its own transaction. Fails with the errors of both stores.
Result<void> log_gaps_of_notes(Session& session);

}  // namespace kimberlite::office
