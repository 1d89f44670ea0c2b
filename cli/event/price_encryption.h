// Encrypts the prices of one command's event on a network with confidential values. The records that decide who can
// decrypt them come only from verified proofs. The home folder's proofs/ caches the proofs of viewing keys, so that an
// event can be signed offline. Not thread-safe.
#pragma once

#include <boost/json/object.hpp>

#include "cli/event/event_session.h"
#include "cli/event/event_signing.h"
#include "proto/base/error.h"

namespace kimberlite::cli {

/// Sets the event to sign from the review of `draft`, on any network. Fails as
/// prepare::encrypt() and fetch_proven_record() do. Offline, fails with UNAVAILABLE if a proof is missing, and with the
/// errors of verify_state_proof() if one of --with-proof is invalid.
Result<void> encrypt_reviewed(EventSession& session, const EventDraft& draft, SignedEvent& result);

/// Saves the encrypted event in the home folder's unanswered/. Seeds are random, so a repeated command would otherwise
/// sign a different event, and both could take effect. Call it before sending. Fails with STORE_IO.
Result<void> keep_for_retry(const SignedEvent& subject);

}  // namespace kimberlite::cli
