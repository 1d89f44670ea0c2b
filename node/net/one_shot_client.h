// A short-lived client connection that accepts any node key from the server. A node uses it when its own log is too old
// to contain the current keys of its peers. The server is not authenticated, so the caller must verify every response.
// It can also find out which node is at an address.
#pragma once

#include <atomic>
#include <boost/asio/io_context.hpp>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <utility>

#include "proto/base/error.h"
#include "proto/crypto/digest.h"
#include "proto/crypto/ed25519.h"

namespace kimberlite::net {

/// Time limit for a whole exchange, from connecting to the last response.
inline constexpr std::int64_t kOneShotTimeoutMs = 10'000;
/// Time limit for key_at(), which needs only a handshake.
inline constexpr std::int64_t kKeyAtTimeoutMs = 3'000;

class RequestSession;

class OneShotClient {
 public:
  /// Handles a received frame. Returns the next serialised PeerMessage to send, an empty string to send nothing, or
  /// nullopt to end the exchange successfully.
  using FrameHandler = std::function<std::optional<std::string>(const std::string& frame)>;

  /// `software` is the program name and version to send in our Hello message, such as "kimberlited 0.2.0".
  OneShotClient(const Digest& chain_id, std::string software) : chain_id_(chain_id), software_(std::move(software)) {}

  /// Connects to `address` (host:port), sends `request`, and passes each received frame to `on_frame`. Blocks until the
  /// exchange ends. Only one call may run at a time.
  /// Errors: UNAVAILABLE and connection errors (WRONG_NETWORK; UNKNOWN_KEY if the other side refuses our key).
  Result<void> send_request(const std::string& address, const SecretKey& node_key, std::string request,
                            FrameHandler on_frame);
  /// Returns the key that the node at `address` presents. It proves nothing, and that node counts a refused connection.
  /// Blocks and fails like send_request().
  Result<PublicKey> key_at(const std::string& address);
  /// Aborts the running send_request() and makes all later calls fail. May be called from any thread.
  void cancel() {
    cancelled_ = true;
    context_.stop();
  }

 private:
  Result<void> run(const std::string& address, const SecretKey& node_key, RequestSession& session,
                   std::int64_t timeout_ms);

  Digest chain_id_;
  std::string software_;
  std::atomic<bool> cancelled_{};
  boost::asio::io_context context_{1};
};

}  // namespace kimberlite::net
