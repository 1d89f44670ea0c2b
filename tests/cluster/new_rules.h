// What it takes to begin new rules in a network whose builds differ. Not thread-safe, as the network is not.
#pragma once

#include <cstdint>
#include <string>

#include "tests/cluster/daemon_network.h"

namespace kimberlite::cluster {

/// The rules version under which the upgrade tests start a network of the last release, and the one that they begin.
inline constexpr std::uint32_t kRulesBeforeUpgrade = 2;
inline constexpr std::uint32_t kRulesAfterUpgrade = 3;

/// Returns an envelope that needs kRulesAfterUpgrade: the Chair convenes the meeting `id`. Asks the node of `code` for
/// the time.
std::string meeting_convened(DaemonNetwork& network, const std::string& code, const std::string& id);
/// Signed by the root key of `code`: a motion, which rules number 1 do not know.
std::string motion(DaemonNetwork& network, const std::string& code, const std::string& id);
/// Signed by the Chair: rules number `number` begin.
std::string rules_begin(DaemonNetwork& network, std::uint32_t number);
/// Submits an envelope to the node of `code`, again while that node is unavailable. Returns "final", the reason of the
/// refusal, or the last error.
std::string verdict(DaemonNetwork& network, const std::string& code, const std::string& envelope);
/// Waits until the node of `code` was told by all voting nodes that they know the number.
bool wait_rules_known(DaemonNetwork& network, const std::string& code, std::uint32_t number, std::int64_t timeout_ms);

}  // namespace kimberlite::cluster
