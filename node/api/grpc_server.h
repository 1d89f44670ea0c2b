// The gRPC side: submit, read, list, watch, prove, status, health and reflection. Health follows /readyz; only the
// service kimberlite.v1.Node serves as long as it answers. Owns its threads.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <string>

#include "node/api/server_certificate.h"
#include "node/runtime/daemon/node.h"
#include "proto/base/error.h"

namespace kimberlite::api {

/// Most memory that gRPC takes for all connections and calls. Above it, new connections are refused.
inline constexpr std::size_t kGrpcBytesMax = 256 * 1024 * 1024;
/// A connection that has not finished its handshake by then is closed.
inline constexpr int kGrpcHandshakeTimeoutMs = 10'000;
/// A connection without a call for this long is closed. Clients connect again by themselves.
inline constexpr int kGrpcIdleTimeoutMs = 300'000;
/// After kGrpcPingEveryMs of silence the node pings a connection. A client that takes nothing for kGrpcPongWithinMs is
/// cut off, also in the middle of an answer.
inline constexpr int kGrpcPingEveryMs = 60'000;
inline constexpr int kGrpcPongWithinMs = 20'000;
/// Clients may ping this often.
inline constexpr int kGrpcPingedEveryMs = 60'000;
/// Most calls of one connection at once. Further ones wait at the client.
inline constexpr int kGrpcCallsEachMax = 1'024;
/// A submission waits at most this long for finality, whatever the client's deadline.
inline constexpr std::int64_t kSubmitWaitMaxMs = 60'000;
/// The answer "pending" leaves this long before the client's deadline, so that it still arrives.
inline constexpr std::int64_t kSubmitMarginMs = 100;

/// Sends the gRPC library's own messages to the node's log. By default gRPC writes them to standard error, which can
/// block.
void redirect_grpc_log();

class GrpcServer {
 public:
  /// Binds `listen` (host:port) and serves `node`, which outlives the server, under TLS if there are files.
  /// BAD_CONFIGURATION if it cannot be bound.
  static Result<std::unique_ptr<GrpcServer>> start(const std::string& listen, runtime::Node& node,
                                                   const CertificateFiles& files = {});
  /// Health turns NOT_SERVING, then running calls end, then the threads. Call node.drain() before.
  virtual ~GrpcServer() = default;
  [[nodiscard]] virtual int port() const = 0;
};

}  // namespace kimberlite::api
