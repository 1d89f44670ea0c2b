#include "cli/nodes/call_error.h"

#include <grpc/support/log.h>
#include <grpcpp/support/status.h>

#include <cstdlib>
#include <optional>
#include <string_view>

#include "cli/home/home.h"
#include "cli/http/connection_advice.h"
#include "cli/http/web_proxy.h"
#include "kimberlite/v1/service.pb.h"
#include "proto/text/error_json.h"

namespace kimberlite::cli {

namespace {

std::optional<v1::RefusalDetail> refusal_in(const std::string& details) {
  v1::RefusalDetail refusal;
  v1::RpcStatus status;
  if (status.ParseFromString(details)) {
    for (const auto& detail : status.details())
      if (detail.UnpackTo(&refusal)) return refusal;
  }
  return std::nullopt;
}

/// Part of the error text that all gRPC libraries use for an oversized message. That permanent error has the same
/// status code as a temporary overload, so only the text distinguishes them.
constexpr std::string_view kTooLarge = "larger than max";

Reason reason_of(const grpc::Status& status) {
  if (status.error_message().find(kTooLarge) != std::string::npos) return Reason::BAD_REQUEST;
  switch (status.error_code()) {
    case grpc::StatusCode::NOT_FOUND:
      return Reason::NOT_FOUND;
    case grpc::StatusCode::RESOURCE_EXHAUSTED:
    case grpc::StatusCode::CANCELLED:  // The node cancelled the call to free a slot for another client.
      return Reason::OVERLOADED;
    case grpc::StatusCode::INVALID_ARGUMENT:
    case grpc::StatusCode::OUT_OF_RANGE:
    case grpc::StatusCode::FAILED_PRECONDITION:
    case grpc::StatusCode::UNIMPLEMENTED:
      return Reason::BAD_REQUEST;
    default:
      return Reason::UNAVAILABLE;
  }
}

/// Returns the message for a failure that has no details. Only gRPC's text shows that TLS was the cause.
Explanation explain_call_failure(const grpc::Status& status, bool uses_tls) {
  if (status.error_code() == grpc::StatusCode::DEADLINE_EXCEEDED)
    return {"the node did not respond in time", kTimeoutAdvice};
  const std::string text = status.error_message();
  if (status.error_code() != grpc::StatusCode::UNAVAILABLE) return explanation_of_released_text(text);
  const std::string tls_failure = "cannot establish a TLS connection: ";
  for (const std::string_view cause : {"Ssl handshake failed", "Peer name "})
    if (const std::size_t start = text.find(cause); start != std::string::npos)
      return {tls_failure + text.substr(start), kTlsAdvice};
  if (uses_tls && text.starts_with("empty address list"))
    return {tls_failure + "the CA file is unreadable or has no certificate", kTlsAdvice};
  const bool was_closed = text.contains("Socket closed") || text.contains("Connection reset by peer");
  if (!uses_tls && was_closed && text.starts_with("failed to connect"))
    return {"the server closed the connection without a response", kMissingTlsAdvice};
  // --timeout does not extend the wait for a connection.
  if (text.contains("before receiving SETTINGS frame"))
    return {"the node did not respond to the connection attempt", "Try again later, or use another node."};
  return explanation_of_released_text(text);
}

}  // namespace

Explanation explanation_of_refusal(const v1::RefusalDetail& refusal) {
  if (!refusal.has_explanation()) return explanation_of_released_text(refusal.message());
  const v1::RefusalExplanation& parts = refusal.explanation();
  const auto remedy = parts.has_remedy() ? std::optional(parts.remedy()) : std::nullopt;
  return {parts.cause(), Remedy(remedy, {parts.corrections().begin(), parts.corrections().end()}, parts.field())};
}

Error error_of_call(const grpc::Status& status, const std::string& address, bool uses_tls) {
  if (const auto refusal = refusal_in(status.error_details())) {
    if (const auto reason = reason_from_name(refusal->reason()))
      return {*reason, refusal->field().empty() ? address : refusal->field(), explanation_of_refusal(*refusal)};
  }
  // gRPC's own message does not mention the proxy.
  if (Explanation why = proxy_failure(address); !why.empty() && status.error_code() == grpc::StatusCode::UNAVAILABLE)
    return {Reason::UNAVAILABLE, address, std::move(why)};
  Explanation message = explain_call_failure(status, uses_tls);
  if (address == kLocalNodeAddress && status.error_code() == grpc::StatusCode::UNAVAILABLE && !message.has_own_remedy())
    message.add_remedy(
        "Start the node on this machine, or give another node's gRPC address with --node HOST:PORT. For this "
        "request, --http is not enough.");
  return {reason_of(status), address, std::move(message)};
}

void silence_grpc_log() {
  if (std::getenv("GRPC_VERBOSITY") == nullptr) gpr_set_log_function([](gpr_log_func_args* /*line*/) {});
}

}  // namespace kimberlite::cli
