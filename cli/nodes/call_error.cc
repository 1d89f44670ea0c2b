#include "cli/nodes/call_error.h"

#include <grpcpp/support/status.h>

#include <optional>
#include <string_view>

#include "cli/http/web_proxy.h"
#include "kimberlite/v1/service.pb.h"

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

}  // namespace

Error error_of_call(const grpc::Status& status, const std::string& address) {
  if (const auto refusal = refusal_in(status.error_details())) {
    if (const auto reason = reason_from_name(refusal->reason()))
      return {*reason, refusal->field().empty() ? address : refusal->field(), refusal->message()};
  }
  // gRPC's own message does not mention the proxy.
  if (std::string why = proxy_failure(address); !why.empty() && status.error_code() == grpc::StatusCode::UNAVAILABLE)
    return {Reason::UNAVAILABLE, address, std::move(why)};
  return {reason_of(status), address, status.error_message()};
}

}  // namespace kimberlite::cli
