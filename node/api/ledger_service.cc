#include "node/api/ledger_service.h"

#include <algorithm>
#include <boost/asio/post.hpp>
#include <chrono>
#include <optional>
#include <utility>

#include "node/api/caller.h"
#include "node/api/grpc_server.h"
#include "node/api/grpc_status.h"
#include "node/api/ledger_messages.h"
#include "node/api/state_page.h"
#include "node/runtime/platform/thread_priority.h"
#include "proto/keys/access_token.h"

namespace kimberlite::api {
namespace {

grpc::ServerUnaryReactor* refuse(grpc::CallbackServerContext& context, const Error& error) {
  auto* reactor = context.DefaultReactor();
  reactor->Finish(to_status(error, context));
  return reactor;
}

template <typename Reactor>
Reactor* refuse_stream(grpc::CallbackServerContext& context, const Error& error) {
  class Refused final : public Reactor {
   public:
    explicit Refused(const grpc::Status& status) { this->Finish(status); }
    void OnDone() override { delete this; }
  };
  return new Refused(to_status(error, context));
}

Error too_many_streams_error(std::string call) {
  return {Reason::OVERLOADED, std::move(call), "too many streams are open on this node"};
}

/// Returns the caller's address, its access token, and whether a proxy forwarded the call.
access::Caller caller_of(const grpc::CallbackServerContext& context) {
  access::Caller caller{api::parse_peer_address(context.peer())};
  const auto& fields = context.client_metadata();
  caller.forwarded = std::ranges::any_of(
      kProxyHeaders, [&](std::string_view name) { return fields.contains({name.data(), name.size()}); });
  const auto shown = fields.find("authorization");
  if (shown == fields.end()) return caller;
  caller.access_token = bearer_token({shown->second.data(), shown->second.size()});
  return caller;
}

}  // namespace

LedgerService::LedgerService(runtime::Node& node, SlotPool& response_slots)
    : node_(node), response_slots_(response_slots) {}

grpc::ServerUnaryReactor* LedgerService::Submit(grpc::CallbackServerContext* context, const grpc::ByteBuffer* request,
                                                grpc::ByteBuffer* response) {
  runtime::lower_thread_priority();
  Submission submission = open_submission(*request, node_.genesis().chain_id);
  if (!submission.envelope) return refuse(*context, submission.envelope.error());
  auto* reactor = context->DefaultReactor();
  node_.submit(*std::move(submission.envelope), response_deadline(*context),
               [context, response, reactor, id = submission.id](const runtime::SubmitResult& result) {
                 if (const auto error = service_error(result)) return reactor->Finish(to_status(*error, *context));
                 bool owned = false;
                 reactor->Finish(grpc::SerializationTraits<v1::SubmitResponse>::Serialize(submit_response(id, result),
                                                                                          response, &owned));
               });
  return reactor;
}

grpc::ServerBidiReactor<grpc::ByteBuffer, grpc::ByteBuffer>* LedgerService::SubmitMany(
    grpc::CallbackServerContext* context) {
  const auto slot = streams_.acquire(caller_of(*context).address, 1, [context] { context->TryCancel(); });
  if (!slot)
    return refuse_stream<grpc::ServerBidiReactor<grpc::ByteBuffer, grpc::ByteBuffer>>(*context,
                                                                                      too_many_streams_error("submit"));
  return new SubmissionStream(*context, node_, streams_, *slot);
}

grpc::ServerUnaryReactor* LedgerService::GetEnvelope(grpc::CallbackServerContext* context,
                                                     const v1::GetEnvelopeRequest* request,
                                                     v1::GetEnvelopeResponse* response) {
  const auto id = Digest::from_bytes(request->envelope_id());
  if (!id) return refuse(*context, {Reason::BAD_REQUEST, "envelope_id", "expected an envelope id of 32 bytes"});
  auto* reactor = context->DefaultReactor();
  node_.find(*id, [context, response, reactor](const runtime::SubmitResult& result) {
    if (const auto error = service_error(result)) return reactor->Finish(to_status(*error, *context));
    *response = envelope_response(result);
    reactor->Finish(grpc::Status::OK);
  });
  return reactor;
}

grpc::ServerUnaryReactor* LedgerService::GetState(grpc::CallbackServerContext* context,
                                                  const v1::GetStateRequest* request, v1::GetStateResponse* response) {
  const auto snapshot = node_.snapshot();
  std::optional<std::string> value;
  const auto may = [&](const access::Reader& reader) -> Result<void> {
    TRY_ASSIGN(value, redacted_record(reader, request->key(), snapshot->get(request->key()), &*snapshot));
    return {};
  };
  if (const auto reader = node_.reader(caller_of(*context), may); !reader) return refuse(*context, reader.error());
  if (request->key().empty() || request->key().size() > kKeyBytesMax)
    return refuse(*context, {Reason::BAD_REQUEST, "key", kKeyLengthMessage});
  response->set_found(value.has_value());
  if (value) response->set_value(*std::move(value));
  response->set_height(snapshot->tip().height.value);
  auto* reactor = new CountedResponse(*context, response_slots_);
  reactor->respond(*response);
  return reactor;
}

grpc::ServerUnaryReactor* LedgerService::ListState(grpc::CallbackServerContext* context,
                                                   const v1::ListStateRequest* request,
                                                   v1::ListStateResponse* response) {
  const auto may = [&](const access::Reader& reader) { return may_list_records(reader, request->prefix()); };
  const auto reader = node_.reader(caller_of(*context), may);
  if (!reader) return refuse(*context, reader.error());
  if (request->page_size() > kPageMax)
    return refuse(*context,
                  {Reason::BAD_REQUEST, "page_size", "the page size must be at most " + std::to_string(kPageMax)});
  if (request->prefix().size() > kKeyBytesMax || request->page_token().size() > kKeyBytesMax ||
      !request->page_token().starts_with(request->page_token().empty() ? "" : request->prefix())) {
    return refuse(*context, {Reason::BAD_REQUEST, "page_token",
                             "the page token does not match the prefix, or one of them is too long",
                             "Use the next_page_token of the previous response, with the same prefix."});
  }
  const std::size_t size = request->page_size() == 0 ? kPageDefault : request->page_size();
  const auto snapshot = node_.snapshot();
  auto items = snapshot->list(request->prefix(), request->page_token(), size + 1);
  const auto page = next_page(items, size);
  if (page.size() < items.size()) response->set_next_page_token(page.back().key);
  // With a level, gRPC chooses among the encodings that the client accepts, which may be none.
  context->set_compression_level(GRPC_COMPRESS_LEVEL_LOW);
  for (auto& item : page) {
    auto shown = redacted_record(*reader, item.key, std::move(item.value));
    if (!shown || !*shown) continue;
    auto& out = *response->add_items();
    out.set_key(std::move(item.key));
    out.set_value(**std::move(shown));
  }
  response->set_height(snapshot->tip().height.value);
  auto* reactor = new CountedResponse(*context, response_slots_);
  reactor->respond(*response);
  return reactor;
}

grpc::ServerWriteReactor<v1::WatchResponse>* LedgerService::Watch(grpc::CallbackServerContext* context,
                                                                  const v1::WatchRequest* request) {
  const access::Caller caller = caller_of(*context);
  StreamAuthorizer authorizer(
      caller, [this](const auto& stream_caller, const auto& may) { return node_.reader(stream_caller, may); });
  if (const Result<void> may = authorizer.may_read(); !may)
    return refuse_stream<grpc::ServerWriteReactor<v1::WatchResponse>>(*context, may.error());
  const auto slot = streams_.acquire(caller.address, 1, [context] { context->TryCancel(); });
  if (!slot)
    return refuse_stream<grpc::ServerWriteReactor<v1::WatchResponse>>(*context, too_many_streams_error("watch"));
  return new WatchReactor(*context, node_, store_thread_, streams_, *slot, std::move(authorizer),
                          LogIndex{request->from_index()});
}

grpc::ServerUnaryReactor* LedgerService::Prove(grpc::CallbackServerContext* context, const v1::ProveRequest* request,
                                               v1::ProveResponse* response) {
  const auto at = node_.snapshot();
  const auto may = [&](const access::Reader& reader) {
    return may_read_record(reader, request->key(), at->get(request->key()), &*node_.snapshot());
  };
  const auto caller = node_.reader(caller_of(*context), may);
  if (!caller) return refuse(*context, caller.error());
  if (request->key().empty() || request->key().size() > kKeyBytesMax)
    return refuse(*context, {Reason::BAD_REQUEST, "key", kKeyLengthMessage});
  if (at->tip().height.value == 0)
    return refuse(*context, {Reason::UNAVAILABLE, "checkpoint",
                             "no proof is available because the network has no final block yet",
                             "Try again after the first block."});
  auto* reactor = new CountedResponse(*context, response_slots_);
  const auto prove = [this, response, reactor, at, caller, wanted = *request](const runtime::Checkpoints::Note& note) {
    runtime::lower_thread_priority();
    auto proof = state_proof(*at, *node_.snapshot(), note, wanted.key());
    if (!proof) return reactor->refuse(proof.error());
    if (wanted.with_related()) add_related(*at, *caller, *proof);
    *response->mutable_proof() = *std::move(proof);
    reactor->respond(*response);
  };
  // This callback usually runs on the network thread, which must keep reading votes, so build the proof on
  // `store_thread_`.
  const auto covered = [this, reactor, prove](const runtime::Checkpoints::Note& note) {
    if (note.bytes.empty()) return reactor->refuse({Reason::UNAVAILABLE, "node", "this node is shutting down"});
    boost::asio::post(store_thread_, [prove, note] { prove(note); });
  };
  if (!node_.checkpoints().when_covered(at->tip().log_size, covered))
    reactor->refuse({Reason::OVERLOADED, "checkpoint", "too many proof requests are waiting for a signed checkpoint"});
  return reactor;
}

}  // namespace kimberlite::api
