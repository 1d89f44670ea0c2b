#include "node/api/stream_authorizer.h"

#include "node/runtime/platform/clock.h"

namespace kimberlite::api {
namespace {

std::unexpected<Error> token_expired_error() {
  return fail(Reason::UNAVAILABLE, "pass", "the access token has expired", "Reconnect with a new token.");
}

}  // namespace

bool StreamAuthorizer::token_has_expired() const {
  return token_expiry_.value != 0 && runtime::wall_now_ms() >= token_expiry_;
}

Result<void> StreamAuthorizer::may_read() {
  if (token_has_expired()) return token_expired_error();
  const auto reader = authorize_(caller_, access::may_read_log);
  if (!reader) return token_has_expired() ? token_expired_error() : std::unexpected(reader.error());
  token_expiry_ = reader->expires_at;
  // Drop a token that the client did not need, so that its expiry does not end the stream.
  if (token_expiry_.value == 0) caller_.access_token.clear();
  return {};
}

}  // namespace kimberlite::api
