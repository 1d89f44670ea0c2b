// The catalogue of attacks and the context that they run in. Byzantine peers connect to the target just as their real
// nodes would. The attacks are defined in *_attacks.cc.
#pragma once

#include <atomic>
#include <cstdint>
#include <functional>
#include <stop_token>
#include <string>
#include <string_view>
#include <vector>

#include "tests/cluster/bounds/limits.h"
#include "tests/cluster/harness/byzantine_peer.h"
#include "tests/cluster/harness/daemon_network.h"

namespace kimberlite::bounds {

using cluster::AttackStats;
using cluster::ByzantinePeer;
using cluster::Flood;
using cluster::framed;

/// The network under attack. Several threads read it during an attack, and only `view` changes meanwhile.
struct AttackContext {
  cluster::DaemonNetwork& network;
  std::string target;                          ///< The attacked node.
  std::vector<std::string> honest;             ///< The other running nodes.
  std::vector<ByzantinePeer> byzantine_peers;  ///< The f attacking validators.
  Digest big_block;                            ///< Digest of a large final block.
  std::uint64_t log_size{};                    ///< Log size before the attacks.
  std::atomic<std::uint64_t> view{};           ///< The honest nodes' current view.
};

struct Attack {
  std::string_view name;
  std::string_view meaning;
  std::vector<Bound> reached;  ///< The limits that this attack can push against.
  /// Builds the flood that each Byzantine peer sends on its own connection. Empty if the attack is anonymous.
  std::function<Flood(const AttackContext&, const ByzantinePeer&)> flood = {};
  /// An attack that needs no validator key. It runs until it is stopped.
  std::function<void(const AttackContext&, const std::stop_token&, AttackStats&)> anonymous_attack = {};
  bool needs_big_block = false;  ///< The attack requests a large block or a large part of the log.
};

std::vector<Attack> vote_attacks();
std::vector<Attack> certificate_attacks();
std::vector<Attack> frame_attacks();
std::vector<Attack> envelope_attacks();
std::vector<Attack> request_attacks();
std::vector<Attack> port_attacks();
/// Returns all attacks.
const std::vector<Attack>& attacks();

/// Builds each Byzantine peer's flood in advance, because signing is slow. Returns nothing for an anonymous attack.
std::vector<Flood> prepare(const Attack& attack, const AttackContext& context);
/// Runs an attack until `stop` is requested.
void run_attack(const Attack& attack, AttackContext& context, const std::vector<Flood>& floods,
                const std::stop_token& stop, AttackStats& stats);

}  // namespace kimberlite::bounds
