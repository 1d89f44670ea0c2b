// Helpers for activating a new rules version on a network with mixed builds. Not thread-safe.
#pragma once

#include <cstdint>
#include <string>

#include "tests/cluster/harness/daemon_network.h"

namespace kimberlite::cluster {

/// The upgrade tests start a network of the previous release under kRulesBeforeUpgrade, and then activate
/// kRulesAfterUpgrade.
inline constexpr std::uint32_t kRulesBeforeUpgrade = 2;
inline constexpr std::uint32_t kRulesAfterUpgrade = 3;

/// Returns an envelope in which the Chair convenes the meeting `id`, which requires kRulesAfterUpgrade. Gets the ledger
/// time from the node of `code`.
std::string sign_meeting_convene(DaemonNetwork& network, const std::string& code, const std::string& id);
/// Returns an envelope in which the root key of `code` opens the motion `id`. Rules version 1 has no motions.
std::string sign_motion_open(DaemonNetwork& network, const std::string& code, const std::string& id);
/// Returns an envelope in which the Chair activates rules version `version`.
std::string sign_rules_begin(DaemonNetwork& network, std::uint32_t version);
/// Submits an envelope to the node of `code`, retrying while that node is unavailable. Returns "final", the refusal's
/// reason code, or the last error.
std::string submit_for_outcome(DaemonNetwork& network, const std::string& code, const std::string& envelope);
/// Waits until the node of `code` reports that every validator supports rules version `version`.
bool wait_rules_known(DaemonNetwork& network, const std::string& code, std::uint32_t version, std::int64_t timeout_ms);

}  // namespace kimberlite::cluster
