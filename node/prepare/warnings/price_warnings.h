// Warns about events that would publish a price, or approve one that the signer cannot read. Thread-safe if the
// state reader is.
#pragma once

#include <string_view>
#include <vector>

#include "kimberlite/v1/event.pb.h"
#include "node/prepare/warnings/warnings.h"
#include "proto/state/state_reader.h"

namespace kimberlite::prepare {

inline constexpr std::string_view kPriceInText = "price_in_text";

/// Adds `price_in_text` if an event's reason seems to contain a price that some readers of the reason may not
/// see. Adds `value_unopened` if a side signs a correction with a new value that `state` does not reveal.
void add_price_warnings(const StateReader& state, const v1::Event& event, const SigningParty& signer,
                        std::vector<EventWarning>& warnings);

}  // namespace kimberlite::prepare
