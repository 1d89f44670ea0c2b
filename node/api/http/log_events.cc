#include "node/api/http/log_events.h"

#include <boost/json.hpp>

#include "node/api/openapi/openapi.h"
#include "node/tables/query.h"
#include "proto/base/whole_number.h"
#include "proto/text/leaf_json.h"

namespace kimberlite::api {
namespace {

/// Limits on the leaves and bytes that are read from the store at once.
constexpr std::size_t kPageLeaves = 256;
constexpr std::size_t kPageBytes = 64 * 1024;

/// The event id of the position before the first leaf.
constexpr std::string_view kBeforeFirstLeaf = "-1";

Result<std::uint64_t> index_in(std::string_view text) {
  if (const auto index = parse_whole_number<std::uint64_t>(text)) return *index;
  return fail(Reason::BAD_REQUEST, "from", "expected the index of a log entry, as in /v1/log?from=0");
}

}  // namespace

Result<LogEvents> LogEvents::from_request(const ApiRequest& request, LogSize now) {
  if (request.last_event_id == kBeforeFirstLeaf) return LogEvents(0);
  if (!request.last_event_id.empty()) {
    const auto last = index_in(request.last_event_id);
    return last ? Result<LogEvents>(LogEvents(*last + 1)) : std::unexpected(last.error());
  }
  TRY(check_documented_parameters(request.target));
  TRY_ASSIGN(const auto query, tables::parse_query(request.target));
  if (query.conditions.empty()) return LogEvents(now.value);
  const tables::Condition& condition = query.conditions.front();
  const auto from = index_in(condition.column == "from" ? condition.value : "");
  return from ? Result<LogEvents>(LogEvents(*from)) : std::unexpected(from.error());
}

std::string LogEvents::opening_event(const Digest& chain_id, LogSize now) const {
  boost::json::object log{{"chain_id", chain_id.hex()}, {"log_size", now.value}, {"from", next_}};
  if (next_ > now.value)
    log["message"] = "this node's log ends before entry " + std::to_string(next_) +
                     ": either the node is behind, or that index is from another network";
  std::string text = "event: log\ndata: " + boost::json::serialize(log) + "\n";
  // Give this event an id, which the client sends back as Last-Event-ID when it reconnects. No id is needed if the
  // stream starts at leaf 0 of a non-empty log, because repeating the request starts there again.
  if (next_ > 0)
    text += "id: " + std::to_string(next_ - 1) + "\n";
  else if (now.value == 0)
    text.append("id: ").append(kBeforeFirstLeaf).append("\n");
  return text + "\n";
}

Result<std::string> LogEvents::next(const storage::Snapshot& snapshot) {
  std::string text;
  if (!has_more(snapshot)) return text;
  TRY_ASSIGN(const auto leaves, snapshot.leaves(LogIndex{next_}, kPageLeaves, kPageBytes));
  for (const std::string& leaf : leaves) {
    text += "id: " + std::to_string(next_) + "\ndata: " + boost::json::serialize(leaf_to_json(next_, leaf)) + "\n\n";
    ++next_;
  }
  return text;
}

std::string LogEvents::closing_event(const Error& why) {
  return "event: ended\ndata: " + error_response(why).body + "\n";
}

}  // namespace kimberlite::api
