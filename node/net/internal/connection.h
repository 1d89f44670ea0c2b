// One peer connection: TCP, TLS with pinned keys, the Hello exchange, and then frames in both directions. Queueing and
// policy belong to the ConnectionOwner. Used only on the network thread. Pending operations keep the object alive, and
// it makes no calls to its owner after closed().
#pragma once

#include <array>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/ssl/stream.hpp>
#include <boost/asio/steady_timer.hpp>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>

#include "node/net/frame.h"
#include "node/net/peer_network.h"
#include "node/net/tls_identity.h"
#include "proto/base/error.h"
#include "proto/crypto/digest.h"

namespace kimberlite::net {

class Connection;

/// Why a connection ended: a transport failure, or a protocol violation by the peer. After a violation, the peer may
/// not reconnect until a back-off delay has passed.
enum class Fault : std::uint8_t { kTransport, kPeer };

/// The callbacks through which a Connection reaches its owner. All run on the network thread.
class ConnectionOwner {
 public:
  virtual ~ConnectionOwner() = default;
  /// Called when the TLS handshake has finished with an accepted key. Returns our serialised Hello, or an error to
  /// close the connection without sending anything.
  virtual Result<std::string> secured(Connection& connection) = 0;
  /// Returns whether the peer's release was too old when it last sent a Hello. The connection then reads the peer's
  /// Hello first, so that it can answer with a refusal if the peer has not been upgraded.
  [[nodiscard]] virtual bool was_too_old(const PublicKey& /*peer*/) const { return false; }
  /// Called when the Hello exchange has finished.
  virtual void established(const std::shared_ptr<Connection>& connection, const PeerHello& hello) = 0;
  /// Called for each frame received after the Hello.
  virtual void received(Connection& connection, std::string payload) = 0;
  /// Called when pieces or receipts have arrived, which only Protocol::kPaced has. An error closes the connection.
  virtual Result<void> on_flow(Connection& /*connection*/, const FlowReport& /*report*/) { return {}; }
  /// Returns whether the connection may read more bytes. After returning false, the owner must call read_more() to
  /// resume.
  virtual bool may_read(Connection& connection) = 0;
  /// Appends the next bytes to send to `out`.
  virtual void fill(Connection& connection, std::string& out) = 0;
  /// Called exactly once, when the connection has ended.
  virtual void closed(const std::shared_ptr<Connection>& connection, const Error& why, Fault fault) = 0;
};

class Connection : public std::enable_shared_from_this<Connection> {
 public:
  using Tcp = boost::asio::ip::tcp;

  Connection(Tcp::socket socket, boost::asio::ssl::context& tls, ConnectionOwner& owner, PinnedKeys pinned,
             const Digest& chain_id);

  /// Connects to one of the endpoints and starts the TLS handshake as the client.
  void connect(const Tcp::resolver::results_type& endpoints);
  /// Starts the TLS handshake as the server on an accepted socket.
  void accept();
  /// Writes the owner's pending bytes. Does nothing while a write is in flight, because its completion continues
  /// writing.
  void write_more();
  /// Resumes reading, unless a read is in flight or the owner's may_read() returns false.
  void read_more();
  /// Closes the connection immediately.
  void close(const Error& why, Fault fault);

  /// The Ed25519 key that the other side presented, whether or not it was accepted.
  [[nodiscard]] const std::optional<PublicKey>& peer_key() const { return pinned_.seen; }

 private:
  using Role = boost::asio::ssl::stream_base::handshake_type;

  void start_timer();
  void handshake(Role role);
  void on_secured();
  void write_hello(const std::string& hello);
  void write(std::string bytes);
  void on_read(const boost::system::error_code& error, std::size_t bytes);
  Result<void> on_payload(std::string payload);
  void end_after_write(const Error& why);
  void close_on(const boost::system::error_code& error, const std::string& doing);
  Error handshake_error(const boost::system::error_code& error) const;

  PinnedKeys pinned_;
  boost::asio::ssl::stream<Tcp::socket> stream_;
  boost::asio::steady_timer timer_;
  ConnectionOwner& owner_;
  const Digest chain_id_;
  Protocol protocol_{};
  FrameDecoder decoder_;
  std::array<char, 16 * 1024> read_buffer_{};  // the maximum payload of a TLS record
  std::string write_buffer_;
  std::optional<std::string> withheld_hello_;  // our Hello, while it waits for the peer's
  std::optional<Error> end_after_write_;
  bool established_{};
  bool reading_{};
  bool writing_{};
  bool closed_{};
};

}  // namespace kimberlite::net
