// Keeps companies' names off the ledger. The rules accept any code as a trader of an importer that is not connected,
// and as any trader on a network that began under rules version 1. Thread-safe if the state reader is, and if no
// directory is shared.
//
// - "unregistered_trader": the rules would accept a pseudonym that nobody has registered.
// - "possible_name": the code is not registered, and could be a company's name. Forms and imports do not send it.
// - "new_pseudonym": the event registers a pseudonym that could be a company's name.
#pragma once

#include <string>
#include <string_view>

#include "node/prepare/warnings/trader_directory.h"

namespace kimberlite::prepare {

inline constexpr std::string_view kPossibleName = "possible_name";

/// Returns a sentence, without a full stop, that the trader is not registered. It names the closest pseudonym, if any.
std::string describe_unregistered(const std::string& participant, const std::string& trader,
                                  const TraderDirectory::Pseudonyms& registered);

}  // namespace kimberlite::prepare
