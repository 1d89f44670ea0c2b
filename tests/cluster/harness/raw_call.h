// Makes a gRPC call with arbitrary request bytes, including ones that no generated stub would send. Thread-safe.
#pragma once

#include <string>

namespace kimberlite::cluster {

/// The result of a raw call.
struct RawResponse {
  int status{};        ///< A grpc::StatusCode.
  std::string reason;  ///< The "kimberlite-reason" trailer, if any.
  std::string bytes;   ///< The first response message, if any.
};

/// Calls `method`, such as "/kimberlite.v1.Ledger/Submit", with one message, and reads the first response. Attaches
/// `access_token` unless it is empty.
RawResponse raw_call(const std::string& address, const std::string& method, const std::string& request,
                     const std::string& access_token = "");

}  // namespace kimberlite::cluster
