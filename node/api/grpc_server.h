// The gRPC server: the Ledger and Node services, health checks and reflection. The health status follows /readyz,
// except that kimberlite.v1.Node is always reported as serving. The server owns its threads.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <string>

#include "node/api/server_certificate.h"
#include "node/runtime/daemon/node.h"
#include "proto/base/error.h"

namespace kimberlite::api {

/// gRPC's memory quota for all connections and calls. Above it, new connections are refused.
inline constexpr std::size_t kGrpcBytesMax = 256 * 1024 * 1024;
/// A connection is closed if its handshake takes longer than this.
inline constexpr int kGrpcHandshakeTimeoutMs = 10'000;
/// A connection is closed after this long without a call. Clients reconnect automatically.
inline constexpr int kGrpcIdleTimeoutMs = 300'000;
/// The node pings a connection that has been idle for the keepalive interval. It closes a connection that accepts no
/// data for the keepalive timeout, even in the middle of a response.
inline constexpr int kGrpcKeepaliveIntervalMs = 60'000;
inline constexpr int kGrpcKeepaliveTimeoutMs = 20'000;
/// Shortest allowed interval between two pings from a client.
inline constexpr int kGrpcClientPingIntervalMinMs = 60'000;
/// Maximum number of concurrent calls on one connection. Further calls queue at the client.
inline constexpr int kGrpcCallsPerConnectionMax = 1'024;
/// A submission waits at most this long for finality, whatever the client's deadline.
inline constexpr std::int64_t kSubmitWaitMaxMs = 60'000;
/// If an envelope is not yet final, the node responds "pending" this long before the client's deadline, so that the
/// response arrives in time.
inline constexpr std::int64_t kSubmitMarginMs = 100;

/// Sends the gRPC library's own messages to the node's log. By default gRPC writes them to standard error, which can
/// block.
void redirect_grpc_log();

class GrpcServer {
 public:
  /// Starts a server for `node` on the address `listen` (host:port). The node must outlive the server. Uses TLS if
  /// `certificate` is not null. Fails with BAD_CONFIGURATION if the address cannot be bound.
  static Result<std::unique_ptr<GrpcServer>> start(const std::string& listen, runtime::Node& node,
                                                   std::shared_ptr<ServerCertificate> certificate);
  /// Sets the health status to NOT_SERVING, ends the running calls and joins the threads. Call node.drain() first.
  virtual ~GrpcServer() = default;
  [[nodiscard]] virtual int port() const = 0;
};

}  // namespace kimberlite::api
