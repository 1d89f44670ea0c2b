// Redacts the refusal that the signer of a refused event receives. A refusal message can disclose ledger data, such as
// the importer of another party's certificate. Thread-safe: pure functions.
#pragma once

#include "node/ledger/rules.h"
#include "proto/base/types.h"
#include "proto/envelope.h"
#include "proto/state_reader.h"

namespace kimberlite::access {

/// Returns the refusal, with a generic message if the signer may not read the record concerned. The message is kept on
/// a public log, for members and observers, and for a trader's own certificates and events. Applicants and former
/// participants get it only for records that they may read. The reason code and the field are always kept.
ledger::Refusal redacted_refusal(const StateReader& state, TimeMs block_time, const OpenedEnvelope& envelope,
                                 ledger::Refusal refusal);

}  // namespace kimberlite::access
