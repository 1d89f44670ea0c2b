#include "node/api/node_service.h"

#include <limits>

#include "node/api/epoch_links.h"
#include "node/api/grpc_status.h"
#include "node/api/ledger_messages.h"
#include "proto/base/assert.h"

namespace kimberlite::api {
namespace {

// Maximum number of evidence pairs in one response.
constexpr int kEvidencePageMax = 500;

}  // namespace

grpc::ServerUnaryReactor* NodeService::GetStatus(grpc::CallbackServerContext* context, const v1::GetStatusRequest*,
                                                 v1::GetStatusResponse* response) {
  auto* reactor = context->DefaultReactor();
  node_.status([this, context, response, reactor](const Result<runtime::NodeStatus>& status) {
    if (!status) return reactor->Finish(to_status(status.error(), *context));
    *response = status_response(node_, *status);
    reactor->Finish(grpc::Status::OK);
  });
  return reactor;
}

grpc::ServerUnaryReactor* NodeService::GetGenesis(grpc::CallbackServerContext* context, const v1::GetGenesisRequest*,
                                                  v1::GetGenesisResponse* response) {
  response->set_document(node_.genesis().bytes);
  auto* reactor = new CountedResponse(*context, response_slots_);
  reactor->respond(*response);
  return reactor;
}

grpc::ServerUnaryReactor* NodeService::GetEpochs(grpc::CallbackServerContext* context, const v1::GetEpochsRequest*,
                                                 v1::EpochChain* response) {
  add_epoch_links(*node_.snapshot(), LogSize{std::numeric_limits<std::uint64_t>::max()}, *response->mutable_links());
  auto* reactor = new CountedResponse(*context, response_slots_);
  reactor->respond(*response);
  return reactor;
}

grpc::ServerUnaryReactor* NodeService::GetEvidence(grpc::CallbackServerContext* context,
                                                   const v1::GetEvidenceRequest* request,
                                                   v1::GetEvidenceResponse* response) {
  const auto pairs = node_.evidence();
  for (std::size_t at = request->page_token(); at < pairs.size(); ++at) {
    if (response->pairs_size() == kEvidencePageMax) {
      response->set_next_page_token(static_cast<std::uint32_t>(at));
      break;
    }
    const bool parsed = response->add_pairs()->ParseFromString(pairs[at]);
    KIMBERLITE_ASSERT(parsed, "stored evidence can be parsed");
  }
  if (request->page_token() == 0)
    for (const std::string& conflict : node_.recovery_conflicts())
      KIMBERLITE_ASSERT(response->add_recovery_conflicts()->ParseFromString(conflict),
                        "a stored recovery conflict can be parsed");
  auto* reactor = new CountedResponse(*context, response_slots_);
  reactor->respond(*response);
  return reactor;
}

}  // namespace kimberlite::api
