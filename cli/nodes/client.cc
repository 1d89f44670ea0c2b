#include "cli/nodes/client.h"

#include <grpcpp/grpcpp.h>

#include <chrono>
#include <future>
#include <map>
#include <string>
#include <type_traits>
#include <utility>

#include "cli/home/access_key.h"
#include "cli/nodes/call_error.h"
#include "cli/nodes/connection.h"
#include "kimberlite/v1/service.grpc.pb.h"
#include "proto/base/encoding.h"
#include "proto/base/release.h"
#include "proto/genesis/genesis_copy.h"
#include "proto/messages/request_limit.h"

namespace kimberlite::cli {

namespace {

/// A response that has begun to arrive within the timeout may take this many timeouts in all. gRPC does not report the
/// progress of a message, and a large one takes long on a thin link.
constexpr std::int64_t kArrivalTimeoutsMax = 6;

Result<void> outcome_of(const grpc::Status& status, NodeConnection& connection, const NodeAddress& address) {
  Result<void> outcome;
  if (!status.ok()) outcome = std::unexpected(error_of_call(status, address.grpc, !address.tls.empty()));
  connection.note_outcome(outcome ? nullptr : &outcome.error());
  return outcome;
}

void set_deadline(grpc::ClientContext& context, std::int64_t timeout_ms) {
  context.set_deadline(std::chrono::system_clock::now() + std::chrono::milliseconds(timeout_ms));
}

/// Waits for the end of a call that was started on `queue`. Cancels the call if the response has not begun to arrive
/// after `timeout_ms`.
template <typename Response>
grpc::Status finish_call(grpc::ClientAsyncResponseReader<Response>& call, grpc::ClientContext& context,
                         grpc::CompletionQueue& queue, std::int64_t timeout_ms, Response& response) {
  void* tag = nullptr;
  bool is_ok = false;
  call.ReadInitialMetadata(&call);
  const auto deadline = std::chrono::system_clock::now() + std::chrono::milliseconds(timeout_ms);
  const bool is_silent = queue.AsyncNext(&tag, &is_ok, deadline) == grpc::CompletionQueue::TIMEOUT;
  if (is_silent) {
    context.TryCancel();
    queue.Next(&tag, &is_ok);
  }
  grpc::Status status;
  call.Finish(&response, &status, &call);
  queue.Next(&tag, &is_ok);
  queue.Shutdown();
  queue.Next(&tag, &is_ok);  // A queue must report its shutdown before it is destroyed.
  return is_silent && !status.ok() ? grpc::Status(grpc::StatusCode::DEADLINE_EXCEEDED, "") : status;
}

}  // namespace

struct NodeClient::Stubs {
  explicit Stubs(const NodeClient& client)
      : address(client.address_),
        timeout_ms(client.timeout_ms_),
        connection(NodeConnection::to(address)),
        ledger(v1::Ledger::NewStub(connection->channel())),
        node(v1::Node::NewStub(connection->channel())) {}

  const NodeAddress& address;
  std::int64_t timeout_ms;
  std::shared_ptr<NodeConnection> connection;
  std::unique_ptr<v1::Ledger::Stub> ledger;
  std::unique_ptr<v1::Node::Stub> node;

  Result<v1::GetStatusResponse> status() {
    const auto requested = NodeConnection::Clock::now();
    auto response = call<v1::GetStatusResponse>(*node, &v1::Node::Stub::AsyncGetStatus, v1::GetStatusRequest());
    if (response) connection->note_status(*response, requested);
    return response;
  }

  /// Attaches an access token to the call. Fails if the key cannot sign, or if the node does not say who it is.
  Result<void> attach_access_token(grpc::ClientContext& context) {
    if (!address.access_key) return {};
    if (!connection->identity()) TRY(status());
    const NodeConnection::Identity identity = connection->identity().value_or(NodeConnection::Identity());
    if (identity.participant.empty()) return {};
    TRY_ASSIGN(const auto authorization,
               address.access_key->authorization(identity.participant, identity.clock_ahead_ms));
    context.AddMetadata("authorization", authorization);
    return {};
  }

  /// Makes one synchronous call. `method` is a pointer to the stub's asynchronous member function.
  template <typename Response, typename Stub, typename Request, typename Method>
  Result<Response> call(Stub& stub, Method method, const Request& request) {
    if (const std::size_t bytes = request.ByteSizeLong(); bytes > kRequestBytesMax) {
      return fail(Reason::BAD_REQUEST, "request",
                  "the request has " + std::to_string(bytes) + " bytes, but a node accepts at most " +
                      std::to_string(kRequestBytesMax),
                  "Shorten the request.");
    }
    grpc::ClientContext context;
    if constexpr (std::is_same_v<Stub, v1::Ledger::Stub>) TRY(attach_access_token(context));
    set_deadline(context, timeout_ms * kArrivalTimeoutsMax);
    grpc::CompletionQueue queue;
    Response response;
    const auto started = (stub.*method)(&context, request, &queue);
    TRY(outcome_of(finish_call(*started, context, queue, timeout_ms, response), *connection, address));
    return response;
  }
};

namespace {

/// Starts an asynchronous call without an access token, by calling start(context, request, response, done).
template <typename Response, typename Request, typename Start>
void begin_call(const std::shared_ptr<grpc::Channel>& channel, Request request, std::int64_t timeout_ms,
                const NodeAddress& address, const Start& start, std::function<void(Result<Response>)> completion) {
  // gRPC shares one completion queue among all callback calls. It frees that queue when the last channel is destroyed,
  // even if its threads still use the queue. Avoid that race by leaking one channel per instantiation of this template.
  static const auto* const kPinnedChannel = new std::shared_ptr<grpc::Channel>(channel);
  static_cast<void>(kPinnedChannel);

  struct Call {
    grpc::ClientContext context;
    Request request;
    Response response;
  };
  const auto call = std::make_shared<Call>();
  call->request = std::move(request);
  set_deadline(call->context, timeout_ms);
  start(&call->context, &call->request, &call->response,
        [call, address, on_response = std::move(completion)](const grpc::Status& status) {
          on_response(status.ok() ? Result<Response>(std::move(call->response))
                                  : std::unexpected(error_of_call(status, address.grpc, !address.tls.empty())));
        });
}

Result<v1::GetStatusResponse> unless_too_old(Result<v1::GetStatusResponse> status, const std::string& address) {
  if (status) TRY(check_node_release(status->software(), address));
  return status;
}

}  // namespace

NodeClient::NodeClient(const NodeAddress& address, std::int64_t timeout_ms)
    : address_(address), timeout_ms_(timeout_ms), stubs_(std::make_unique<Stubs>(*this)) {}

NodeClient::~NodeClient() = default;

Result<v1::SubmitResponse> NodeClient::submit(const std::string& signed_bytes, std::int64_t timeout_ms) {
  const auto result = std::make_shared<std::promise<Result<v1::SubmitResponse>>>();
  submit(signed_bytes, timeout_ms, [result](auto completion) { result->set_value(std::move(completion)); });
  return result->get_future().get();
}

void NodeClient::submit(const std::string& signed_bytes, std::int64_t timeout_ms,
                        std::function<void(Result<v1::SubmitResponse>)> completion) {
  if (signed_bytes.size() > kEnvelopeBytesMax) {
    return completion(fail(Reason::ENVELOPE_TOO_LARGE, "envelope",
                           "the envelope has " + std::to_string(signed_bytes.size()) + " bytes, but at most " +
                               std::to_string(kEnvelopeBytesMax) + " are allowed",
                           "Shorten the texts and lists in the event."));
  }
  v1::SubmitRequest request;
  if (!request.mutable_envelope()->ParseFromString(signed_bytes))
    return completion(fail(Reason::MALFORMED, "envelope",
                           "the data to submit is not a signed envelope (a group of events with a signature)",
                           "Create and sign the events again."));
  const auto start = [this](auto* context, const auto* sent_request, auto* response, auto done) {
    stubs_->ledger->async()->Submit(context, sent_request, response, std::move(done));
  };
  stubs_->connection->forget_all_records();
  begin_call(stubs_->connection->channel(), std::move(request), timeout_ms, address_, start, std::move(completion));
}

Result<v1::GetEnvelopeResponse> NodeClient::envelope(const Digest& id) {
  v1::GetEnvelopeRequest request;
  request.set_envelope_id(std::string(id.view()));
  return stubs_->call<v1::GetEnvelopeResponse>(*stubs_->ledger, &v1::Ledger::Stub::AsyncGetEnvelope, request);
}

Result<v1::GetStateResponse> NodeClient::state(const std::string& key) {
  if (auto kept = stubs_->connection->kept_record(address_.access_key, key)) return *std::move(kept);
  v1::GetStateRequest request;
  request.set_key(key);
  return stubs_->call<v1::GetStateResponse>(*stubs_->ledger, &v1::Ledger::Stub::AsyncGetState, request);
}

Result<void> NodeClient::prefetch(const std::set<std::string>& keys) {
  std::map<std::string, std::future<Result<v1::GetStateResponse>>> calls;
  for (const std::string& key : keys)
    if (!stubs_->connection->kept_record(address_.access_key, key))
      calls.emplace(key, std::async(std::launch::async, [this, &key] { return state(key); }));
  for (auto& [key, call] : calls) {
    auto response = call.get();
    if (!response && response.error().reason == Reason::UNAVAILABLE) return std::unexpected(response.error());
    if (response || response.error().reason == Reason::NOT_A_PARTICIPANT)
      stubs_->connection->keep_record(address_.access_key, key, std::move(response));
  }
  return {};
}

Result<std::optional<std::string>> NodeClient::value(const std::string& key) {
  auto result = state(key);
  if (result && result->found()) return std::move(*result->mutable_value());
  if (result || result.error().reason == Reason::NOT_FOUND) return std::nullopt;
  return std::unexpected(result.error());
}

Result<StateChanges> NodeClient::values(const std::string& prefix, std::uint32_t page_size) {
  StateChanges values;
  std::string page_token;
  do {
    TRY_ASSIGN(auto page, list(prefix, page_token, page_size));
    for (auto& item : *page.mutable_items())
      values.emplace(std::move(*item.mutable_key()), std::move(*item.mutable_value()));
    page_token = page.next_page_token();
  } while (!page_token.empty());
  return values;
}

Result<v1::ListStateResponse> NodeClient::list(const std::string& prefix, const std::string& page_token,
                                               std::uint32_t page_size) {
  v1::ListStateRequest request;
  request.set_prefix(prefix);
  request.set_page_token(page_token);
  request.set_page_size(page_size);
  return stubs_->call<v1::ListStateResponse>(*stubs_->ledger, &v1::Ledger::Stub::AsyncListState, request);
}

Result<v1::StateProof> NodeClient::prove(const std::string& key, bool with_related) {
  v1::ProveRequest request;
  request.set_key(key);
  request.set_with_related(with_related);
  TRY_ASSIGN(auto response, stubs_->call<v1::ProveResponse>(*stubs_->ledger, &v1::Ledger::Stub::AsyncProve, request));
  return std::move(*response.mutable_proof());
}

Result<v1::GetStatusResponse> NodeClient::status() {
  return unless_too_old(stubs_->status(), address_.grpc);
}

Result<v1::GetStatusResponse> NodeClient::recent_status(const std::optional<Digest>& chain_id) {
  auto recent = stubs_->connection->recent_status();
  if (!recent || (chain_id && recent->chain_id() != chain_id->view())) return checked_status(chain_id);
  return unless_too_old(*std::move(recent), address_.grpc);
}

void NodeClient::status(std::function<void(Result<v1::GetStatusResponse>)> completion) {
  const auto start = [this](auto* context, const auto* sent_request, auto* response, auto done) {
    stubs_->node->async()->GetStatus(context, sent_request, response, std::move(done));
  };
  auto check = [address = address_.grpc, done = std::move(completion)](Result<v1::GetStatusResponse> response) {
    done(unless_too_old(std::move(response), address));
  };
  begin_call<v1::GetStatusResponse>(stubs_->connection->channel(), v1::GetStatusRequest(), timeout_ms_, address_, start,
                                    std::move(check));
}

Result<v1::GetStatusResponse> NodeClient::checked_status(const std::optional<Digest>& chain_id) {
  auto result = status();
  if (result && chain_id && result->chain_id() != chain_id->view()) {
    if (address_.genesis) {
      if (auto cause = explain_layout_mismatch(*address_.genesis, to_hex(result->chain_id())); !cause.empty())
        return fail(Reason::WRONG_NETWORK, address_.grpc, std::move(cause));
    }
    return fail(Reason::WRONG_NETWORK, address_.grpc,
                "this node serves the network with chain id " + to_hex(result->chain_id()) +
                    ", but the genesis document in the home folder has chain id " + chain_id->hex(),
                "Check --home and --node. If genesis.json was edited or its line ends were changed, restore the "
                "original, because changing any byte changes the chain id.");
  }
  return result;
}

Result<v1::GetEvidenceResponse> NodeClient::evidence() {
  v1::GetEvidenceResponse all;
  v1::GetEvidenceRequest request;
  do {
    TRY_ASSIGN(const auto page,
               stubs_->call<v1::GetEvidenceResponse>(*stubs_->node, &v1::Node::Stub::AsyncGetEvidence, request));
    all.MergeFrom(page);
    request.set_page_token(page.next_page_token());
  } while (request.page_token() != 0);
  return all;
}

Result<v1::EpochChain> NodeClient::epochs() {
  return stubs_->call<v1::EpochChain>(*stubs_->node, &v1::Node::Stub::AsyncGetEpochs, v1::GetEpochsRequest());
}

Result<std::string> NodeClient::genesis() {
  TRY_ASSIGN(auto response, stubs_->call<v1::GetGenesisResponse>(*stubs_->node, &v1::Node::Stub::AsyncGetGenesis,
                                                                 v1::GetGenesisRequest()));
  return std::move(*response.mutable_document());
}

Result<void> NodeClient::watch(std::uint64_t from_index, const std::function<bool(const v1::WatchResponse&)>& each,
                               const std::stop_token& cancel) {
  grpc::ClientContext context;
  const std::stop_callback on_cancel(cancel, [&context] { context.TryCancel(); });
  TRY(stubs_->attach_access_token(context));
  v1::WatchRequest request;
  request.set_from_index(from_index);
  const auto stream = stubs_->ledger->Watch(&context, request);
  v1::WatchResponse response;
  while (stream->Read(&response)) {
    if (!each(response)) {
      context.TryCancel();
      stream->Finish();
      return {};
    }
  }
  return outcome_of(stream->Finish(), *stubs_->connection, address_);
}

}  // namespace kimberlite::cli
