#include "cli/nodes/client.h"

#include <grpcpp/grpcpp.h>

#include <chrono>
#include <future>
#include <mutex>
#include <string>
#include <type_traits>
#include <utility>

#include "cli/home/access_key.h"
#include "cli/home/files.h"
#include "cli/http/web_proxy.h"
#include "cli/nodes/call_error.h"
#include "kimberlite/v1/service.grpc.pb.h"
#include "proto/base/encoding.h"
#include "proto/base/release.h"
#include "proto/genesis/genesis_copy.h"
#include "proto/messages/request_limit.h"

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

void set_deadline(grpc::ClientContext& context, std::int64_t timeout_ms) {
  context.set_deadline(std::chrono::system_clock::now() + std::chrono::milliseconds(timeout_ms));
}

/// Returns the channel credentials for a NodeAddress::tls value. If the CA file is unreadable, no server is trusted.
std::shared_ptr<grpc::ChannelCredentials> credentials_of(const std::string& tls) {
  if (tls.empty()) return grpc::InsecureChannelCredentials();
  constexpr const char* kOfThisMachine = "/etc/ssl/certs/ca-certificates.crt";
  const auto trusted = read_file(tls == kSystemTrust ? kOfThisMachine : tls);
  return grpc::SslCredentials(
      {.pem_root_certs = trusted.value_or("none"), .pem_private_key = "", .pem_cert_chain = ""});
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

}  // namespace

struct NodeClient::Stubs {
  explicit Stubs(std::shared_ptr<grpc::Channel> connected)
      : channel(std::move(connected)), ledger(v1::Ledger::NewStub(channel)), node(v1::Node::NewStub(channel)) {}

  std::shared_ptr<grpc::Channel> channel;
  std::unique_ptr<v1::Ledger::Stub> ledger;
  std::unique_ptr<v1::Node::Stub> node;
  std::once_flag name_requested;
  std::string participant;        ///< the participant code that the node reports; empty if unknown
  std::int64_t clock_ahead_ms{};  ///< how far the node's clock is ahead of this machine's

  /// Attaches an access token to the call. Fails if the key cannot sign.
  Result<void> attach_access_token(grpc::ClientContext& context, const NodeAddress& address, std::int64_t timeout_ms) {
    if (!address.access_key) return {};
    std::call_once(name_requested, [&] {
      grpc::ClientContext first;
      set_deadline(first, timeout_ms);
      v1::GetStatusResponse status;
      if (!node->GetStatus(&first, {}, &status).ok()) return;
      participant = status.participant();
      if (status.clock() == v1::CLOCK_WALL) clock_ahead_ms = node_clock_ahead_ms(TimeMs{status.ledger_time_ms()});
    });
    if (participant.empty()) return {};
    TRY_ASSIGN(const auto authorization, address.access_key->authorization(participant, clock_ahead_ms));
    context.AddMetadata("authorization", authorization);
    return {};
  }

  /// Makes one synchronous call. `method` is a pointer to the stub's member function.
  template <typename Response, typename Stub, typename Request, typename Method>
  Result<Response> call(Stub& stub, Method method, const Request& request, std::int64_t timeout_ms,
                        const NodeAddress& address) {
    if (const std::size_t bytes = request.ByteSizeLong(); bytes > kRequestBytesMax) {
      return fail(Reason::BAD_REQUEST, "request",
                  "the request has " + std::to_string(bytes) + " bytes, but a node accepts at most " +
                      std::to_string(kRequestBytesMax) + ". Shorten the request.");
    }
    grpc::ClientContext context;
    if constexpr (std::is_same_v<Stub, v1::Ledger::Stub>) TRY(attach_access_token(context, address, timeout_ms));
    set_deadline(context, timeout_ms);
    Response response;
    const grpc::Status status = (stub.*method)(&context, request, &response);
    if (!status.ok()) return std::unexpected(error_of_call(status, address.grpc));
    return response;
  }
};

namespace {

/// Starts an asynchronous call without an access token, by calling start(context, request, response, done).
template <typename Response, typename Request, typename Start>
void begin_call(const std::shared_ptr<grpc::Channel>& channel, Request request, std::int64_t timeout_ms,
                const std::string& address, const Start& start, std::function<void(Result<Response>)> completion) {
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
                                  : std::unexpected(error_of_call(status, address)));
        });
}

Result<v1::GetStatusResponse> unless_too_old(Result<v1::GetStatusResponse> status, const std::string& address) {
  if (status) TRY(check_node_release(status->software(), address));
  return status;
}

}  // namespace

NodeClient::NodeClient(const NodeAddress& address, std::int64_t timeout_ms)
    : address_(address), timeout_ms_(timeout_ms), stubs_(std::make_unique<Stubs>(connect(address))) {}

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
                               std::to_string(kEnvelopeBytesMax) +
                               " are allowed. Shorten the texts and lists in the event."));
  }
  v1::SubmitRequest request;
  if (!request.mutable_envelope()->ParseFromString(signed_bytes))
    return completion(fail(Reason::MALFORMED, "envelope",
                           "the data to submit is not a signed envelope (a group of events with a signature). Create "
                           "and sign the events again."));
  const auto start = [this](auto* context, const auto* sent_request, auto* response, auto done) {
    stubs_->ledger->async()->Submit(context, sent_request, response, std::move(done));
  };
  begin_call(stubs_->channel, std::move(request), timeout_ms, address_.grpc, start, std::move(completion));
}

Result<v1::GetEnvelopeResponse> NodeClient::envelope(const Digest& id) {
  v1::GetEnvelopeRequest request;
  request.set_envelope_id(std::string(id.view()));
  return stubs_->call<v1::GetEnvelopeResponse>(*stubs_->ledger, &v1::Ledger::Stub::GetEnvelope, request, timeout_ms_,
                                               address_);
}

Result<v1::GetStateResponse> NodeClient::state(const std::string& key) {
  v1::GetStateRequest request;
  request.set_key(key);
  return stubs_->call<v1::GetStateResponse>(*stubs_->ledger, &v1::Ledger::Stub::GetState, request, timeout_ms_,
                                            address_);
}

Result<std::optional<std::string>> NodeClient::value(const std::string& key) {
  auto result = state(key);
  if (result && result->found()) return std::move(*result->mutable_value());
  if (result || result.error().reason == Reason::NOT_FOUND) return std::nullopt;
  return std::unexpected(result.error());
}

Result<StateChanges> NodeClient::values(const std::string& prefix) {
  constexpr std::uint32_t kPageSize = 1'000;
  StateChanges values;
  std::string page_token;
  do {
    TRY_ASSIGN(auto page, list(prefix, page_token, kPageSize));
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
  return stubs_->call<v1::ListStateResponse>(*stubs_->ledger, &v1::Ledger::Stub::ListState, request, timeout_ms_,
                                             address_);
}

Result<v1::StateProof> NodeClient::prove(const std::string& key, bool with_related) {
  v1::ProveRequest request;
  request.set_key(key);
  request.set_with_related(with_related);
  TRY_ASSIGN(auto response, stubs_->call<v1::ProveResponse>(*stubs_->ledger, &v1::Ledger::Stub::Prove, request,
                                                            timeout_ms_, address_));
  return std::move(*response.mutable_proof());
}

Result<v1::GetStatusResponse> NodeClient::status() {
  return unless_too_old(stubs_->call<v1::GetStatusResponse>(*stubs_->node, &v1::Node::Stub::GetStatus,
                                                            v1::GetStatusRequest(), timeout_ms_, address_),
                        address_.grpc);
}

void NodeClient::status(std::function<void(Result<v1::GetStatusResponse>)> completion) {
  const auto start = [this](auto* context, const auto* sent_request, auto* response, auto done) {
    stubs_->node->async()->GetStatus(context, sent_request, response, std::move(done));
  };
  auto check = [address = address_.grpc, done = std::move(completion)](Result<v1::GetStatusResponse> response) {
    done(unless_too_old(std::move(response), address));
  };
  begin_call<v1::GetStatusResponse>(stubs_->channel, v1::GetStatusRequest(), timeout_ms_, address_.grpc, start,
                                    std::move(check));
}

Result<void> NodeClient::check_network(const std::optional<Digest>& chain_id) {
  if (chain_id) TRY(checked_status(chain_id));
  return {};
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
                    ", but the genesis document in the home folder has chain id " + chain_id->hex() +
                    ". Check --home and --node. If genesis.json was edited or its line ends were changed, restore the "
                    "original, "
                    "because changing any byte changes the chain id.");
  }
  return result;
}

Result<std::vector<v1::EvidencePair>> NodeClient::evidence() {
  std::vector<v1::EvidencePair> pairs;
  v1::GetEvidenceRequest request;
  do {
    TRY_ASSIGN(auto page, stubs_->call<v1::GetEvidenceResponse>(*stubs_->node, &v1::Node::Stub::GetEvidence, request,
                                                                timeout_ms_, address_));
    std::ranges::move(*page.mutable_pairs(), std::back_inserter(pairs));
    request.set_page_token(page.next_page_token());
  } while (request.page_token() != 0);
  return pairs;
}

Result<std::vector<v1::RecoveryConflict>> NodeClient::recovery_conflicts() {
  TRY_ASSIGN(const auto page, stubs_->call<v1::GetEvidenceResponse>(*stubs_->node, &v1::Node::Stub::GetEvidence,
                                                                    v1::GetEvidenceRequest(), timeout_ms_, address_));
  return std::vector(page.recovery_conflicts().begin(), page.recovery_conflicts().end());
}

Result<v1::EpochChain> NodeClient::epochs() {
  return stubs_->call<v1::EpochChain>(*stubs_->node, &v1::Node::Stub::GetEpochs, v1::GetEpochsRequest(), timeout_ms_,
                                      address_);
}

Result<std::string> NodeClient::genesis() {
  TRY_ASSIGN(auto response, stubs_->call<v1::GetGenesisResponse>(*stubs_->node, &v1::Node::Stub::GetGenesis,
                                                                 v1::GetGenesisRequest(), timeout_ms_, address_));
  return std::move(*response.mutable_document());
}

Result<void> NodeClient::watch(std::uint64_t from_index, const std::function<bool(const v1::WatchResponse&)>& each,
                               const std::stop_token& cancel) {
  grpc::ClientContext context;
  const std::stop_callback on_cancel(cancel, [&context] { context.TryCancel(); });
  TRY(stubs_->attach_access_token(context, address_, timeout_ms_));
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
  if (const grpc::Status status = stream->Finish(); !status.ok())
    return std::unexpected(error_of_call(status, address_.grpc));
  return {};
}

}  // namespace kimberlite::cli
