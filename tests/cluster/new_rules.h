// Helpers for activating a new rules version on a network with mixed builds. Not thread-safe.
#pragma once

#include <cstdint>
#include <string>

#include "tests/cluster/daemon_network.h"

namespace kimberlite::cluster {

/// The upgrade tests start a network of the previous release under kRulesBeforeUpgrade, and then activate
/// kRulesAfterUpgrade.
inline constexpr std::uint32_t kRulesBeforeUpgrade = 2;
inline constexpr std::uint32_t kRulesAfterUpgrade = 3;

/// Returns an envelope in which the Chair convenes the meeting `id`, which requires kRulesAfterUpgrade. Gets the ledger
/// time from the node of `code`.
std::string meeting_convened(DaemonNetwork& network, const std::string& code, const std::string& id);
/// Returns an envelope in which the root key of `code` opens the motion `id`. Rules version 1 has no motions.
std::string motion(DaemonNetwork& network, const std::string& code, const std::string& id);
/// Returns an envelope in which the Chair activates rules version `version`.
std::string rules_begin(DaemonNetwork& network, std::uint32_t number);
/// Submits an envelope to the node of `code`, retrying while that node is unavailable. Returns "final", the refusal's
/// reason code, or the last error.
std::string verdict(DaemonNetwork& network, const std::string& code, const std::string& envelope);
/// Waits until the node of `code` reports that every validator supports rules version `version`.
bool wait_rules_known(DaemonNetwork& network, const std::string& code, std::uint32_t number, std::int64_t timeout_ms);

}  // namespace kimberlite::cluster
