#include "node/api/grpc_status.h"

#include <grpcpp/server_context.h>

#include <cstddef>
#include <string>

#include "proto/base/printable.h"
#include "proto/text/error_json.h"

namespace kimberlite::api {

grpc::StatusCode status_code(Reason reason) {
  switch (reason) {
    case Reason::OVERLOADED:
      return grpc::StatusCode::RESOURCE_EXHAUSTED;
    case Reason::UNAVAILABLE:
      return grpc::StatusCode::UNAVAILABLE;
    case Reason::NOT_FOUND:
      return grpc::StatusCode::NOT_FOUND;
    case Reason::WRONG_NETWORK:
      return grpc::StatusCode::FAILED_PRECONDITION;
    case Reason::BAD_SIGNATURE:
    case Reason::PASS_REFUSED:
      return grpc::StatusCode::UNAUTHENTICATED;
    case Reason::NOT_A_PARTICIPANT:
      return grpc::StatusCode::PERMISSION_DENIED;
    case Reason::STORE_CORRUPT:
    case Reason::STORE_IO:
      return grpc::StatusCode::DATA_LOSS;
    default:
      return grpc::StatusCode::INVALID_ARGUMENT;
  }
}

v1::RefusalDetail to_refusal_detail(const Error& error) {
  const Explanation message = printable_explanation(error.message);
  v1::RefusalDetail detail;
  detail.set_reason(std::string(reason_name(error.reason)));
  detail.set_field(printable(error.field));
  detail.set_message(message.text());
  const Remedy& remedy = message.remedy();
  v1::RefusalExplanation& parts = *detail.mutable_explanation();
  parts.set_cause(message.cause());
  if (const auto& text = remedy.text()) parts.set_remedy(*text);
  for (const std::string& correction : remedy.corrections()) parts.add_corrections(correction);
  parts.set_field(remedy.field());
  return detail;
}

grpc::Status to_status(const Error& error, grpc::CallbackServerContext& context) {
  // A status repeats the message in its metadata, and by default a client rejects more than 8 KiB of metadata.
  constexpr std::size_t kExplainedDetailBytesMax = 2'048;
  v1::RefusalDetail detail = to_refusal_detail(error);
  if (detail.ByteSizeLong() > kExplainedDetailBytesMax) detail.clear_explanation();
  context.AddTrailingMetadata("kimberlite-reason", detail.reason());
  v1::RpcStatus status;
  status.set_code(status_code(error.reason));
  status.set_message(printable(error.to_string()));
  status.add_details()->PackFrom(detail);
  return {status_code(error.reason), status.message(), status.SerializeAsString()};
}

}  // namespace kimberlite::api
