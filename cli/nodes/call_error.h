// Converts the status of a failed gRPC call to an Error. Thread-safe.
#pragma once

#include <string>

#include "proto/base/error.h"

namespace grpc {
class Status;
}

namespace kimberlite::v1 {
class RefusalDetail;
}

namespace kimberlite::cli {

/// Returns the parts of a refusal's message. If the node did not send them, they are recovered from its text.
Explanation explanation_of_refusal(const v1::RefusalDetail& refusal);

/// Converts the status of a failed call to an Error. REQUIRES: the call failed.
///
/// A node puts its error in the status details, encoded as service.proto specifies. A status without details comes
/// from a proxy or from gRPC itself, and its reason is derived from the status code.
///
/// If the node names no field, `Error::field` is set to `address`. `uses_tls` selects the advice for a failed
/// connection.
Error error_of_call(const grpc::Status& status, const std::string& address, bool uses_tls = false);

/// Keeps gRPC from printing its own version of such errors, unless GRPC_VERBOSITY is set. Call it before any thread
/// starts.
void silence_grpc_log();

}  // namespace kimberlite::cli
