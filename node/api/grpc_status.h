// Converts errors to gRPC statuses. The stable reason code is sent in the trailing metadata "kimberlite-reason" and,
// with the offending field, in the status details (see service.proto). Thread-safe.
#pragma once

#include <grpcpp/support/status.h>

#include "kimberlite/v1/service.pb.h"
#include "proto/base/error.h"

namespace grpc {
class CallbackServerContext;
}

namespace kimberlite::api {

/// Returns the gRPC status code for a reason.
grpc::StatusCode status_code(Reason reason);
/// Returns the error as clients receive it, with printable() texts. The caller sets `event_index`.
v1::RefusalDetail to_refusal_detail(const Error& error);
/// Returns the gRPC status for `error`, and adds the reason to the trailing metadata of `context`. A very long
/// message is sent without its parts.
grpc::Status to_status(const Error& error, grpc::CallbackServerContext& context);

}  // namespace kimberlite::api
