#include "tests/bench/relayed_links.h"

#include <sys/resource.h>

#include <map>
#include <vector>

#include "tests/bench/require.h"

namespace kimberlite::bench {
namespace {

/// The relay needs a listener and two sockets for each pair of validators.
void allow_many_sockets() {
  rlimit files{};
  getrlimit(RLIMIT_NOFILE, &files);
  files.rlim_cur = files.rlim_max;
  setrlimit(RLIMIT_NOFILE, &files);
}

}  // namespace

void set_round_trip(chaos::TcpRelay& relay, std::size_t one, std::size_t other, std::int64_t round_trip_ms) {
  relay.set(one, other, {.delay_ms = round_trip_ms / 2});
  relay.set(other, one, {.delay_ms = round_trip_ms / 2});
}

std::string relayed_address(chaos::TcpRelay& relay, std::size_t from, std::size_t to, const std::string& target) {
  return "127.0.0.1:" + std::to_string(value_or_throw(relay.add(from, to, target)));
}

void relay_peers(const cluster::DaemonNetwork& network, chaos::TcpRelay& relay, const PeerDelay& delay_ms) {
  allow_many_sockets();
  const std::vector<std::string>& codes = network.codes();
  for (std::size_t from = 0; from < codes.size(); ++from) {
    std::map<std::string, std::string> peers;
    for (std::size_t to = 0; to < codes.size(); ++to) {
      const auto delay = to == from ? std::nullopt : delay_ms(from, to);
      if (!delay) continue;
      peers[codes[to]] = relayed_address(relay, from, to, network.peer_address(codes[to]));
      relay.set(from, to, {.delay_ms = *delay});
    }
    network.set_peers(codes[from], peers);
  }
}

}  // namespace kimberlite::bench
