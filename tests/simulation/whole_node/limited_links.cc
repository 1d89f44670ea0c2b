#include "tests/simulation/whole_node/limited_links.h"

#include <algorithm>
#include <string_view>

#include "tests/simulation/violation.h"

namespace kimberlite::whole_node {
namespace {

constexpr std::size_t kPacketBytesMax = 1'400;
// The headers of a TLS record, TCP and IP.
constexpr std::size_t kPacketOverheadBytes = 22 + 40;
// How much TCP keeps in transit on one connection if no router drops a packet.
constexpr std::size_t kTcpWindowBytes = 64 * 1024;

}  // namespace

LimitedLinks::LimitedLinks(simulation::World& world, Options options, Arrived arrived)
    : world_(world),
      options_(std::move(options)),
      arrived_(std::move(arrived)),
      machines_(options_.bytes_per_s.size()) {}

void LimitedLinks::reset(NodeId a, NodeId b) {
  for (const auto& ends : {std::pair(a, b), std::pair(b, a)}) {
    Stream& stream = streams_[ends];
    stream.queue.reset(options_.protocol);
    stream.decoder = net::FrameDecoder(net::kFrameBytesMax, options_.protocol);
    stream.bytes_in_transit = 0;
    ++stream.generation;
  }
}

void LimitedLinks::send(NodeId from, NodeId to, net::Priority priority, std::shared_ptr<const std::string> frame) {
  streams_.at({from, to}).queue.push(priority, std::move(frame));
  transmit(from, to);
}

std::size_t LimitedLinks::backlog(NodeId from, NodeId to, net::Priority priority) const {
  const auto stream = streams_.find({from, to});
  return stream == streams_.end() ? 0 : stream->second.queue.bytes(priority);
}

std::int64_t LimitedLinks::occupy(NodeId id, std::int64_t& free_at_us, std::size_t bytes) const {
  const std::int64_t duration_us =
      static_cast<std::int64_t>(bytes + kPacketOverheadBytes) * 1'000'000 / options_.bytes_per_s[id];
  free_at_us = std::max(free_at_us, world_.now_ms() * 1'000) + duration_us;
  return free_at_us / 1'000 - world_.now_ms();
}

void LimitedLinks::transmit(NodeId from, NodeId to) {
  Stream& stream = streams_.at({from, to});
  while (stream.bytes_in_transit < kTcpWindowBytes) {
    std::string packet;
    stream.queue.fill(packet, kPacketBytesMax, TimeMs{world_.now_ms()});
    if (packet.empty()) return;
    stream.bytes_in_transit += packet.size();
    const std::int64_t sent_ms = occupy(from, machines_[from].uplink_free_at_us, packet.size());
    world_.after(sent_ms + options_.distance_ms, [this, from, to, packet, generation = stream.generation] {
      world_.after(occupy(to, machines_[to].downlink_free_at_us, packet.size()), [this, from, to, packet, generation] {
        if (streams_.at({from, to}).generation == generation) receive(from, to, packet);
      });
    });
  }
}

void LimitedLinks::receive(NodeId from, NodeId to, const std::string& packet) {
  Stream& stream = streams_.at({from, to});
  stream.bytes_in_transit -= packet.size();
  for (std::string_view input = packet; !input.empty();) {
    auto frame = stream.decoder.next(input);
    if (!frame)
      throw simulation::Violation("L1", "a send queue wrote an invalid stream: " + frame.error().message.text());
    if (*frame) arrived_(from, to, std::make_shared<const std::string>(**std::move(frame)));
  }
  if (!streams_.at({to, from}).queue.on_flow(stream.decoder.take_flow(), TimeMs{world_.now_ms()}))
    throw simulation::Violation("L1", "a send queue wrote an invalid receipt");
  transmit(from, to);
  transmit(to, from);
}

}  // namespace kimberlite::whole_node
