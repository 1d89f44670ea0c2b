// Converts the status of a failed gRPC call to an Error. Thread-safe: pure.
#pragma once

#include <string>

#include "proto/base/error.h"

namespace grpc {
class Status;
}

namespace kimberlite::cli {

/// Converts the status of a failed call to an Error. REQUIRES: the call failed.
///
/// A node puts its error in the status details, encoded as service.proto specifies. A status without details comes
/// from a proxy or from gRPC itself, and its reason is derived from the status code.
///
/// If the node names no field, `Error::field` is set to `address`.
Error error_of_call(const grpc::Status& status, const std::string& address);

}  // namespace kimberlite::cli
