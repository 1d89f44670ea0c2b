// The implementation of PeerNetwork: listens, connects, and keeps at most one connection per peer.
//
// Invariants:
// - The node with the smaller key connects first, and the other one if that has not worked. The exception is a new node
//   that does not vote yet: it connects to all peers, and they do not connect to it (see Initiator).
// - Only configured peers are accepted.
// - A newer connection replaces the existing one after its Hello, unless it came too soon after the previous one. A
//   connection opened by the greater key never replaces one opened by the smaller key.
//
// Everything except the public functions and DNS lookups runs on the network thread.
#pragma once

#include <array>
#include <atomic>
#include <boost/asio/executor_work_guard.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/address.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/ssl/context.hpp>
#include <boost/asio/steady_timer.hpp>
#include <boost/asio/thread_pool.hpp>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <thread>
#include <vector>

#include "node/net/internal/connection.h"
#include "node/net/internal/inbound_budget.h"
#include "node/net/internal/peer_link.h"
#include "node/net/peer_network.h"
#include "proto/base/host_port.h"

namespace kimberlite::net {

class Network final : public PeerNetwork, private ConnectionOwner {
 public:
  /// REQUIRES: `options` has been validated.
  Network(NetworkOptions options, const PublicKey& self, NetworkHandlers handlers, boost::asio::ssl::context tls);
  ~Network() override;

  /// Binds the listening socket. Fails with BAD_CONFIGURATION.
  Result<void> listen();
  /// Starts the network thread, which begins to accept and open connections.
  void run();

  std::vector<std::optional<std::size_t>> set_peers(const std::vector<PeerAddress>& peers) override;
  void send(std::size_t peer, Priority priority, std::shared_ptr<const std::string> message) override;
  void punish(std::size_t peer, const Error& why) override;
  [[nodiscard]] std::size_t backlog(std::size_t peer, Priority priority) const override;
  [[nodiscard]] std::vector<PeerState> states() const override;
  [[nodiscard]] ListenerState listener() const override;
  [[nodiscard]] std::uint16_t port() const override { return port_; }

 private:
  using Tcp = boost::asio::ip::tcp;
  using SteadyTime = std::chrono::steady_clock::time_point;

  struct Peer {
    Peer(boost::asio::io_context& context, const PublicKey& peer_key, bool smaller_key_is_ours)
        : key(peer_key), our_key_is_smaller(smaller_key_is_ours), retry(context) {}

    const PublicKey key;
    const bool our_key_is_smaller;  ///< by default the side with the smaller key connects first
    Initiator initiator{};
    PeerLink link;      // thread-safe; all other members belong to the network thread
    bool configured{};  ///< listed in the latest set_peers() call
    std::optional<HostPort> address;
    std::shared_ptr<InboundBudget> inbound;
    std::shared_ptr<Connection> connection;  ///< the established connection, or null
    bool opened_by_smaller_key{};            ///< `connection` was opened by the side with the smaller key
    std::shared_ptr<Connection> outgoing;
    boost::asio::steady_timer retry;
    unsigned failures{};  ///< consecutive failures, for the back-off
    bool is_too_old{};    ///< its release was refused, and it has not connected since
    SteadyTime connected_at;
    SteadyTime refused_until;   ///< the peer may not reconnect before this time
    SteadyTime punished_until;  ///< after a protocol violation, our own attempts are refused before this time too
    std::string reported;       ///< the last connection error reported to the handler
    SteadyTime quiet_until;     ///< no further connection error is reported before this time
  };

  /// An accepted connection that has not finished its Hello, with its source address (for IPv6, the /64 network).
  struct Handshake {
    std::shared_ptr<Connection> connection;
    boost::asio::ip::address source;
  };

  // ConnectionOwner
  Result<std::string> secured(Connection& connection) override;
  [[nodiscard]] bool was_too_old(const PublicKey& peer) const override;
  void established(const std::shared_ptr<Connection>& connection, const PeerHello& hello) override;
  void received(Connection& connection, std::string payload) override;
  bool may_read(Connection& connection) override;
  Result<void> on_flow(Connection& connection, const FlowReport& report) override;
  void fill(Connection& connection, std::string& out) override;
  void closed(const std::shared_ptr<Connection>& connection, const Error& why, Fault fault) override;

  std::shared_ptr<Connection> new_connection(Tcp::socket socket, std::vector<PublicKey> allowed);
  void accept();
  void admit(Tcp::socket socket);
  [[nodiscard]] std::shared_ptr<Connection> oldest_of_most_crowded_source() const;
  bool forget_handshake(const std::shared_ptr<Connection>& connection);
  void refuse(const std::string& why);
  [[nodiscard]] std::optional<Error> refusal_of(const Connection& connection) const;
  [[nodiscard]] std::chrono::milliseconds back_off(const Peer& peer) const;
  std::optional<std::size_t> index_for(const PublicKey& key);
  void apply_peer_list(const std::vector<std::optional<std::size_t>>& indices, const std::vector<PeerAddress>& peers);
  void remove_peer(Peer& peer);
  [[nodiscard]] std::size_t count() const { return count_.load(std::memory_order_acquire); }
  [[nodiscard]] static bool may_connect(const Peer& peer);
  [[nodiscard]] static bool connects_first(const Peer& peer);
  void connect_after(std::size_t index, std::chrono::milliseconds delay);
  void connect_to(std::size_t index);
  void connect_to_endpoints(std::size_t index, const Tcp::resolver::results_type& endpoints);
  void schedule_reconnect(std::size_t index);
  void connect_failed(std::size_t index, const Error& why);
  void connection_lost(std::size_t index, const Error& why, Fault fault);
  void attempt_failed(std::size_t index, const Error& why);
  void watch_clock();
  void shut_down();
  [[nodiscard]] std::size_t index_of(const Connection& connection) const;

  const NetworkOptions options_;
  const PublicKey self_;
  const NetworkHandlers handlers_;
  boost::asio::io_context context_{1};
  boost::asio::executor_work_guard<boost::asio::io_context::executor_type> work_;
  boost::asio::ssl::context tls_;
  Tcp::acceptor acceptor_;
  boost::asio::thread_pool lookups_;
  boost::asio::steady_timer accept_retry_;
  boost::asio::steady_timer clock_watch_;
  std::int64_t clock_base_ms_;  ///< the wall clock minus the steady clock, as the peers know it
  // Append-only. Each entry is created before its index is published through `count_`.
  std::array<std::unique_ptr<Peer>, kPeersMax> peers_;
  std::atomic<std::size_t> count_{0};
  std::map<PublicKey, std::size_t> known_keys_;  ///< used only by the thread that calls set_peers()
  std::map<PublicKey, std::size_t> index_by_key_;
  std::vector<PublicKey> accepted_keys_;
  std::vector<Handshake> handshaking_;  ///< accepted, not yet established; oldest first; at most kHandshakesMax
  mutable std::mutex listener_mutex_;
  ListenerState listener_;
  std::uint16_t port_{};
  std::thread thread_;
};

}  // namespace kimberlite::net
