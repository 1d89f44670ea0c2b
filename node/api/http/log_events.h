// The log as a stream of server-sent events, GET /v1/log?from=INDEX: each leaf as JSON, with its index as the event's
// id, so that a browser that lost the connection goes on where it was. Not thread-safe: one stream each.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "node/api/http/http_answer.h"
#include "proto/base/error.h"
#include "proto/digest.h"
#include "storage/store.h"

namespace kimberlite::api {

inline constexpr std::string_view kLogPath = "/v1/log";

class LogEvents {
 public:
  /// From `from` on, after the last event that the client has, or from the next new leaf on. BAD_REQUEST for no number.
  static Result<LogEvents> asked_by(const HttpQuestion& question, LogSize now);

  [[nodiscard]] bool has_more(const storage::Snapshot& snapshot) const { return next_ < snapshot.tip().log_size.value; }
  /// The event "log", which comes first: whose log this is, how long it is, and where the stream begins. Its id is
  /// the index before that, so a client that reconnects before it has received a leaf misses none.
  [[nodiscard]] std::string first(const Digest& chain_id, LogSize now) const;
  /// What came since, as text; empty if nothing did. STORE_*.
  Result<std::string> next(const storage::Snapshot& snapshot);
  /// The event "ended", which says why the node closes the stream: a refusal as any other.
  static std::string last(const Error& why);

 private:
  explicit LogEvents(std::uint64_t next) : next_(next) {}
  std::uint64_t next_;  ///< index of the next leaf
};

}  // namespace kimberlite::api
