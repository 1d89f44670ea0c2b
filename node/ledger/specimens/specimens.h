// Event handlers for specimens of printed certificates and for number prefixes. Both help importers to recognize a
// genuine certificate. Thread-safe: no state.
#pragma once

#include "kimberlite/v1/papers.pb.h"
#include "node/ledger/context.h"
#include "proto/base/error.h"

namespace kimberlite::ledger {

/// Handles `specimen.publish`, by which a participant publishes the design of its certificates. The first specimen may
/// already be in use; later ones cannot be backdated. Fails with NOT_A_PARTICIPANT, SIGNER_NOT_AUTHORISED (not a root
/// key), RECORD_FULL, EXISTS_ALREADY or BAD_DATES.
Result<void> apply(Context& context, const v1::SpecimenPublish& event);
/// Handles `prefix.register`. The prefix is assigned once both the participant and the Chair have sent this event; the
/// Vice-Chair signs for the Chair's own prefix. The participant keeps its earlier prefixes. Fails with
/// NOT_A_PARTICIPANT, SIGNER_NOT_AUTHORISED, FIELD_OUT_OF_RANGE (`digits`), PREFIX_TAKEN or EXISTS_ALREADY (the
/// participant has the prefix, or the signer has already agreed).
Result<void> apply(Context& context, const v1::PrefixRegister& event);

}  // namespace kimberlite::ledger
