// A low-level test peer that uses OpenSSL on a plain socket, so that the test controls every byte. Calls block until
// begin_flood(). Reads and handshakes time out, so that a test fails instead of hanging. It uses little CPU, so as not
// to slow down a node on the same machine.
#pragma once

#include <openssl/ssl.h>

#include <chrono>
#include <cstdint>
#include <functional>
#include <optional>
#include <stop_token>
#include <string>
#include <string_view>

#include "node/net/frame.h"
#include "proto/crypto/ed25519.h"

namespace kimberlite::net {

/// Returns `payload` with its length prefix.
std::string framed(std::string_view payload);

class RawPeer {
 public:
  /// Callback for each frame received from the node.
  using FrameHandler = std::function<void(const std::string& payload)>;

  /// Connects to `port` on 127.0.0.1 from the loopback address `source`. A non-zero `receive_buffer` sets the kernel's
  /// receive buffer size in bytes. Throws std::system_error on failure.
  explicit RawPeer(std::uint16_t port, int receive_buffer = 0, const char* source = "127.0.0.1",
                   std::chrono::seconds timeout = std::chrono::seconds(30));
  RawPeer(const RawPeer&) = delete;
  RawPeer& operator=(const RawPeer&) = delete;
  ~RawPeer();

  /// Performs the TLS handshake like a regular node with this key, after `alter` has modified the context. Returns
  /// false on failure.
  bool handshake(const SecretKey& key, const std::function<void(SSL_CTX*)>& alter = {});
  /// Performs the TLS handshake with an existing context.
  bool handshake(SSL_CTX* context);
  /// Sends a Hello for this network and reads the node's Hello. Returns false if none arrives.
  bool exchange_hellos(const Digest& chain_id);

  /// Writes raw bytes to the socket, bypassing TLS. Throws std::system_error unless all are written.
  void write_plain(std::string_view bytes);
  /// Writes bytes through TLS. Returns false if the connection is closed.
  bool write(std::string_view bytes);
  /// Writes one frame through TLS.
  bool write_frame(std::string_view payload);
  /// Reads the next frame. Returns nullopt if the connection ended.
  std::optional<std::string> read_frame();
  /// Discards incoming data until the other side closes the connection. Returns false on timeout.
  bool wait_closed();
  /// Returns whether the other side has closed the connection, without blocking or consuming data.
  [[nodiscard]] bool is_closed() const;

  /// Makes the socket non-blocking. Incoming data is read only if `reads` is set.
  void begin_flood(bool reads);
  /// Writes all of `bytes`, reading in the meantime. Returns false if the connection ended or a stop was requested.
  bool flood(std::string_view bytes, const std::stop_token& stop, const FrameHandler& on_frame);
  /// Waits up to `time` for incoming data and reads it. Returns false if the connection ended.
  bool listen(std::chrono::milliseconds time, const FrameHandler& on_frame);

  /// Makes the kernel drop all incoming packets without responding, as on a broken link. First waits until all sent
  /// data is acknowledged, because the kernel would otherwise keep retransmitting it.
  void start_dropping_packets();
  void stop_dropping_packets();
  /// Returns the connection's local port.
  [[nodiscard]] std::uint16_t local_port() const;
  /// Returns whether any data, at the TCP or TLS layer, arrives within `wait_ms`.
  bool anything_arrives(int wait_ms);

 private:
  bool read(char* bytes, std::size_t size);
  bool read_all(const FrameHandler& on_frame);

  int socket_{-1};
  SSL* session_{};
  bool reads_{};
  FrameDecoder decoder_{kFrameBytesMax};
};

}  // namespace kimberlite::net
