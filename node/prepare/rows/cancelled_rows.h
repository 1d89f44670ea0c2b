// Compares a row that a register of exports marks as cancelled with the ledger. Thread-safe if the state reader is.
#pragma once

#include <optional>
#include <string>

#include "node/prepare/warnings/warnings.h"
#include "proto/state/state_reader.h"

namespace kimberlite::prepare {

/// Returns "cancelled_valid" if the signer's certificate `number` can still be used, or "cancelled_shipped" if its
/// goods are on their way or were received. Returns nullopt for any other text. `state` must show only what the signer
/// may read.
std::optional<EventWarning> cancelled_row_warning(const StateReader& state, const SigningParty& signer,
                                                  const std::string& number);

}  // namespace kimberlite::prepare
