// Redacts the error that a signer receives when the ledger refuses its event. The message can disclose ledger data,
// such as the importer of another party's certificate. Thread-safe: pure functions.
#pragma once

#include "node/ledger/rules.h"
#include "proto/base/types.h"
#include "proto/messages/envelope.h"
#include "proto/state/state_reader.h"

namespace kimberlite::access {

/// Returns the refusal, with a generic message if the signer may not read the record concerned. The reason code and the
/// field are always kept. The original message is kept:
/// - for every signer if the log is public,
/// - for members and observers,
/// - for a trader, if the refusal concerns its own certificate or an event that traders sign,
/// - for applicants and former participants, if they may read the record.
ledger::Refusal redacted_refusal(const StateReader& state, TimeMs block_time, const OpenedEnvelope& envelope,
                                 ledger::Refusal refusal);

}  // namespace kimberlite::access
