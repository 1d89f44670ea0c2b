// What a refusal says to whoever signed what was refused. Rules name what they found, such as the importer of somebody
// else's certificate. Thread-safe: pure.
#pragma once

#include "node/ledger/rules.h"
#include "proto/base/types.h"
#include "proto/envelope.h"
#include "proto/state_reader.h"

namespace kimberlite::access {

/// The refusal, with its message only if the signer may read what it is about: everybody where the log is public,
/// participants and observers elsewhere, traders of what names them. Applicants and former participants get the message
/// only for records that they may read. Reason and field always stay.
ledger::Refusal told_refusal(const StateReader& state, TimeMs block_time, const OpenedEnvelope& envelope,
                             ledger::Refusal refusal);

}  // namespace kimberlite::access
