#include "node/api/submission.h"

#include <algorithm>
#include <chrono>
#include <utility>

#include "kimberlite/v1/service.grpc.pb.h"
#include "node/api/grpc_server.h"
#include "node/api/ledger_messages.h"
#include "node/runtime/platform/thread_priority.h"
#include "proto/base/assert.h"

namespace kimberlite::api {

Submission open_submission(const grpc::ByteBuffer& request, const Digest& chain_id) {
  v1::SubmitRequest parsed;
  grpc::ByteBuffer bytes(request);
  if (!grpc::SerializationTraits<v1::SubmitRequest>::Deserialize(&bytes, &parsed).ok())
    return {{},
            fail(Reason::MALFORMED, "request", "the request cannot be parsed as a SubmitRequest message",
                 "Check how your client encodes the gRPC request.")};
  // Re-serialising is safe: a valid SignedEnvelope has a single canonical encoding, so this yields the bytes that the
  // client sent.
  const std::string signed_bytes = parsed.envelope().SerializeAsString();
  auto envelope = open_envelope(signed_bytes, chain_id);
  const Digest id = envelope ? (*envelope)->id() : envelope_id(signed_bytes);
  return {id, std::move(envelope)};
}

runtime::SteadyTime response_deadline(const grpc::CallbackServerContext& context) {
  const auto now = std::chrono::steady_clock::now();
  const auto left = context.deadline() - std::chrono::system_clock::now();
  const auto wait = std::min<std::chrono::nanoseconds>(left - std::chrono::milliseconds(kSubmitMarginMs),
                                                       std::chrono::milliseconds(kSubmitWaitMaxMs));
  return now + std::chrono::duration_cast<std::chrono::steady_clock::duration>(wait);
}

SubmissionStream::SubmissionStream(grpc::CallbackServerContext& context, runtime::Node& node, SlotPool& streams,
                                   SlotPool::Id slot)
    : context_(context), node_(node), streams_(streams), slot_(slot), self_(this) {
  const std::lock_guard lock(mutex_);
  read_next();
}

void SubmissionStream::OnReadDone(bool ok) {
  runtime::lower_thread_priority();
  if (ok) submit();
  const std::lock_guard lock(mutex_);
  reading_ = false;
  all_read_ = !ok;
  if (all_read_ && waiting_ == 0) return finish(grpc::Status::OK);
  read_next();
}

void SubmissionStream::submit() {
  streams_.record_progress(slot_);
  Submission submission = open_submission(request_, node_.genesis().chain_id);
  {
    const std::lock_guard lock(mutex_);
    ++waiting_;
  }
  if (!submission.envelope) return respond(service_error_response(submission.id, submission.envelope.error()));
  node_.submit(*std::move(submission.envelope), response_deadline(context_),
               [self = self_, id = submission.id](const runtime::SubmitResult& result) {
                 const auto error = service_error(result);
                 self->respond(error ? service_error_response(id, *error) : submit_response(id, result));
               });
}

void SubmissionStream::respond(v1::SubmitResponse response) {
  const std::lock_guard lock(mutex_);
  responses_.push_back(std::move(response));
  if (responses_.size() == 1) write_next();
}

void SubmissionStream::OnWriteDone(bool ok) {
  const std::lock_guard lock(mutex_);
  if (!ok) return finish(grpc::Status::CANCELLED);
  responses_.pop_front();
  --waiting_;
  if (all_read_ && waiting_ == 0) return finish(grpc::Status::OK);
  if (!responses_.empty()) write_next();
  read_next();
}

// Writes the first queued response. If more are queued, lets gRPC buffer the write and send them together.
void SubmissionStream::write_next() {
  if (finished_) return;
  write_buffer_.Clear();
  bool owned = false;
  const grpc::Status written =
      grpc::SerializationTraits<v1::SubmitResponse>::Serialize(responses_.front(), &write_buffer_, &owned);
  KIMBERLITE_ASSERT(written.ok(), "a response can be serialized");
  grpc::WriteOptions options;
  if (responses_.size() > 1) options.set_buffer_hint();
  StartWrite(&write_buffer_, options);
}

void SubmissionStream::read_next() {
  if (finished_ || reading_ || all_read_ || waiting_ >= kStreamSubmissionsMax) return;
  reading_ = true;
  StartRead(&request_);
}

void SubmissionStream::finish(const grpc::Status& status) {
  if (!std::exchange(finished_, true)) Finish(status);
}

void SubmissionStream::OnCancel() {
  const std::lock_guard lock(mutex_);
  finish(grpc::Status::CANCELLED);
}

void SubmissionStream::OnDone() {
  streams_.release(slot_);
  self_.reset();
}

}  // namespace kimberlite::api
