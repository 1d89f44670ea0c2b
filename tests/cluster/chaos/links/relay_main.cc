// fault-relay: the chaos tests' TCP relay as a standalone program, for injecting faults into your own network by hand.
// It listens on loopback, reads one command per line from standard input (`help` lists them), and exits at the end of
// input. Packet loss, duplication and reordering need namespaces; see `chaos --network`.
#include <cstdio>
#include <iostream>
#include <map>
#include <sstream>
#include <string>

#include "tests/cluster/chaos/links/tcp_relay.h"

namespace kimberlite::chaos {
namespace {

constexpr const char* kHelp =
    "listen A B HOST:PORT [PORT]  relay connections from node A to node B (any two numbers), and print the port\n"
    "cut A B                      block traffic from A to B; to block both directions, also run cut B A\n"
    "delay A B MS [JITTER_MS]     delay traffic from A to B\n"
    "slow A B BYTES_PER_S         limit the bandwidth from A to B\n"
    "garble A B PERCENT           flip a bit in this share of chunks, which makes TLS close the connection\n"
    "heal A B                     remove all faults from the link\n"
    "reset A B                    close every connection between A and B\n";

/// Executes one command. Returns an error message, or an empty string on success.
std::string execute_command(TcpRelay& relay, std::map<std::pair<std::size_t, std::size_t>, LinkRule>& rules,
                            const std::string& line) {
  std::istringstream words(line);
  std::string order;
  std::size_t from = 0;
  std::size_t to = 0;
  if (!(words >> order)) return {};
  if (order == "help") {
    std::fputs(kHelp, stdout);
    return {};
  }
  if (!(words >> from >> to) || from == to) return "expected a command and two different nodes; try help";
  auto& rule = rules[{from, to}];
  if (order == "listen") {
    std::string target;
    std::uint16_t port = 0;
    if (!(words >> target)) return "expected the target address as HOST:PORT";
    words >> port;
    const auto bound = relay.add(from, to, target, port);
    if (!bound) return bound.error().to_string();
    std::printf("listening on 127.0.0.1:%u\n", *bound);
    return {};
  }
  if (order == "reset") {
    relay.reset(from, to);
    return {};
  }
  if (order == "heal") {
    rule = {};
  } else if (order == "cut") {
    rule.cut = true;
  } else if (order == "delay" && words >> rule.delay_ms) {
    if (!(words >> rule.jitter_ms)) rule.jitter_ms = 0;
  } else if (!(order == "slow" && words >> rule.bytes_per_s) && !(order == "garble" && words >> rule.garble_percent)) {
    return "unknown command, or a number is missing; try help";
  }
  relay.set(from, to, rule);
  return {};
}

int run() {
  TcpRelay relay(1);
  std::map<std::pair<std::size_t, std::size_t>, LinkRule> rules;
  for (std::string line; std::getline(std::cin, line);) {
    const std::string wrong = execute_command(relay, rules, line);
    if (!wrong.empty()) std::printf("%s\n", wrong.c_str());
    std::fflush(stdout);
  }
  return 0;
}

}  // namespace
}  // namespace kimberlite::chaos

int main() {
  return kimberlite::chaos::run();
}
