#include "cli/nodes/trader_messages.h"

#include <algorithm>
#include <boost/json.hpp>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "cli/home/access_key.h"
#include "cli/nodes/http_get.h"
#include "proto/base/civil_time.h"
#include "proto/base/json_object.h"
#include "proto/text/event_json.h"

namespace kimberlite::cli {
namespace {

using MessagesByCertificate = std::map<std::string, std::vector<guidance::TraderMessage>>;

Result<MessagesByCertificate> fetch_trader_messages(const NodeAddress& node, std::int64_t timeout_ms) {
  const auto body = HttpGet(node.http, timeout_ms, node.access_key, node.tls).get("/v1/office/remarks");
  // Another government's node, or one of a release without office records, has no messages for this reader.
  if (!body && body.error().reason != Reason::UNAVAILABLE && body.error().reason != Reason::OVERLOADED)
    return MessagesByCertificate();
  TRY(body);
  TRY_ASSIGN(const auto response, parse_object(*body, "remarks"));
  const boost::json::value* remarks = response.if_contains("remarks");
  if (remarks == nullptr || !remarks->is_array())
    return fail(Reason::MALFORMED, "remarks", "the node's response has no list of remarks");
  MessagesByCertificate messages;
  for (const boost::json::value& entry : remarks->get_array())
    if (const boost::json::object* remark = entry.if_object())
      messages[text_at(*remark, "number")].push_back({text_at(*remark, "trader"), text_at(*remark, "text"),
                                                      parse_time(text_at(*remark, "at")).value_or(TimeMs{})});
  return messages;
}

}  // namespace

guidance::Audience office_audience(const ClientConfig& config, std::int64_t timeout_ms,
                                   std::shared_ptr<const AccessKey> key) {
  if (config.nodes.empty()) return {};
  if (!key) key = config.nodes.front().access_key;
  if (!key || !key->is_governments()) return {};
  NodeAddress node = config.node_for(key->party());
  if (node.http.empty()) return {};
  node.access_key = std::move(key);
  const auto fetched = std::make_shared<std::optional<Result<MessagesByCertificate>>>();
  return {.messages = [=](const v1::CertificateRecord& certificate) -> Result<std::vector<guidance::TraderMessage>> {
    const std::string& party = node.access_key->party();
    if (certificate.exporter() != party && certificate.importer() != party) return {};
    if (!*fetched) *fetched = fetch_trader_messages(node, std::min(timeout_ms, kTraderMessagesTimeoutMs));
    TRY(**fetched);
    return (***fetched)[certificate.number()];
  }};
}

}  // namespace kimberlite::cli
