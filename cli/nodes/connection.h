// A gRPC connection to one node, and what the node has recently said on it. The clients of one command share it,
// because on a distant link a new connection and a status cost more than the request itself. Thread-safe.
#pragma once

#include <chrono>
#include <cstdint>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <string>

#include "cli/home/home.h"
#include "kimberlite/v1/service.pb.h"
#include "proto/base/error.h"

namespace grpc {
class Channel;
}

namespace kimberlite::cli {

/// Returns how long the status of a ready node replaces a new one, if requesting it took `duration`. It is longer on a
/// distant link, which would otherwise spend most of its time on statuses.
std::chrono::steady_clock::duration ready_status_lifetime(std::chrono::steady_clock::duration duration);

class NodeConnection {
 public:
  using Clock = std::chrono::steady_clock;

  /// While an object of this class exists, to() shares connections. Other code gets a new connection each time, so it
  /// never sees what a node said earlier.
  class Sharing {
   public:
    Sharing();
    ~Sharing();
    Sharing(const Sharing&) = delete;
    Sharing& operator=(const Sharing&) = delete;
  };

  /// What an access token must say about the node.
  struct Identity {
    std::string participant;        ///< empty if the node reports none
    std::int64_t clock_ahead_ms{};  ///< how far the node's clock is ahead of this machine's
  };

  /// Connects on first use.
  explicit NodeConnection(const NodeAddress& address);
  /// Returns the shared connection, unless its last call failed or it has long been idle. Otherwise returns a new one.
  static std::shared_ptr<NodeConnection> to(const NodeAddress& address);

  [[nodiscard]] const std::shared_ptr<grpc::Channel>& channel() const { return channel_; }

  /// Records the end of a call. `error` is null if it succeeded.
  void note_outcome(const Error* error);
  /// Records a status that has just arrived, for a request that was sent at `requested`.
  void note_status(const v1::GetStatusResponse& status, Clock::time_point requested);
  /// Returns nullopt until a status has arrived.
  [[nodiscard]] std::optional<Identity> identity() const;
  /// Returns the last status, if the node was ready, ready_status_lifetime() has not passed and no call has failed.
  [[nodiscard]] std::optional<v1::GetStatusResponse> recent_status() const;

  /// Keeps the response for a record for a few seconds. `reader` signed the request's access token, and may be null.
  void keep_record(const std::shared_ptr<const AccessKey>& reader, const std::string& key,
                   Result<v1::GetStateResponse> response);
  [[nodiscard]] std::optional<Result<v1::GetStateResponse>> kept_record(const std::shared_ptr<const AccessKey>& reader,
                                                                        const std::string& key) const;
  /// Drops the kept records of this connection and of all shared ones, because an event may change them.
  void forget_all_records();

 private:
  struct KeptRecord {
    std::shared_ptr<const AccessKey> reader;
    Result<v1::GetStateResponse> response;
    Clock::time_point expires;
  };

  [[nodiscard]] bool is_reusable() const;
  void forget_records();

  const std::shared_ptr<grpc::Channel> channel_;
  mutable std::mutex mutex_;
  Clock::time_point reusable_until_;
  std::optional<Identity> identity_;
  v1::GetStatusResponse status_;
  Clock::time_point status_expires_;
  std::map<std::string, KeptRecord> records_;
};

}  // namespace kimberlite::cli
