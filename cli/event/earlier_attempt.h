// Decides what a repeated command does with the envelope of an attempt that got no response. Not thread-safe.
#pragma once

#include "cli/event/event_session.h"
#include "cli/event/event_signing.h"
#include "cli/event/pending_envelope.h"
#include "cli/nodes/submitter.h"
#include "proto/base/error.h"

namespace kimberlite::cli {

/// Replaces `subject` with the earlier attempt, if there is one to send again, so that the command shows and reports
/// the event that it sends. Fails with the errors of the nodes.
///
/// After that attempt has expired, the command may be meant for other goods or another day. It then fails once: with
/// BAD_DATES if the attempt was never recorded and the user omitted its date, and with EXISTS_ALREADY if it was
/// recorded and a second such event is possible. A write-off that was undone or moved gets the latter at any age.
/// REQUIRES: the session is online.
Result<void> resume_earlier_attempt(EventSession& session, const PendingEnvelope& pending, SignedEvent& subject);

/// If `refused` is an earlier attempt without a date, adds how to enter it again under its date.
void advise_on_refused_attempt(const PendingEnvelope& pending, const SignedEvent& refused, RefusalText& refusal);

}  // namespace kimberlite::cli
