#include "node/net/internal/network.h"

#include <pthread.h>

#include <algorithm>
#include <boost/asio/ip/address.hpp>
#include <boost/asio/post.hpp>
#include <cstdlib>
#include <utility>

#include "node/net/backoff.h"
#include "node/net/hello.h"
#include "node/net/source.h"
#include "proto/base/assert.h"
#include "proto/base/wall_clock.h"

namespace kimberlite::net {
namespace {

namespace asio = boost::asio;
using boost::system::error_code;

/// Maximum size of one TLS write, which may hold many votes or part of a long frame.
constexpr std::size_t kWriteBytesMax = 16 * 1024;
/// Delay before accepting again after accept() failed, for example for lack of file descriptors.
constexpr std::chrono::milliseconds kAcceptRetry{100};
/// Number of DNS lookup threads. A lookup blocks its thread while the name server does not respond, and a participant
/// can publish such a host name on purpose. With fewer such names than threads, other peers are not delayed.
constexpr std::size_t kLookupsAtOnce = 16;
constexpr std::chrono::seconds kClockWatchInterval{1};

std::int64_t clock_base_ms() {
  const auto steady = std::chrono::steady_clock::now().time_since_epoch();
  return wall_clock_now().value - std::chrono::duration_cast<std::chrono::milliseconds>(steady).count();
}

Error transport_error(const std::string& message) {
  return Error{Reason::UNAVAILABLE, "", message};
}

Error duplicate_error() {
  return transport_error("a connection to this peer already exists");
}

}  // namespace

Network::Network(NetworkOptions options, const PublicKey& self, NetworkHandlers handlers, asio::ssl::context tls)
    : options_(std::move(options)),
      self_(self),
      handlers_(std::move(handlers)),
      work_(asio::make_work_guard(context_)),
      tls_(std::move(tls)),
      acceptor_(context_),
      lookups_(kLookupsAtOnce),
      accept_retry_(context_),
      clock_watch_(context_),
      clock_base_ms_(clock_base_ms()) {}

Network::~Network() {
  if (thread_.joinable()) {
    asio::post(context_, [this] { shut_down(); });
    thread_.join();
  }
  for (std::size_t i = 0; i < count(); ++i) peers_[i]->inbound->detach();
}

Result<void> Network::listen() {
  TRY_ASSIGN(const auto address, parse_host_port(options_.listen, "listen"));
  const auto refuse = [&](const error_code& error) {
    return fail(Reason::BAD_CONFIGURATION, "listen", "cannot listen on " + options_.listen + ": " + error.message(),
                "Check the setting listen.peer, and that no other process uses the port.");
  };
  error_code error;
  const auto found =
      Tcp::resolver(context_).resolve(address.host, std::to_string(address.port), Tcp::resolver::passive, error);
  if (error) return refuse(error);
  const Tcp::endpoint endpoint = found.begin()->endpoint();
  acceptor_.open(endpoint.protocol(), error);
  if (!error) acceptor_.set_option(Tcp::acceptor::reuse_address(true), error);
  if (!error) acceptor_.bind(endpoint, error);
  if (!error) acceptor_.listen(asio::socket_base::max_listen_connections, error);
  if (error) return refuse(error);
  port_ = acceptor_.local_endpoint(error).port();
  if (error) return refuse(error);
  return {};
}

void Network::run() {
  set_peers(options_.peers);
  thread_ = std::thread([this] {
    pthread_setname_np(pthread_self(), "kimberlite-net");
    accept();
    watch_clock();
    context_.run();
  });
}

void Network::watch_clock() {
  if (const std::int64_t base_ms = clock_base_ms(); std::abs(base_ms - clock_base_ms_) > kClockStepMaxMs) {
    clock_base_ms_ = base_ms;
    for (std::size_t i = 0; i < count(); ++i)
      if (const auto connection = peers_[i]->connection)
        connection->close(transport_error("this node's clock was set, so it connects again"), Fault::kTransport);
  }
  clock_watch_.expires_after(kClockWatchInterval);
  clock_watch_.async_wait([this](const error_code& cancelled) {
    if (!cancelled) watch_clock();
  });
}

void Network::shut_down() {
  context_.stop();  // discards queued work, so no more handlers are called
  error_code ignored;
  acceptor_.close(ignored);
  handshaking_.clear();
  for (std::size_t i = 0; i < count(); ++i) {
    peers_[i]->connection.reset();
    peers_[i]->outgoing.reset();
  }
}

// The peer list.

std::optional<std::size_t> Network::index_for(const PublicKey& key) {
  const auto known = known_keys_.find(key);
  if (known != known_keys_.end()) return known->second;
  const std::size_t index = count();
  KIMBERLITE_ASSERT(key != self_, "a node is not its own peer");
  if (index == kPeersMax) return std::nullopt;
  peers_[index] = std::make_unique<Peer>(context_, key, self_ < key);
  peers_[index]->inbound = std::make_shared<InboundBudget>([this, index] {
    asio::post(context_, [this, index] {
      if (const auto connection = peers_[index]->connection) connection->read_more();
    });
  });
  known_keys_.emplace(key, index);
  count_.store(index + 1, std::memory_order_release);
  return index;
}

std::vector<std::optional<std::size_t>> Network::set_peers(const std::vector<PeerAddress>& peers) {
  std::vector<std::optional<std::size_t>> indices;
  for (const PeerAddress& peer : peers) {
    indices.push_back(index_for(peer.key));
    if (indices.back()) peers_[*indices.back()]->link.configure(peer);
  }
  asio::post(context_, [this, indices, peers] { apply_peer_list(indices, peers); });
  return indices;
}

void Network::apply_peer_list(const std::vector<std::optional<std::size_t>>& indices,
                              const std::vector<PeerAddress>& peers) {
  accepted_keys_.clear();
  std::vector<bool> kept(count());
  for (std::size_t i = 0; i < indices.size(); ++i) {
    if (!indices[i]) continue;
    const std::size_t index = *indices[i];
    Peer& peer = *peers_[index];
    kept[index] = true;
    const auto address = parse_host_port(peers[i].address, "address");
    const bool address_is_new = (address && !peer.address) || peer.initiator != peers[i].initiator;
    peer.initiator = peers[i].initiator;
    peer.address = address ? std::optional(*address) : std::nullopt;
    accepted_keys_.push_back(peer.key);
    index_by_key_.emplace(peer.key, index);
    const bool is_new = !std::exchange(peer.configured, true);
    if (!is_new && !address_is_new) continue;
    if (connects_first(peer))
      connect_to(index);
    else
      connect_after(index, std::chrono::milliseconds(kGreaterKeyWaitMs));
  }
  for (std::size_t i = 0; i < kept.size(); ++i)
    if (!kept[i] && peers_[i]->configured) remove_peer(*peers_[i]);
}

void Network::remove_peer(Peer& peer) {
  peer.configured = false;
  peer.link.unconfigure();
  index_by_key_.erase(peer.key);
  peer.retry.cancel();
  const Error why = transport_error("the peer is no longer a validator");
  if (const auto connection = peer.connection) connection->close(why, Fault::kTransport);
  if (const auto outgoing = peer.outgoing) outgoing->close(why, Fault::kTransport);
}

// Functions called from other threads.

void Network::send(std::size_t peer, Priority priority, std::shared_ptr<const std::string> message) {
  KIMBERLITE_ASSERT(peer < count(), "the peer index is in range");
  if (!peers_[peer]->link.push(priority, std::move(message))) return;
  asio::post(context_, [this, peer] {
    if (const auto connection = peers_[peer]->connection) connection->write_more();
  });
}

void Network::punish(std::size_t peer, const Error& why) {
  KIMBERLITE_ASSERT(peer < count(), "the peer index is in range");
  asio::post(context_, [this, peer, why] {
    if (const auto connection = peers_[peer]->connection) connection->close(why, Fault::kPeer);
  });
}

std::size_t Network::backlog(std::size_t peer, Priority priority) const {
  KIMBERLITE_ASSERT(peer < count(), "the peer index is in range");
  return peers_[peer]->link.backlog(priority);
}

std::vector<PeerState> Network::states() const {
  std::vector<PeerState> states;
  states.reserve(count());
  for (std::size_t i = 0; i < count(); ++i) states.push_back(peers_[i]->link.state());
  return states;
}

ListenerState Network::listener() const {
  const std::lock_guard lock(listener_mutex_);
  return listener_;
}

std::shared_ptr<Connection> Network::new_connection(Tcp::socket socket, std::vector<PublicKey> allowed) {
  ConnectionOwner& owner = *this;
  return std::make_shared<Connection>(std::move(socket), tls_, owner, PinnedKeys{.allowed = std::move(allowed)},
                                      options_.chain_id);
}

// Accepting.

void Network::accept() {
  acceptor_.async_accept([this](const error_code& error, Tcp::socket socket) {
    if (error == asio::error::operation_aborted) return;
    if (error) {
      refuse("cannot accept a connection: " + error.message());
      accept_retry_.expires_after(kAcceptRetry);
      accept_retry_.async_wait([this](const error_code& cancelled) {
        if (!cancelled) accept();
      });
      return;
    }
    admit(std::move(socket));
    accept();
  });
}

void Network::admit(Tcp::socket socket) {
  error_code gone;
  const auto source = source_of(socket.remote_endpoint(gone).address());
  const auto connection = new_connection(std::move(socket), accepted_keys_);
  handshaking_.push_back({connection, source});
  connection->accept();
  if (handshaking_.size() <= kHandshakesMax) return;
  // Close the oldest handshake of the address that has the most. If the newest were closed instead, an attacker could
  // lock validators out by filling all slots with idle connections.
  oldest_of_most_crowded_source()->close(
      transport_error("more than " + std::to_string(kHandshakesMax) + " handshakes are in progress"),
      Fault::kTransport);
}

std::shared_ptr<Connection> Network::oldest_of_most_crowded_source() const {
  std::map<asio::ip::address, std::size_t> held;
  for (const auto& handshake : handshaking_) ++held[handshake.source];
  const auto by_count = [](const auto& a, const auto& b) { return a.second < b.second; };
  const auto most = std::max_element(held.begin(), held.end(), by_count)->first;
  const auto of_most = [&](const Handshake& handshake) { return handshake.source == most; };
  return std::find_if(handshaking_.begin(), handshaking_.end(), of_most)->connection;
}

bool Network::forget_handshake(const std::shared_ptr<Connection>& connection) {
  return std::erase_if(handshaking_, [&](const Handshake& handshake) { return handshake.connection == connection; }) >
         0;
}

void Network::refuse(const std::string& why) {
  const std::lock_guard lock(listener_mutex_);
  ++listener_.refused;
  listener_.last_refusal = why;
}

std::optional<Error> Network::refusal_of(const Connection& connection) const {
  const auto known = index_by_key_.find(*connection.peer_key());
  if (known == index_by_key_.end()) return transport_error("the peer is no longer a validator");
  const Peer& peer = *peers_[known->second];
  // The limit on reconnections applies to the peer's attempts. Ours may have started at the same time as its last one.
  const SteadyTime until = &connection == peer.outgoing.get() ? peer.punished_until : peer.refused_until;
  if (std::chrono::steady_clock::now() < until)
    return transport_error("the peer reconnected too soon after its previous connection or a protocol violation");
  return std::nullopt;
}

/// Returns the reconnection delay after `peer.failures` failures. Both sides of a connection compute the same value, so
/// the accepting side never refuses a peer that backs off correctly.
std::chrono::milliseconds Network::back_off(const Peer& peer) const {
  const PublicKey& client = peer.our_key_is_smaller ? self_ : peer.key;
  const PublicKey& server = peer.our_key_is_smaller ? peer.key : self_;
  return std::chrono::milliseconds(backoff_ms(peer.failures, client, server));
}

// Outgoing connections.

bool Network::connects_first(const Peer& peer) {
  return peer.initiator == Initiator::kSelf || (peer.initiator == Initiator::kSmallerKey && peer.our_key_is_smaller);
}

bool Network::may_connect(const Peer& peer) {
  return peer.configured && (connects_first(peer) || (peer.initiator == Initiator::kSmallerKey && peer.address));
}

void Network::connect_to(std::size_t index) {
  Peer& peer = *peers_[index];
  if (!may_connect(peer) || peer.connection || peer.outgoing) return;
  if (!peer.address)
    return attempt_failed(index, transport_error("the ledger has no valid address (host:port) for the peer"));
  const std::string host = peer.address->host;
  const std::string port = std::to_string(peer.address->port);
  error_code not_numeric;
  const auto address = asio::ip::make_address(host, not_numeric);
  if (!not_numeric) {
    const Tcp::endpoint endpoint(address, peer.address->port);
    return connect_to_endpoints(index, Tcp::resolver::results_type::create(endpoint, host, port));
  }
  asio::post(lookups_, [this, index, host, port] {
    error_code error;
    const auto endpoints = Tcp::resolver(context_).resolve(host, port, error);
    asio::post(context_, [this, index, host, error, endpoints] {
      if (error) return connect_failed(index, transport_error("cannot resolve " + host + ": " + error.message()));
      connect_to_endpoints(index, endpoints);
    });
  });
}

void Network::connect_to_endpoints(std::size_t index, const Tcp::resolver::results_type& endpoints) {
  Peer& peer = *peers_[index];
  if (!may_connect(peer) || peer.connection || peer.outgoing) return;
  peer.outgoing = new_connection(Tcp::socket(context_), {peer.key});
  peer.outgoing->connect(endpoints);
}

void Network::connect_failed(std::size_t index, const Error& why) {
  Peer& peer = *peers_[index];
  if (!may_connect(peer)) return;
  if (!connects_first(peer)) {
    // These attempts do not count as failures, which would make us refuse the peer for longer than it backs off.
    attempt_failed(index, why);
    return connect_after(index, std::chrono::milliseconds(kBackoffMaxMs));
  }
  // If our key is the greater one, we connect first only because we are new to the network. Do not report the first
  // failure in that case: a peer that already has our key may refuse the attempt and connect to us instead.
  if (peer.our_key_is_smaller || peer.failures > 0) attempt_failed(index, why);
  schedule_reconnect(index);
}

void Network::schedule_reconnect(std::size_t index) {
  connect_after(index, back_off(*peers_[index]));
  ++peers_[index]->failures;
}

void Network::connect_after(std::size_t index, std::chrono::milliseconds delay) {
  asio::steady_timer& retry = peers_[index]->retry;
  retry.expires_after(delay);
  retry.async_wait([this, index](const error_code& cancelled) {
    if (!cancelled) connect_to(index);
  });
}

// ConnectionOwner callbacks.

std::size_t Network::index_of(const Connection& connection) const {
  for (std::size_t i = 0; i < count(); ++i)
    if (peers_[i]->connection.get() == &connection) return i;
  KIMBERLITE_ASSERT(false, "every established connection belongs to a peer");
}

Result<std::string> Network::secured(Connection& connection) {
  if (const auto why = refusal_of(connection)) return std::unexpected(*why);
  return encode_hello(options_.chain_id, options_.software, wall_clock_now(), options_.final_height());
}

bool Network::was_too_old(const PublicKey& peer) const {
  return peers_[index_by_key_.at(peer)]->is_too_old;
}

void Network::established(const std::shared_ptr<Connection>& connection, const PeerHello& hello) {
  // Repeat the check from secured(). A peer could open many connections at once and delay their Hellos, and only the
  // first of them may succeed.
  if (const auto why = refusal_of(*connection)) return connection->close(*why, Fault::kTransport);
  const std::size_t index = index_by_key_.at(*connection->peer_key());
  Peer& peer = *peers_[index];
  const bool is_outgoing = connection == peer.outgoing;
  const bool opened_by_smaller_key = is_outgoing == peer.our_key_is_smaller;
  // If both sides connected at the same time, both keep the connection opened by the smaller key.
  if (peer.connection && peer.opened_by_smaller_key && !opened_by_smaller_key)
    return connection->close(duplicate_error(), Fault::kTransport);
  forget_handshake(connection);
  // Our own attempt continues only if it is going to replace this connection.
  if (is_outgoing || opened_by_smaller_key) {
    const auto attempt = std::exchange(peer.outgoing, nullptr);
    if (attempt && !is_outgoing) attempt->close(duplicate_error(), Fault::kTransport);
  }
  if (const auto old = peer.connection)
    old->close(transport_error("a newer connection to the peer replaced this one"), Fault::kTransport);
  peer.connection = connection;
  peer.opened_by_smaller_key = opened_by_smaller_key;
  peer.connected_at = std::chrono::steady_clock::now();
  // Make the peer wait before it connects again, even to replace this connection, because the runtime sends messages on
  // every new connection.
  if (!is_outgoing) peer.refused_until = peer.connected_at + back_off(peer);
  peer.reported.clear();
  peer.is_too_old = false;
  peer.link.open(hello.protocol);
  handlers_.connected(index, hello);
}

void Network::received(Connection& connection, std::string payload) {
  const std::size_t index = index_of(connection);
  Peer& peer = *peers_[index];
  peer.link.note_received(kFrameHeaderBytes + payload.size());
  handlers_.received(index, make_frame(std::move(payload), peer.inbound));
}

Result<void> Network::on_flow(Connection& connection, const FlowReport& report) {
  return peers_[index_of(connection)]->link.on_flow(report);
}

bool Network::may_read(Connection& connection) {
  return !peers_[index_of(connection)]->inbound->pause_if_full();
}

void Network::fill(Connection& connection, std::string& out) {
  peers_[index_of(connection)]->link.fill(out, kWriteBytesMax);
}

void Network::closed(const std::shared_ptr<Connection>& connection, const Error& why, Fault fault) {
  const bool accepted = forget_handshake(connection);
  if (accepted) refuse(why.without_remedy());
  for (std::size_t i = 0; i < count(); ++i) {
    Peer& peer = *peers_[i];
    if (why.reason == Reason::RELEASE_TOO_OLD && connection->peer_key() == peer.key) peer.is_too_old = true;
    if (peer.connection == connection) return connection_lost(i, why, fault);
    if (peer.outgoing == connection) {
      peer.outgoing.reset();
      if (!peer.connection) connect_failed(i, why);
      return;
    }
  }
  if (!accepted || !connection->peer_key()) return;
  const auto known = index_by_key_.find(*connection->peer_key());
  if (known != index_by_key_.end()) attempt_failed(known->second, why);
}

void Network::connection_lost(std::size_t index, const Error& why, Fault fault) {
  Peer& peer = *peers_[index];
  peer.connection.reset();
  peer.link.close(why.to_string());
  const SteadyTime now = std::chrono::steady_clock::now();
  const bool lasted = now - peer.connected_at >= std::chrono::milliseconds(kBackoffMaxMs);
  if (fault == Fault::kPeer) {
    peer.link.note_punishment();
    peer.refused_until = now + back_off(peer);
    peer.punished_until = peer.refused_until;
  } else if (lasted) {
    peer.failures = 0;
  }
  if (!peer.configured) {
    peer.failures = 0;
  } else if (connects_first(peer)) {
    schedule_reconnect(index);
  } else {
    if (!lasted || fault == Fault::kPeer) ++peer.failures;
    connect_after(index, std::chrono::milliseconds(kGreaterKeyWaitMs));
  }
  handlers_.disconnected(index, why);
}

void Network::attempt_failed(std::size_t index, const Error& why) {
  Peer& peer = *peers_[index];
  const SteadyTime now = std::chrono::steady_clock::now();
  if (now < peer.refused_until) return;  // keep the more useful error that ended the last connection
  const std::string message = why.to_string();
  peer.link.note_error(message);
  // A peer that connects to us can influence the error text. Rate-limit the reports, so that it cannot flood the log by
  // varying that text.
  if (peer.connection || message == peer.reported || now < peer.quiet_until) return;
  peer.reported = message;
  peer.quiet_until = now + std::chrono::milliseconds(kBackoffMaxMs);
  handlers_.disconnected(index, why);
}

}  // namespace kimberlite::net
