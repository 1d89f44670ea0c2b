#include "tests/simulation/whole_node/connections.h"

#include <algorithm>
#include <utility>

#include "node/ledger/rules_version/rules_version.h"
#include "proto/base/assert.h"

namespace kimberlite::whole_node {
namespace {

// The minimum and maximum delay before connecting, as in node/net.
constexpr std::int64_t kConnectMsMin = 50;
constexpr std::int64_t kConnectMsMax = 1'000;
constexpr std::int64_t kResetMsMax = 20;
// The probability that peers notice a process's end late, as when its machine dies.
constexpr std::uint64_t kSilentEndPerMille = 300;

const Error kClosed{Reason::UNAVAILABLE, "connection", "closed"};

}  // namespace

void Connections::add(Endpoint& endpoint) {
  if (endpoints_.empty()) {
    world_.on_deliver([this](NodeId to, NodeId from, const FramePtr& frame) {
      Endpoint& receiver = *endpoints_[to];
      if (!receiver.up() || receiver.key() != frame->to || !receiver.has_peer(frame->from) || !connection(from, to).up)
        return;
      // TLS binds a connection to both keys, so a frame of the sender's previous key cannot arrive on a newer one.
      if (endpoints_[from]->key() != frame->from) return;
      receiver.received(frame->from, frame->bytes);
    });
    world_.on_lost([this](NodeId from, NodeId to) { lost(from, to); });
  }
  endpoints_.push_back(&endpoint);
  connections_.resize(endpoints_.size() * (endpoints_.size() - 1) / 2);
}

void Connections::limit_links(LimitedLinks::Options options) {
  links_.emplace(world_, std::move(options), [this](NodeId from, NodeId to, std::shared_ptr<const std::string> bytes) {
    if (connection(from, to).up) send_packet(from, to, std::move(bytes));
  });
}

const Connections::Connection& Connections::connection(NodeId a, NodeId b) const {
  KIMBERLITE_ASSERT(a != b, "a node never connects to itself");
  if (a > b) std::swap(a, b);
  return connections_[static_cast<std::size_t>(b) * (b - 1) / 2 + a];
}

Connections::Connection& Connections::connection(NodeId a, NodeId b) {
  return const_cast<Connection&>(std::as_const(*this).connection(a, b));
}

bool Connections::can_connect(NodeId a, NodeId b) const {
  const Endpoint& first = *endpoints_[a];
  const Endpoint& second = *endpoints_[b];
  if (!first.up() || !second.up() || world_.is_cut(a, b) || world_.is_cut(b, a)) return false;
  return first.has_peer(second.key()) && second.has_peer(first.key());
}

void Connections::refresh() {
  for (NodeId b = 0; b < endpoints_.size(); ++b)
    for (NodeId a = 0; a < b; ++a) refresh(a, b);
}

void Connections::refresh(NodeId id) {
  for (NodeId peer = 0; peer < endpoints_.size(); ++peer)
    if (peer != id) refresh(id, peer);
}

void Connections::refresh(NodeId a, NodeId b) {
  const Connection& between = connection(a, b);
  if (!between.up) {
    if (!between.connecting && can_connect(a, b)) begin_connect(a, b);
    return;
  }
  const bool named = endpoints_[a]->has_peer(endpoints_[b]->key()) && endpoints_[b]->has_peer(endpoints_[a]->key());
  if (!named) disconnect(a, b);
}

void Connections::begin_connect(NodeId a, NodeId b) {
  connection(a, b).connecting = true;
  world_.after(world_.random().between(kConnectMsMin, kConnectMsMax), [this, a, b] {
    connection(a, b).connecting = false;
    if (can_connect(a, b)) establish(a, b);
  });
}

void Connections::establish(NodeId a, NodeId b) {
  Connection& between = connection(a, b);
  between.up = true;
  ++between.generation;
  if (links_) links_->reset(a, b);
  notify_connected(a, b);
  notify_connected(b, a);
}

// Notifies a node of a new connection. If it still considers an older one open, it gets that disconnect first.
void Connections::notify_connected(NodeId id, NodeId peer) {
  Connection& between = connection(id, peer);
  const std::size_t side = id < peer ? 0 : 1;
  notify_disconnected(id, peer, between.known_generation[side]);
  const Endpoint& other = *endpoints_[peer];
  between.known_generation[side] = between.generation;
  between.known_peer_keys[side] = other.key();
  endpoints_[id]->connected(other.key(), {"simulation", other.wall_offset_ms() - endpoints_[id]->wall_offset_ms(),
                                          other.final_height(), ledger::newest_supported_rules_version()});
}

void Connections::notify_disconnected(NodeId id, NodeId peer, std::uint64_t generation) {
  Connection& between = connection(id, peer);
  const std::size_t side = id < peer ? 0 : 1;
  if (generation == 0 || between.known_generation[side] != generation) return;
  between.known_generation[side] = 0;
  if (endpoints_[id]->up()) endpoints_[id]->disconnected(between.known_peer_keys[side], kClosed);
}

void Connections::disconnect(NodeId a, NodeId b) {
  Connection& between = connection(a, b);
  if (!between.up) return;
  between.up = false;
  for (const auto& [id, peer] : {std::pair{a, b}, std::pair{b, a}}) {
    world_.after(world_.random().between(0, kResetMsMax),
                 [this, id, peer, generation = between.generation] { notify_disconnected(id, peer, generation); });
  }
  world_.after(kResetMsMax + 1, [this, a, b] { refresh(a, b); });
}

void Connections::stopped(NodeId id) {
  for (NodeId peer = 0; peer < endpoints_.size(); ++peer) {
    if (peer == id) continue;
    Connection& between = connection(id, peer);
    between.known_generation[id < peer ? 0 : 1] = 0;
    if (!between.up) continue;
    between.up = false;
    const std::int64_t unnoticed_ms_max = world_.random().chance(kSilentEndPerMille) ? unnoticed_ms_max_ : kResetMsMax;
    world_.after(world_.random().between(0, unnoticed_ms_max),
                 [this, id, peer, generation = between.generation] { notify_disconnected(peer, id, generation); });
  }
}

// A lost frame breaks the connection after at most `unnoticed_ms_max_`.
void Connections::lost(NodeId from, NodeId to) {
  Connection& between = connection(from, to);
  if (!between.up || between.breaking == between.generation) return;
  between.breaking = between.generation;
  world_.after(world_.random().between(kConnectMsMin, unnoticed_ms_max_),
               [this, from, to, generation = between.generation] {
                 if (connection(from, to).generation == generation) disconnect(from, to);
               });
}

std::optional<NodeId> Connections::find(const PublicKey& key) const {
  const auto runs = [this, &key](NodeId id) { return endpoints_[id]->up() && endpoints_[id]->key() == key; };
  const auto known = found_.find(key);
  if (known != found_.end() && runs(known->second)) return known->second;
  for (NodeId id = 0; id < endpoints_.size(); ++id) {
    if (!runs(id)) continue;
    found_.insert_or_assign(key, id);
    return id;
  }
  return std::nullopt;
}

std::vector<PublicKey> Connections::peers_of(NodeId id) const {
  std::vector<PublicKey> keys;
  for (NodeId peer = 0; peer < endpoints_.size(); ++peer)
    if (peer != id && endpoints_[peer]->up() && connection(id, peer).up) keys.push_back(endpoints_[peer]->key());
  return keys;
}

void Connections::send(NodeId from, const PublicKey& to, std::shared_ptr<const std::string> bytes,
                       net::Priority priority) {
  const auto peer = find(to);
  if (!peer || *peer == from || !connection(from, *peer).up) return;  // Byzantine nodes may also address themselves.
  if (links_)
    links_->send(from, *peer, priority, std::move(bytes));
  else
    send_packet(from, *peer, std::move(bytes));
}

void Connections::send_packet(NodeId from, NodeId to, std::shared_ptr<const std::string> bytes) {
  world_.send(from, to,
              std::make_shared<const Frame>(Frame{endpoints_[from]->key(), endpoints_[to]->key(), std::move(bytes)}));
}

std::size_t Connections::backlog(NodeId from, const PublicKey& to, net::Priority priority) const {
  const auto peer = links_ ? find(to) : std::nullopt;
  return peer ? links_->backlog(from, *peer, priority) : 0;
}

}  // namespace kimberlite::whole_node
