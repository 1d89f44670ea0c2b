#include "node/api/stream_reader.h"

#include "node/runtime/machine/clock.h"

namespace kimberlite::api {
namespace {

std::unexpected<Error> pass_ended() {
  return fail(Reason::UNAVAILABLE, "pass", "the reader's pass has ended: go on with a new one");
}

}  // namespace

bool StreamReader::has_ended() const {
  return until_.value != 0 && runtime::wall_now_ms() >= until_;
}

Result<void> StreamReader::may_read() {
  if (has_ended()) return pass_ended();
  const auto reader = ask_(caller_, access::may_read_log);
  if (!reader) return has_ended() ? pass_ended() : std::unexpected(reader.error());
  until_ = reader->until;
  // Drop a token that the client did not need, so that its expiry does not end the stream.
  if (until_.value == 0) caller_.pass.clear();
  return {};
}

}  // namespace kimberlite::api
