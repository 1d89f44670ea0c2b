#include "tests/cluster/bounds/attack.h"

#include <thread>

#include "node/runtime/platform/thread_priority.h"

namespace kimberlite::bounds {

const std::vector<Attack>& attacks() {
  static const std::vector<Attack> kAll = [] {
    std::vector<Attack> all;
    for (auto&& some : {vote_attacks(), certificate_attacks(), frame_attacks(), envelope_attacks(), request_attacks(),
                        port_attacks()})
      all.insert(all.end(), some.begin(), some.end());
    return all;
  }();
  return kAll;
}

std::vector<Flood> prepare(const Attack& attack, const AttackContext& context) {
  std::vector<Flood> floods;
  if (!attack.flood) return floods;
  for (const ByzantinePeer& byzantine : context.byzantine_peers) floods.push_back(attack.flood(context, byzantine));
  return floods;
}

void run_attack(const Attack& attack, AttackContext& context, const std::vector<Flood>& floods,
                const std::stop_token& stop, AttackStats& stats) {
  // Attackers run at a lower priority, because real attackers would not take CPU time from the nodes' machines.
  std::vector<std::jthread> threads;
  for (std::size_t i = 0; i < floods.size(); ++i)
    threads.emplace_back([&, i] {
      runtime::lower_thread_priority();
      context.byzantine_peers[i].flood(context.target, floods[i], stop, stats);
    });
  if (attack.anonymous_attack) {
    threads.emplace_back([&] {
      runtime::lower_thread_priority();
      attack.anonymous_attack(context, stop, stats);
    });
  }
}

}  // namespace kimberlite::bounds
