#include "cli/nodes/connection.h"

#include <grpcpp/grpcpp.h>

#include <algorithm>
#include <utility>

#include "cli/home/access_key.h"
#include "cli/http/web_proxy.h"
#include "cli/nodes/client.h"
#include "cli/nodes/failover.h"
#include "proto/crypto/tls_trust.h"

namespace kimberlite::cli {
namespace {

constexpr int kReconnectMinMs = 50;
constexpr int kReconnectMaxMs = 500;
/// Timeout of one connection attempt. Despite its name, GRPC_ARG_MIN_RECONNECT_BACKOFF_MS sets this value.
constexpr int kConnectTimeoutMs = 5'000;
/// Keepalive interval, which lets an idle stream detect a dead connection. Nodes treat more than one ping a minute as
/// abuse.
constexpr int kPingIntervalMs = 90'000;
constexpr int kPingTimeoutMs = 20'000;
/// A firewall may have dropped a connection that was idle for longer, as during a prompt.
constexpr std::chrono::seconds kIdleReuseMax{30};
constexpr std::chrono::seconds kReadyStatusLifetimeMin{1};
constexpr std::chrono::seconds kReadyStatusLifetimeMax{10};
/// Between those limits, statuses take at most one part in this many of a command's time.
constexpr int kStatusDurationsPerLifetime = 10;
constexpr std::chrono::seconds kKeptRecordLifetime{10};
/// The most records that a connection keeps. It drops all when it has that many.
constexpr std::size_t kKeptRecordsMax = 64;

/// Returns the channel credentials for a NodeAddress::tls value. If the CA file is unreadable, no server is trusted.
std::shared_ptr<grpc::ChannelCredentials> credentials_of(const std::string& tls) {
  if (tls.empty()) return grpc::InsecureChannelCredentials();
  const std::string trusted = tls_trust_of(tls).pem();
  return grpc::SslCredentials(
      {.pem_root_certs = trusted.empty() ? "none" : trusted, .pem_private_key = "", .pem_cert_chain = ""});
}

std::shared_ptr<grpc::Channel> connect(const NodeAddress& address) {
  grpc::ChannelArguments arguments;
  arguments.SetMaxReceiveMessageSize(kResponseBytesMax);
  arguments.SetInt(GRPC_ARG_INITIAL_RECONNECT_BACKOFF_MS, kReconnectMinMs);
  arguments.SetInt(GRPC_ARG_MIN_RECONNECT_BACKOFF_MS, kConnectTimeoutMs);
  arguments.SetInt(GRPC_ARG_MAX_RECONNECT_BACKOFF_MS, kReconnectMaxMs);
  const auto server = parse_http_authority(address.grpc);
  const auto proxy = server && !server->port.empty() ? proxy_for(*server) : std::nullopt;
  arguments.SetInt(GRPC_ARG_ENABLE_HTTP_PROXY, proxy ? 1 : 0);
  if (proxy) arguments.SetString(GRPC_ARG_HTTP_PROXY, "http://" + proxy->server.to_string());
  // gRPC cannot read a password that contains "@" from the proxy's URL.
  if (proxy && !proxy->authorization.empty())
    arguments.SetString("grpc.http_connect_headers", "Proxy-Authorization:" + proxy->authorization);
  arguments.SetInt(GRPC_ARG_KEEPALIVE_TIME_MS, kPingIntervalMs);
  arguments.SetInt(GRPC_ARG_KEEPALIVE_TIMEOUT_MS, kPingTimeoutMs);
  arguments.SetInt(GRPC_ARG_HTTP2_MAX_PINGS_WITHOUT_DATA, 0);  // 0 means unlimited.
  return grpc::CreateCustomChannel(address.grpc, credentials_of(address.tls), arguments);
}

struct SharedConnections {
  std::mutex mutex;
  bool is_enabled = false;
  /// By gRPC address and TLS setting, so at most one for each configured node.
  std::map<std::pair<std::string, std::string>, std::shared_ptr<NodeConnection>> by_address;
};

SharedConnections& shared_connections() {
  static SharedConnections shared;
  return shared;
}

void reset_shared_connections(bool is_enabled) {
  SharedConnections& shared = shared_connections();
  const std::lock_guard lock(shared.mutex);
  shared.is_enabled = is_enabled;
  shared.by_address.clear();
}

}  // namespace

std::chrono::steady_clock::duration ready_status_lifetime(std::chrono::steady_clock::duration duration) {
  return std::clamp<std::chrono::steady_clock::duration>(kStatusDurationsPerLifetime * duration,
                                                         kReadyStatusLifetimeMin, kReadyStatusLifetimeMax);
}

NodeConnection::Sharing::Sharing() {
  reset_shared_connections(true);
}

NodeConnection::Sharing::~Sharing() {
  reset_shared_connections(false);
}

NodeConnection::NodeConnection(const NodeAddress& address)
    : channel_(connect(address)), reusable_until_(Clock::now() + kIdleReuseMax) {}

std::shared_ptr<NodeConnection> NodeConnection::to(const NodeAddress& address) {
  if (address.is_grpc_assumed) failover_list().warn_of_assumed_node(address);
  SharedConnections& shared = shared_connections();
  const std::pair key(address.grpc, address.tls);
  std::unique_lock lock(shared.mutex);
  if (const auto known = shared.by_address.find(key); known != shared.by_address.end() && known->second->is_reusable())
    return known->second;
  lock.unlock();  // Choosing a web proxy can take seconds.
  auto connection = std::make_shared<NodeConnection>(address);
  lock.lock();
  if (shared.is_enabled) shared.by_address[key] = connection;
  return connection;
}

bool NodeConnection::is_reusable() const {
  const std::lock_guard lock(mutex_);
  return Clock::now() < reusable_until_;
}

void NodeConnection::note_outcome(const Error* error) {
  const std::lock_guard lock(mutex_);
  if (error == nullptr || error->reason != Reason::UNAVAILABLE) {
    reusable_until_ = Clock::now() + kIdleReuseMax;
    return;
  }
  reusable_until_ = status_expires_ = {};
  records_.clear();
}

void NodeConnection::note_status(const v1::GetStatusResponse& status, Clock::time_point requested) {
  const std::lock_guard lock(mutex_);
  const Clock::time_point now = Clock::now();
  identity_ = Identity{status.participant(),
                       status.clock() == v1::CLOCK_WALL ? node_clock_ahead_ms(TimeMs{status.ledger_time_ms()}) : 0};
  status_ = status;
  status_expires_ = status.progressing() ? now + ready_status_lifetime(now - requested) : Clock::time_point();
}

std::optional<NodeConnection::Identity> NodeConnection::identity() const {
  const std::lock_guard lock(mutex_);
  return identity_;
}

std::optional<v1::GetStatusResponse> NodeConnection::recent_status() const {
  const std::lock_guard lock(mutex_);
  return Clock::now() < status_expires_ ? std::optional(status_) : std::nullopt;
}

void NodeConnection::keep_record(const std::shared_ptr<const AccessKey>& reader, const std::string& key,
                                 Result<v1::GetStateResponse> response) {
  const std::lock_guard lock(mutex_);
  if (records_.size() >= kKeptRecordsMax) records_.clear();
  records_.insert_or_assign(key, KeptRecord{reader, std::move(response), Clock::now() + kKeptRecordLifetime});
}

std::optional<Result<v1::GetStateResponse>> NodeConnection::kept_record(const std::shared_ptr<const AccessKey>& reader,
                                                                        const std::string& key) const {
  const std::lock_guard lock(mutex_);
  const auto kept = records_.find(key);
  if (kept == records_.end() || kept->second.reader != reader || Clock::now() >= kept->second.expires)
    return std::nullopt;
  return kept->second.response;
}

void NodeConnection::forget_records() {
  const std::lock_guard lock(mutex_);
  records_.clear();
}

void NodeConnection::forget_all_records() {
  forget_records();
  SharedConnections& shared = shared_connections();
  const std::lock_guard lock(shared.mutex);
  for (const auto& [address, connection] : shared.by_address) connection->forget_records();
}

}  // namespace kimberlite::cli
