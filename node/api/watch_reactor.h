// One Watch stream: sends the stored leaves from a given index, and then each new leaf as it becomes final. The client
// sets the pace, and the node buffers at most one page of leaves for it.
#pragma once

#include <boost/asio/thread_pool.hpp>
#include <deque>
#include <memory>
#include <mutex>
#include <string>

#include "kimberlite/v1/service.grpc.pb.h"
#include "node/api/slot_pool.h"
#include "node/api/stream_authorizer.h"
#include "node/runtime/daemon/node.h"

namespace kimberlite::api {

/// Limits on the leaves and bytes that a stream reads from the store at once.
inline constexpr std::size_t kWatchPageLeaves = 256;
inline constexpr std::size_t kWatchPageBytes = 256 * 1024;

class WatchReactor final : public grpc::ServerWriteReactor<v1::WatchResponse> {
 public:
  /// Starts streaming at the log index `from`. When gRPC is done with the reactor, it releases `slot` and deletes
  /// itself. `context` must outlive the reactor. REQUIRES: authorizer.may_read() has succeeded once.
  WatchReactor(grpc::CallbackServerContext& context, runtime::Node& node, boost::asio::thread_pool& thread,
               SlotPool& streams, SlotPool::Id slot, StreamAuthorizer authorizer, LogIndex from);

  void OnWriteDone(bool ok) override;
  void OnCancel() override;
  void OnDone() override;

 private:
  void wake(std::shared_ptr<WatchReactor> self);
  void advance();
  void end(const Error& why);

  grpc::CallbackServerContext& context_;
  runtime::Node& node_;
  boost::asio::thread_pool& thread_;
  SlotPool& streams_;
  const SlotPool::Id slot_;
  std::shared_ptr<WatchReactor> self_;  ///< keeps the reactor alive until OnDone(); accessed only in gRPC reactions
  std::uint64_t listener_{};
  std::mutex mutex_;
  std::uint64_t next_;
  StreamAuthorizer authorizer_;
  std::deque<std::string> page_;
  v1::WatchResponse current_;
  bool writing_{};
  bool finished_{};
};

}  // namespace kimberlite::api
