// A reactor for unary gRPC calls that counts the response's bytes against a limit until gRPC has released them. A
// client that never reads its responses makes the node keep them in memory, and gRPC's own quota does not count that
// memory. Thread-safe.
#pragma once

#include <grpcpp/support/server_callback.h>

#include <algorithm>
#include <cstddef>
#include <optional>
#include <string>

#include "node/api/grpc_status.h"
#include "node/api/slot_pool.h"

namespace kimberlite::api {

/// Maximum total size of the responses in flight. Beyond it, either another call is cancelled or the new call fails
/// with OVERLOADED (see slot_pool.h).
inline constexpr std::size_t kGrpcResponseBytesMax = 64 * 1024 * 1024;
/// Every response counts as at least this many bytes against kGrpcResponseBytesMax, which also bounds the number of
/// responses in flight.
inline constexpr std::size_t kGrpcResponseBytesMin = 64 * 1024;

/// The reactor of one unary call. It deletes itself when gRPC is done with the call. `response_slots` is the shared
/// pool of kGrpcResponseBytesMax bytes. That pool and `context` must outlive the reactor.
class CountedResponse final : public grpc::ServerUnaryReactor {
 public:
  CountedResponse(grpc::CallbackServerContext& context, SlotPool& response_slots)
      : context_(context), response_slots_(response_slots) {}

  /// Finishes the call with `response`. Fails the call with OVERLOADED if the pool has no capacity left, or with
  /// BAD_REQUEST if the response is larger than the whole pool. Call once, instead of Finish().
  template <typename Response>
  void respond(Response& response) {
    constexpr std::size_t kCopies = 2;  // the message, and its serialised bytes
    const std::size_t bytes = response.ByteSizeLong();
    if (reserve(std::max(kGrpcResponseBytesMin, kCopies * bytes))) return Finish(grpc::Status::OK);
    Response empty;
    response.Swap(&empty);
    if (kCopies * bytes > kGrpcResponseBytesMax) {
      return refuse({Reason::BAD_REQUEST, "answer",
                     "the response would be " + std::to_string(bytes) + " bytes long, but the limit is " +
                         std::to_string(kGrpcResponseBytesMax / kCopies) + " bytes",
                     "Request less data at a time."});
    }
    refuse({Reason::OVERLOADED, "answer", "the node has reached its memory limit for unsent responses"});
  }
  void refuse(const Error& error) { Finish(to_status(error, context_)); }
  void OnDone() override;

 private:
  bool reserve(std::size_t bytes);

  grpc::CallbackServerContext& context_;
  SlotPool& response_slots_;
  std::optional<SlotPool::Id> slot_;
};

}  // namespace kimberlite::api
