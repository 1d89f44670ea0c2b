// Network faults: partitions, delay, low bandwidth, packet loss and corruption.
#include <algorithm>

#include "tests/cluster/chaos/fault.h"

namespace kimberlite::chaos {
namespace {

/// Returns true for each direction to which a rule applies.
using LinkFilter = std::function<bool(std::size_t from, std::size_t to)>;

void set_links(Testbed& testbed, const LinkFilter& filter, const LinkRule& rule) {
  for (std::size_t from = 0; from < testbed.nodes(); ++from) {
    for (std::size_t to = 0; to < testbed.nodes(); ++to)
      if (from != to && filter(from, to)) testbed.links().set(from, to, rule);
  }
}

bool everywhere(std::size_t /*from*/, std::size_t /*to*/) {
  return true;
}

/// Applies `rule` to the directions that `filter` selects. Healing the fault resets all links.
ActiveFault on_links(Testbed& testbed, std::string what, std::set<std::size_t> affected, const LinkFilter& filter,
                     const LinkRule& rule) {
  set_links(testbed, filter, rule);
  return {.what = std::move(what), .affected = std::move(affected), .heal = [&testbed]() -> Result<void> {
            set_links(testbed, everywhere, {});
            return {};
          }};
}

struct Victims {
  std::vector<std::size_t> nodes;
  std::set<std::size_t> set;
};
Victims draw(Testbed& testbed, SeededRandom& random) {
  auto nodes = draw_victims(testbed, random);
  std::set<std::size_t> set(nodes.begin(), nodes.end());
  return {std::move(nodes), std::move(set)};
}

Result<ActiveFault> isolate(Testbed& testbed, SeededRandom& random) {
  const auto victims = draw(testbed, random);
  const auto& cut = victims.set;
  return on_links(testbed, describe("cut off:", testbed, victims.nodes), cut,
                  [&](auto from, auto to) { return cut.contains(from) || cut.contains(to); }, {.cut = true});
}

Result<ActiveFault> isolate_out(Testbed& testbed, SeededRandom& random) {
  const auto victims = draw(testbed, random);
  return on_links(testbed, describe("outgoing traffic blocked:", testbed, victims.nodes), victims.set,
                  [&](auto from, auto /*to*/) { return victims.set.contains(from); }, {.cut = true});
}

Result<ActiveFault> isolate_in(Testbed& testbed, SeededRandom& random) {
  const auto victims = draw(testbed, random);
  return on_links(testbed, describe("incoming traffic blocked:", testbed, victims.nodes), victims.set,
                  [&](auto /*from*/, auto to) { return victims.set.contains(to); }, {.cut = true});
}

Result<ActiveFault> split(Testbed& testbed, SeededRandom& random) {
  const auto side = random.pick_nodes(testbed.nodes() / 2, testbed.nodes());
  const std::set<std::size_t> one(side.begin(), side.end());
  auto fault = on_links(testbed, describe("partition without a quorum:", testbed, side), all_nodes(testbed),
                        [&](auto from, auto to) { return one.contains(from) != one.contains(to); }, {.cut = true});
  fault.quorum = false;
  return fault;
}

// Splits the network into two sides that are both connected only to one bridge node. The larger side and the bridge
// form a quorum.
Result<ActiveFault> bridge(Testbed& testbed, SeededRandom& random) {
  const std::size_t small = tolerated(testbed.nodes());
  const auto drawn = random.pick_nodes(small + 1, testbed.nodes());
  const std::size_t middle = drawn.back();
  const std::set<std::size_t> side(drawn.begin(), drawn.end() - 1);
  return on_links(
      testbed, describe("partitioned, with the last of these nodes as the only bridge:", testbed, drawn), side,
      [&](auto from, auto to) { return from != middle && to != middle && side.contains(from) != side.contains(to); },
      {.cut = true});
}

Result<ActiveFault> cut_pair(Testbed& testbed, SeededRandom& random) {
  const auto pair = random.pick_nodes(2, testbed.nodes());
  return on_links(testbed, describe("one link cut:", testbed, pair), {},
                  [&](auto from, auto to) { return std::minmax(from, to) == std::minmax(pair[0], pair[1]); },
                  {.cut = true});
}

Result<ActiveFault> flap(Testbed& testbed, SeededRandom& random) {
  const auto victims = draw(testbed, random);
  const auto touches = [cut = victims.set](auto from, auto to) { return cut.contains(from) || cut.contains(to); };
  auto fault =
      on_links(testbed, describe("links flapping:", testbed, victims.nodes), victims.set, touches, {.cut = true});
  fault.tick = [&testbed, &random, touches]() -> Result<void> {
    set_links(testbed, touches, {.cut = random.between(0, 1) == 1});
    return {};
  };
  return fault;
}

Result<ActiveFault> delay(Testbed& testbed, SeededRandom& random) {
  const LinkRule rule{.delay_ms = random.between(20, 100), .jitter_ms = random.between(0, 50)};
  return on_links(testbed, "every link delayed by " + std::to_string(rule.delay_ms) + " ms", {}, everywhere, rule);
}

// Delays the victims' links by more than a view timeout.
Result<ActiveFault> late(Testbed& testbed, SeededRandom& random) {
  const auto victims = draw(testbed, random);
  const LinkRule rule{.delay_ms = random.between(1'500, 3'000), .jitter_ms = 500};
  return on_links(
      testbed, describe("delayed by seconds:", testbed, victims.nodes), victims.set,
      [&](auto from, auto to) { return victims.set.contains(from) || victims.set.contains(to); }, rule);
}

Result<ActiveFault> thin(Testbed& testbed, SeededRandom& random) {
  const auto victims = draw(testbed, random);
  return on_links(testbed, describe("bandwidth limited:", testbed, victims.nodes), victims.set,
                  [&](auto from, auto to) { return victims.set.contains(from) || victims.set.contains(to); },
                  {.bytes_per_s = random.between(2'000, 20'000)});
}

Result<ActiveFault> reset(Testbed& testbed, SeededRandom& random) {
  const auto victims = draw(testbed, random);
  return ActiveFault{.what = describe("connections reset:", testbed, victims.nodes),
                     .affected = victims.set,
                     .tick = [&testbed, &random, nodes = victims.nodes]() -> Result<void> {
                       for (const auto node : nodes) {
                         const auto peer =
                             static_cast<std::size_t>(random.between(0, static_cast<int>(testbed.nodes()) - 1));
                         if (peer != node) testbed.links().reset(node, peer);
                       }
                       return {};
                     },
                     .heal = []() -> Result<void> { return {}; }};
}

Result<ActiveFault> garble(Testbed& testbed, SeededRandom& random) {
  const auto victims = draw(testbed, random);
  return on_links(testbed, describe("bits flipped in transit:", testbed, victims.nodes), victims.set,
                  [&](auto from, auto to) { return victims.set.contains(from) || victims.set.contains(to); },
                  {.garble_percent = static_cast<std::uint32_t>(random.between(5, 30))});
}

Result<ActiveFault> lose(Testbed& testbed, SeededRandom& random) {
  const auto percent = static_cast<std::uint32_t>(random.between(1, 10));
  return on_links(testbed, std::to_string(percent) + " % of all packets lost", {}, everywhere,
                  {.loss_percent = percent});
}

Result<ActiveFault> twice(Testbed& testbed, SeededRandom& random) {
  const auto percent = static_cast<std::uint32_t>(random.between(10, 50));
  return on_links(testbed, std::to_string(percent) + " % of all packets duplicated", {}, everywhere,
                  {.twice_percent = percent});
}

Result<ActiveFault> reorder(Testbed& testbed, SeededRandom& random) {
  const LinkRule rule{.delay_ms = 1, .jitter_ms = random.between(10, 60)};
  return on_links(testbed, "packets reordered by up to " + std::to_string(rule.jitter_ms) + " ms", {}, everywhere,
                  rule);
}

}  // namespace

std::vector<FaultKind> network_fault_kinds() {
  return {
      {"isolate", Need::kNothing, "traffic to and from the node is blocked", isolate},
      {"isolate-out", Need::kNothing, "the node's outgoing traffic is blocked", isolate_out},
      {"isolate-in", Need::kNothing, "the node's incoming traffic is blocked", isolate_in},
      {"split", Need::kNothing, "a partition into two halves, neither of which has a quorum", split},
      {"bridge", Need::kNothing, "a partition in which only one node reaches both sides", bridge},
      {"cut-pair", Need::kNothing, "the link between two nodes is cut", cut_pair},
      {"flap", Need::kNothing, "links are cut or restored at random every 100 ms", flap},
      {"delay", Need::kNothing, "every link is delayed by 20 to 150 ms", delay},
      {"late", Need::kNothing, "links are delayed by more than the view timeout", late},
      {"thin", Need::kNothing, "bandwidth is limited to between 2 and 20 kB/s", thin},
      {"garble", Need::kNothing, "bits flipped in transit", garble},
      {"reset", Need::kRelay, "connections are reset at random every 100 ms", reset},
      {"lose", Need::kPackets, "1 to 10 % of all packets lost", lose},
      {"twice", Need::kPackets, "10 to 50 % of all packets delivered twice", twice},
      {"reorder", Need::kPackets, "packets reordered by up to 60 ms", reorder},
  };
}

}  // namespace kimberlite::chaos
