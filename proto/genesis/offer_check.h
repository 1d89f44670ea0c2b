// Checks new offers and node addresses before they become permanent. These checks are stricter than those of the
// ledger and of parse_genesis, which must keep accepting what existing networks contain. Thread-safe: pure.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "proto/base/error.h"

namespace kimberlite {

namespace v1 {
class Genesis;
}

/// Returns a node address in one spelling, so that equal addresses compare equal. Resolves no names. Fails with
/// BAD_CONFIGURATION, naming `field`, if other nodes could not connect to it: it is not HOST:PORT, or its host is
/// malformed, unspecified, multicast or broadcast. Loopback addresses are allowed, for networks on one machine.
Result<std::string> canonical_node_address(std::string_view address, const std::string& field);

/// Applies every check of parse_genesis that concerns one offer, under rules version `rules`, and checks the node
/// address. Fails with BAD_CONFIGURATION, naming `file`; the message lists the errors, one per line. REQUIRES: `offer`
/// has exactly one participant.
Result<void> check_offer(v1::Genesis offer, std::uint32_t rules, const std::string& file);

}  // namespace kimberlite
