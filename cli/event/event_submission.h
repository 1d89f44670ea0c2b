// Delivers a command's event: to a dry run, to a file or, exactly once, to the ledger. Not thread-safe.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "cli/event/event_draft.h"
#include "cli/event/event_session.h"
#include "cli/event/event_signing.h"
#include "cli/nodes/submitter.h"
#include "kimberlite/v1/corrections.pb.h"
#include "proto/base/error.h"
#include "proto/messages/event.h"

namespace kimberlite::cli {

enum class Delivery : std::uint8_t {
  kDecided,             ///< The ledger, a dry run or the review gave the verdict.
  kSaved,               ///< The envelope is in the file of --save.
  kDeclined,            ///< The user did not confirm.
  kRepeatedCorrection,  ///< Nothing was sent, because the ledger already has the correction.
  kUnchangedDocument,   ///< No event was sent, because the ledger already lists the document so.
};

struct SubmittedEvent : SignedEvent {
  Delivery delivery = Delivery::kDecided;
  Verdict verdict = {};
  /// The event's correction, after the event or its dry run. It is nullopt if it could not be read.
  std::optional<v1::CorrectionRecord> correction = {};

  [[nodiscard]] std::string_view action() const { return event_name(event); }
  [[nodiscard]] std::string number() const { return event_certificate_number(event); }
};

/// Signs, shows and delivers the draft. Fails as sign_draft() does, or if no node gives a verdict.
Result<SubmittedEvent> submit_draft(EventSession& session, EventDraft draft);
/// Shows and delivers a file that --save wrote. This needs no key. Fails if it is invalid, or if no node gives a
/// verdict.
Result<SubmittedEvent> submit_signed_file(EventSession& session, const std::string& file);

}  // namespace kimberlite::cli
