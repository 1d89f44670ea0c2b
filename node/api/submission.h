// Envelope submission over gRPC, as single calls or as a stream. Requests arrive as raw bytes, so that a parse error
// gets a reason code, which gRPC itself would not provide. Thread-safe; called on gRPC's threads.
#pragma once

#include <grpcpp/support/byte_buffer.h>
#include <grpcpp/support/server_callback.h>

#include <cstddef>
#include <deque>
#include <memory>
#include <mutex>

#include "kimberlite/v1/service.pb.h"
#include "node/api/slot_pool.h"
#include "node/runtime/daemon/node.h"
#include "proto/base/error.h"
#include "proto/crypto/digest.h"
#include "proto/messages/envelope.h"

namespace kimberlite::api {

/// Maximum number of envelopes awaiting a response on one stream. At the limit, the node stops reading the stream.
inline constexpr std::size_t kStreamSubmissionsMax = 1'024;

/// A parsed SubmitRequest.
struct Submission {
  Digest id;                     ///< the envelope id; zero if the bytes are not a SubmitRequest
  Result<EnvelopePtr> envelope;  ///< the result of `open_envelope`
};
Submission open_submission(const grpc::ByteBuffer& request, const Digest& chain_id);

/// Returns when the node should stop waiting for finality and respond "pending", so that the response arrives before
/// the call's deadline.
runtime::SteadyTime response_deadline(const grpc::CallbackServerContext& context);

/// One SubmitMany stream.
class SubmissionStream final : public grpc::ServerBidiReactor<grpc::ByteBuffer, grpc::ByteBuffer> {
 public:
  /// Starts reading envelopes. The stream deletes itself once gRPC is done with it and the node has reported the
  /// outcome of all its envelopes. It releases `slot` as soon as gRPC is done with it, and `context` must stay valid
  /// until that point.
  SubmissionStream(grpc::CallbackServerContext& context, runtime::Node& node, SlotPool& streams, SlotPool::Id slot);

  void OnReadDone(bool ok) override;
  void OnWriteDone(bool ok) override;
  void OnCancel() override;
  void OnDone() override;

 private:
  void submit();
  void respond(v1::SubmitResponse response);
  /// The next three functions require `mutex_` to be held.
  void write_next();
  void read_next();
  void finish(const grpc::Status& status);

  grpc::CallbackServerContext& context_;
  runtime::Node& node_;
  SlotPool& streams_;
  const SlotPool::Id slot_;
  std::shared_ptr<SubmissionStream> self_;  ///< keeps the stream alive until OnDone(); accessed only in gRPC reactions
  grpc::ByteBuffer request_;
  std::mutex mutex_;
  std::deque<v1::SubmitResponse> responses_;  ///< the first response is being written from `write_buffer_`
  grpc::ByteBuffer write_buffer_;
  std::size_t waiting_{};  ///< number of envelopes that were read and whose response is not yet written
  bool reading_{};
  bool all_read_{};
  bool finished_{};
};

}  // namespace kimberlite::api
