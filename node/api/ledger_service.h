// Implements the gRPC service kimberlite.v1.Ledger. Thread-safe. Its methods run on gRPC's threads and block only for
// short reads of the store.
#pragma once

#include <boost/asio/thread_pool.hpp>

#include "kimberlite/v1/service.grpc.pb.h"
#include "node/api/counted_response.h"
#include "node/api/slot_pool.h"
#include "node/api/submission.h"
#include "node/api/watch_reactor.h"
#include "node/runtime/daemon/node.h"

namespace kimberlite::api {

/// gRPC base classes. The two submit calls receive raw bytes (see submission.h); the other calls receive parsed
/// messages.
template <typename Base>
using SubmissionCalls = v1::Ledger::WithRawCallbackMethod_Submit<v1::Ledger::WithRawCallbackMethod_SubmitMany<Base>>;
using LedgerCalls = SubmissionCalls<v1::Ledger::WithCallbackMethod_GetEnvelope<
    v1::Ledger::WithCallbackMethod_GetState<v1::Ledger::WithCallbackMethod_ListState<
        v1::Ledger::WithCallbackMethod_Watch<v1::Ledger::WithCallbackMethod_Prove<v1::Ledger::Service>>>>>>;

class LedgerService final : public LedgerCalls {
 public:
  /// `node` and `response_slots` must outlive the service.
  LedgerService(runtime::Node& node, SlotPool& response_slots);

  grpc::ServerUnaryReactor* Submit(grpc::CallbackServerContext* context, const grpc::ByteBuffer* request,
                                   grpc::ByteBuffer* response) override;
  grpc::ServerBidiReactor<grpc::ByteBuffer, grpc::ByteBuffer>* SubmitMany(
      grpc::CallbackServerContext* context) override;
  grpc::ServerUnaryReactor* GetEnvelope(grpc::CallbackServerContext* context, const v1::GetEnvelopeRequest* request,
                                        v1::GetEnvelopeResponse* response) override;
  grpc::ServerUnaryReactor* GetState(grpc::CallbackServerContext* context, const v1::GetStateRequest* request,
                                     v1::GetStateResponse* response) override;
  grpc::ServerUnaryReactor* ListState(grpc::CallbackServerContext* context, const v1::ListStateRequest* request,
                                      v1::ListStateResponse* response) override;
  grpc::ServerWriteReactor<v1::WatchResponse>* Watch(grpc::CallbackServerContext* context,
                                                     const v1::WatchRequest* request) override;
  grpc::ServerUnaryReactor* Prove(grpc::CallbackServerContext* context, const v1::ProveRequest* request,
                                  v1::ProveResponse* response) override;

 private:
  runtime::Node& node_;
  SlotPool& response_slots_;
  boost::asio::thread_pool store_thread_{1};  ///< runs the long store reads of Watch and Prove
  SlotPool streams_{kStreamsMax};             ///< open Watch and SubmitMany streams
};

}  // namespace kimberlite::api
