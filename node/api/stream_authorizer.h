// Rechecks a client's right to read the log before each page of a stream, because its access token can expire or its
// key can be revoked while the stream is open. Not thread-safe: use one object per stream.
#pragma once

#include <functional>

#include "node/access/read_access.h"
#include "proto/base/error.h"
#include "proto/base/types.h"

namespace kimberlite::api {

class StreamAuthorizer {
 public:
  using Authorize = std::function<Result<access::Reader>(const access::Caller&, const access::AccessCheck&)>;

  /// The callback `authorize` authenticates a caller and applies an access check, like `runtime::Node::reader`.
  StreamAuthorizer(access::Caller caller, Authorize authorize)
      : caller_(std::move(caller)), authorize_(std::move(authorize)) {}

  /// Checks that the client may read the log now. Fails with UNAVAILABLE if its access token has expired; the client
  /// should reconnect with a new token. Any other error, such as a revoked key, is permanent.
  Result<void> may_read();

 private:
  [[nodiscard]] bool token_has_expired() const;

  access::Caller caller_;
  Authorize authorize_;
  TimeMs token_expiry_{};  ///< 0 if the client needs no access token
};

}  // namespace kimberlite::api
