// Converts the status of a failed gRPC call to an Error. Thread-safe: pure.
#pragma once

#include <string>

#include "proto/base/error.h"

namespace grpc {
class Status;
}

namespace kimberlite::cli {

/// Returns the error in the status details, which are encoded as service.proto specifies or, by releases before 0.2.0,
/// as a bare RefusalDetail. Without details the failure came from a proxy or from gRPC, and the reason is derived from
/// the status code. The error's field defaults to the node's `address`. REQUIRES: the call failed.
Error error_of_call(const grpc::Status& status, const std::string& address);

}  // namespace kimberlite::cli
