// Implements the gRPC service kimberlite.v1.Node: status, genesis, epochs and evidence. Thread-safe.
#pragma once

#include "kimberlite/v1/service.grpc.pb.h"
#include "node/api/counted_response.h"
#include "node/runtime/daemon/node.h"

namespace kimberlite::api {

class NodeService final : public v1::Node::CallbackService {
 public:
  /// `node` and `response_slots` must outlive the service.
  NodeService(runtime::Node& node, SlotPool& response_slots) : node_(node), response_slots_(response_slots) {}

  grpc::ServerUnaryReactor* GetStatus(grpc::CallbackServerContext* context, const v1::GetStatusRequest* request,
                                      v1::GetStatusResponse* response) override;
  grpc::ServerUnaryReactor* GetGenesis(grpc::CallbackServerContext* context, const v1::GetGenesisRequest* request,
                                       v1::GetGenesisResponse* response) override;
  grpc::ServerUnaryReactor* GetEpochs(grpc::CallbackServerContext* context, const v1::GetEpochsRequest* request,
                                      v1::EpochChain* response) override;
  grpc::ServerUnaryReactor* GetEvidence(grpc::CallbackServerContext* context, const v1::GetEvidenceRequest* request,
                                        v1::GetEvidenceResponse* response) override;

 private:
  runtime::Node& node_;
  SlotPool& response_slots_;
};

}  // namespace kimberlite::api
