#include "cli/nodes/trader_messages.h"

#include <algorithm>
#include <boost/json.hpp>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "cli/home/access_key.h"
#include "cli/home/token_key.h"
#include "cli/nodes/failover.h"
#include "cli/nodes/http_get.h"
#include "proto/base/civil_time.h"
#include "proto/base/json_object.h"
#include "proto/text/event_json.h"

namespace kimberlite::cli {
namespace {

using MessagesByCertificate = std::map<std::string, std::vector<facts::TraderMessage>>;

Result<MessagesByCertificate> fetch_trader_messages(const NodeAddress& node, std::int64_t timeout_ms) {
  const auto body = call_unless_silent(node, {NodePort::kHttp, timeout_ms}, [&] {
    return HttpGet(node.http, timeout_ms, node.access_key, node.tls).get("/v1/office/remarks");
  });
  // Another government's node has no messages for this reader.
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

facts::Audience audience_of_key(const ClientConfig& config, std::int64_t timeout_ms,
                                std::shared_ptr<const AccessKey> key) {
  if (config.nodes.empty() || !key || !key->is_governments()) return {};
  NodeAddress node = config.node_for(key->party());
  if (node.http.empty()) return {};
  node.access_key = std::move(key);
  const auto fetched = std::make_shared<std::optional<Result<MessagesByCertificate>>>();
  return {.messages = [=](const v1::CertificateRecord& certificate) -> Result<std::vector<facts::TraderMessage>> {
    const std::string& party = node.access_key->party();
    if (certificate.exporter() != party && certificate.importer() != party) return {};
    if (!*fetched) *fetched = fetch_trader_messages(node, std::min(timeout_ms, kTraderMessagesTimeoutMs));
    TRY(**fetched);
    return (***fetched)[certificate.number()];
  }};
}

}  // namespace

facts::Audience office_audience(const ClientConfig& config, std::int64_t timeout_ms) {
  return audience_of_key(config, timeout_ms, config.nodes.empty() ? nullptr : config.nodes.front().access_key);
}

facts::Audience signers_audience(const ClientConfig& config, std::int64_t timeout_ms, const Signer& signer,
                                 const Digest& chain_id) {
  if (!needs_pin_for_each_signature(*signer.key))
    return audience_of_key(config, timeout_ms, std::make_shared<const AccessKey>(signer.party, *signer.key, chain_id));
  const AccessKey* configured = config.nodes.empty() ? nullptr : config.nodes.front().access_key.get();
  if (configured != nullptr && configured->party() == signer.party && configured->is_governments())
    return office_audience(config, timeout_ms);
  return {.messages = [](const auto&) { return fail(Reason::UNAVAILABLE, "remarks", "no key signs an access token"); }};
}

}  // namespace kimberlite::cli
