// Formats the log as server-sent events for GET /v1/log?from=INDEX. Each event is a leaf in JSON, and its id is the
// leaf's index, so that a browser resumes at the right place after a reconnect. Not thread-safe: use one object per
// stream.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "node/api/http/http_handler.h"
#include "proto/base/error.h"
#include "proto/crypto/digest.h"
#include "storage/store.h"

namespace kimberlite::api {

inline constexpr std::string_view kLogPath = "/v1/log";

class LogEvents {
 public:
  /// Returns the event stream for a request. The stream starts:
  /// - after the leaf in the Last-Event-ID header, if the request has that header;
  /// - otherwise at the index in the query parameter `from`, if given;
  /// - otherwise at the current end of the log, `now`.
  ///
  /// Fails with BAD_REQUEST if the position is not a number.
  static Result<LogEvents> from_request(const ApiRequest& request, LogSize now);

  [[nodiscard]] bool has_more(const storage::Snapshot& snapshot) const { return next_ < snapshot.tip().log_size.value; }
  /// Returns the stream's first event, of type "log", with the chain id, the log size and the start index. The event's
  /// id is the start index minus one, so that a client that reconnects before receiving any leaf resumes at the same
  /// place.
  [[nodiscard]] std::string opening_event(const Digest& chain_id, LogSize now) const;
  /// Returns the events for the next page of leaves, or an empty string if there are none. Fails with STORE_*.
  Result<std::string> next(const storage::Snapshot& snapshot);
  /// Returns the closing event "ended", which carries the error in the usual JSON format.
  static std::string closing_event(const Error& why);

 private:
  explicit LogEvents(std::uint64_t next) : next_(next) {}
  std::uint64_t next_;  ///< index of the next leaf
};

}  // namespace kimberlite::api
