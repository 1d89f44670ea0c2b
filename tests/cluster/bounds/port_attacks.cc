// Attacks by anonymous clients on all three ports: connections that stall, and clients that never read.
#include <chrono>
#include <memory>
#include <system_error>
#include <thread>
#include <vector>

#include "node/net/tls_identity.h"
#include "tests/cluster/bounds/attack.h"
#include "tests/cluster/harness/raw_http2.h"

namespace kimberlite::bounds {
namespace {

constexpr std::size_t kPeerConnections = 300;  // Exceeds the node's limit on pending handshakes.
constexpr std::size_t kHttpConnections = 400;  // Exceeds the node's limit on HTTP connections.
constexpr std::size_t kGrpcConnections = 2'000;
constexpr std::size_t kWatchConnections = 300;
constexpr std::size_t kStreamsEach = 10;
constexpr int kSmallBufferBytes = 4 * 1024;
constexpr std::chrono::seconds kSocketTimeout{2};
constexpr std::chrono::milliseconds kBetweenRounds{100};
/// Maximum number of connections opened per round.
constexpr std::size_t kReplacedARound = 50;
/// The start of a TLS handshake record that announces 512 bytes, with only the first of them.
const std::string kHalfAHello("\x16\x03\x01\x02\x00\x01", 6);

/// Opens a connection, sends `payload` and then stays idle. Returns null if the connection fails.
std::unique_ptr<net::RawPeer> open_idle_connection(std::uint16_t port, const std::string& payload) {
  try {
    auto peer = std::make_unique<net::RawPeer>(port, kSmallBufferBytes, "127.0.0.1", kSocketTimeout);
    if (!payload.empty()) peer->write_plain(payload);
    return peer;
  } catch (const std::system_error&) {
    return nullptr;
  }
}

/// Keeps `count` idle connections open, replacing those that the node closes.
void hold_connections(std::uint16_t port, std::size_t count, const std::function<std::string(std::size_t)>& payload,
                      const std::stop_token& stop, AttackStats& stats) {
  std::vector<std::unique_ptr<net::RawPeer>> held;
  std::size_t made = 0;
  while (!stop.stop_requested()) {
    std::erase_if(held, [](const auto& peer) { return !peer || peer->is_closed(); });
    for (std::size_t i = 0; i < kReplacedARound && held.size() < count && !stop.stop_requested(); ++i) {
      const std::string bytes_to_send = payload(made++);
      held.push_back(open_idle_connection(port, bytes_to_send));
      stats.bytes += bytes_to_send.size();
      ++stats.connections;
    }
    std::this_thread::sleep_for(kBetweenRounds);
  }
}

/// Returns an attack that holds `count` idle connections, each of which sends `payload` once.
std::function<void(const AttackContext&, const std::stop_token&, AttackStats&)> idle_connection_attack(
    std::size_t count, std::function<std::uint16_t(const AttackContext&)> port, std::string payload) {
  return [count, port = std::move(port), words = std::move(payload)](const AttackContext& context,
                                                                     const std::stop_token& stop, AttackStats& stats) {
    hold_connections(port(context), count, [&words](std::size_t) { return words; }, stop, stats);
  };
}

std::uint16_t peer_port(const AttackContext& context) {
  return cluster::port_of(context.network.peer_address(context.target));
}
std::uint16_t http_port(const AttackContext& context) {
  return cluster::port_of(context.network.address(context.target).http);
}
std::uint16_t grpc_port(const AttackContext& context) {
  return cluster::port_of(context.network.address(context.target).grpc);
}

/// Repeats complete TLS handshakes with an unregistered key.
void anonymous_tls_handshakes(const AttackContext& context, const std::stop_token& stop, AttackStats& stats) {
  auto tls = net::make_tls_context(SecretKey::generate());
  while (tls && !stop.stop_requested()) {
    if (const auto peer = open_idle_connection(peer_port(context), {}); peer && peer->handshake(tls->native_handle()))
      peer->exchange_hellos(context.network.genesis().chain_id);
    ++stats.connections;
  }
}

std::string get(const std::string& path) {
  return "GET " + path + " HTTP/1.1\r\nHost: node\r\n\r\n";
}

/// Returns many pipelined requests for large responses: metrics and full entry tiles.
std::string http_requests() {
  std::string out;
  for (int i = 0; i < 50; ++i) out += get("/tile/entries/000.p/255") + get("/tile/entries/000") + get("/metrics");
  return out;
}

}  // namespace

std::vector<Attack> port_attacks() {
  return {
      {.name = "peer-half-open",
       .meaning = "300 connections to the peer port that send nothing",
       .reached = {Bound::kHandshakes},
       .anonymous_attack = idle_connection_attack(kPeerConnections, peer_port, {})},
      {.name = "peer-half-tls",
       .meaning = "300 connections to the peer port that stop within the TLS handshake",
       .reached = {Bound::kHandshakes},
       .anonymous_attack = idle_connection_attack(kPeerConnections, peer_port, kHalfAHello)},
      {.name = "peer-strangers",
       .meaning = "complete TLS handshakes with unknown keys, one after another",
       .reached = {Bound::kHandshakes},
       .anonymous_attack = anonymous_tls_handshakes},
      {.name = "http-half-open",
       .meaning = "400 connections with half a request",
       .reached = {Bound::kHttp},
       .anonymous_attack = idle_connection_attack(kHttpConnections, http_port, "GET /metr")},
      {.name = "http-slow-readers",
       .meaning = "400 connections that request tiles and metrics and do not read",
       .reached = {Bound::kHttp},
       .anonymous_attack = idle_connection_attack(kHttpConnections, http_port, http_requests()),
       .needs_big_block = true},
      {.name = "grpc-half-open",
       .meaning = "2,000 connections to the gRPC port that send nothing",
       .reached = {Bound::kGrpc},
       .anonymous_attack = idle_connection_attack(kGrpcConnections, grpc_port, {})},
      {.name = "grpc-slow-readers",
       .meaning = "300 connections with ten streams of the log each, not read",
       .reached = {Bound::kGrpc, Bound::kWatch},
       .anonymous_attack = idle_connection_attack(kWatchConnections, grpc_port,
                                                  cluster::http2_calls("/kimberlite.v1.Ledger/Watch", kStreamsEach)),
       .needs_big_block = true},
  };
}

}  // namespace kimberlite::bounds
