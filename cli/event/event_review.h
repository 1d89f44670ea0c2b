// Shows the signer what an event does, on standard error. Not thread-safe.
#pragma once

#include <optional>

#include "cli/event/event_draft.h"
#include "cli/event/event_session.h"
#include "cli/event/event_signing.h"
#include "kimberlite/v1/corrections.pb.h"

namespace kimberlite::cli {

/// Prints how typed values were read, and the allocated lots.
void show_completion(const Context& context, const prepare::Review& review);

/// Prints `event` and the records that it refers to. Does so if the user will be asked to confirm, or if the signature
/// approves content that the user did not type. `draft` is null for an event of a signed file.
void show_event(EventSession& session, SignedEvent& subject, const v1::Event& event, const EventDraft* draft);

/// Prints the event's effects, concerns and warnings. Returns the correction that it would leave on the ledger.
std::optional<v1::CorrectionRecord> show_effects(EventSession& session, SignedEvent& subject, const EventDraft* draft);

/// Returns whether the event proposes, signs or rejects a correction.
bool is_correction(const EventSession& session, const v1::Event& event);

/// Returns the correction that the envelope has left in `state`, with the prices that the signer can open.
std::optional<v1::CorrectionRecord> correction_in(EventSession& session, const StateReader& state,
                                                  const v1::Event& event, const Digest& envelope_id);

}  // namespace kimberlite::cli
