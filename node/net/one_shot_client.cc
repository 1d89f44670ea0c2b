#include "node/net/one_shot_client.h"

#include <chrono>
#include <utility>

#include "node/net/frame.h"
#include "node/net/hello.h"
#include "node/net/internal/connection.h"
#include "node/net/tls_identity.h"
#include "proto/base/host_port.h"
#include "proto/base/wall_clock.h"

namespace kimberlite::net {

/// Drives the connection of one request and records its result.
class RequestSession final : public ConnectionOwner {
 public:
  RequestSession(std::string hello, std::string request, OneShotClient::FrameHandler on_frame)
      : hello_(std::move(hello)), request_(std::move(request)), on_frame_(std::move(on_frame)) {}

  Result<std::string> secured(Connection& /*connection*/) override { return hello_; }
  void established(const std::shared_ptr<Connection>& /*connection*/, const PeerHello& /*hello*/) override {}
  void received(Connection& connection, std::string payload) override {
    auto next = on_frame_(payload);
    if (!next) {
      done_ = true;
      return connection.close(Error{}, Fault::kTransport);
    }
    request_ = *std::move(next);
    connection.write_more();
  }
  bool may_read(Connection& /*connection*/) override { return true; }
  void fill(Connection& /*connection*/, std::string& out) override {
    if (request_.empty()) return;
    const auto header = frame_header(request_.size());
    out.append(header.data(), header.size()).append(std::exchange(request_, {}));
  }
  void closed(const std::shared_ptr<Connection>& connection, const Error& why, Fault /*fault*/) override {
    server_key_ = connection->peer_key();
    why_ = why;
  }

  [[nodiscard]] const std::optional<PublicKey>& server_key() const { return server_key_; }
  [[nodiscard]] Result<void> result() const {
    if (done_) return {};
    return std::unexpected(why_);
  }

 private:
  std::string hello_;
  std::string request_;
  OneShotClient::FrameHandler on_frame_;
  std::optional<PublicKey> server_key_;
  bool done_{};
  Error why_{Reason::UNAVAILABLE, "", "the request to the peer timed out"};
};

Result<void> OneShotClient::send_request(const std::string& address, const SecretKey& node_key, std::string request,
                                         FrameHandler on_frame) {
  RequestSession session(encode_hello(chain_id_, software_, wall_clock_now(), 0), std::move(request),
                         std::move(on_frame));
  return run(address, node_key, session, kOneShotTimeoutMs);
}

Result<PublicKey> OneShotClient::key_at(const std::string& address) {
  RequestSession session(encode_hello(chain_id_, software_, wall_clock_now(), 0), "",
                         [](const std::string&) { return std::nullopt; });
  // A server presents its key before it refuses ours.
  const auto exchanged = run(address, SecretKey::generate(), session, kKeyAtTimeoutMs);
  if (session.server_key()) return *session.server_key();
  return std::unexpected(exchanged.error());
}

Result<void> OneShotClient::run(const std::string& address, const SecretKey& node_key, RequestSession& session,
                                std::int64_t timeout_ms) {
  using Tcp = boost::asio::ip::tcp;
  TRY_ASSIGN(const auto parsed, parse_host_port(address, "address"));
  TRY_ASSIGN(auto tls, make_tls_context(node_key));
  boost::system::error_code unresolved;
  const auto endpoints = Tcp::resolver(context_).resolve(parsed.host, std::to_string(parsed.port), unresolved);
  if (unresolved) return fail(Reason::UNAVAILABLE, "", "cannot resolve " + parsed.host + ": " + unresolved.message());
  context_.restart();
  if (cancelled_) return session.result();
  const auto connection =
      std::make_shared<Connection>(Tcp::socket(context_), tls, session, PinnedKeys{.any = true}, chain_id_);
  connection->connect(endpoints);
  context_.run_for(std::chrono::milliseconds(timeout_ms));
  connection->close(Error{Reason::UNAVAILABLE, "", "the request to the peer timed out"}, Fault::kTransport);
  // Let the pending operations finish with errors, because they refer to `session` until then.
  context_.restart();
  if (!cancelled_) context_.run();
  return session.result();
}

}  // namespace kimberlite::net
