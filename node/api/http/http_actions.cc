#include "node/api/http/http_actions.h"

#include <boost/json.hpp>
#include <optional>
#include <string>
#include <utility>

#include "kimberlite/v1/state.pb.h"
#include "node/api/http/http_values.h"
#include "node/guidance/actions.h"
#include "node/guidance/next_block.h"
#include "node/ledger/state_key.h"
#include "node/tables/query.h"
#include "proto/base/encoding.h"

namespace kimberlite::api {

namespace json = boost::json;

ApiResponse handle_actions(const HttpBackend& backend, const ApiRequest& request) {
  const auto query = tables::parse_query(request.target);
  if (!query) return error_response(query.error());
  std::string record;
  std::string hex;
  for (const tables::Condition& condition : query->conditions) {
    if (condition.column != "record" && condition.column != "key")
      return error_response(
          {Reason::BAD_REQUEST, condition.column,
           "unknown parameter. Use only record and key, as in /v1/actions?record=certificate/NUMBER&key=HEX."});
    (condition.column == "record" ? record : hex) = condition.value;
  }
  const auto snapshot = backend.snapshot();
  std::optional<std::string> value;
  const auto check_access = [&](const access::Reader& identity) -> Result<void> {
    if (!hex.empty()) TRY(access::may_dry_run(identity, hex));
    TRY_ASSIGN(auto shown, access::redacted_record(identity, record, snapshot->get(record)));
    value = std::move(shown);
    return {};
  };
  const auto reader = backend.authorize(request.caller, check_access);
  if (!reader) return error_response(reader.error());
  if (!value)
    return error_response(
        {Reason::NOT_FOUND, "record",
         "the ledger has no record with this key. Check the record's key, which has a form such as participant/BW."});
  const auto bytes = from_hex(hex);
  const auto key = bytes ? PublicKey::from_bytes(*bytes) : std::nullopt;
  if (!hex.empty() && !key)
    return error_response({Reason::BAD_REQUEST, "key", "expected a public key of 64 hex digits"});

  json::array next;
  v1::CertificateRecord certificate;
  if (record.starts_with(ledger::key_of<v1::CertificateRecord>()) && certificate.ParseFromString(*value))
    for (const guidance::DueStep& step :
         guidance::next_steps(certificate, guidance::unconnected_sides(*snapshot, certificate)))
      next.push_back(json::object{{"event", step.event->name}, {"participant", step.party}, {"duty", step.duty}});
  ValueOpener open;
  if (certificate.has_declared_value() && access::may_open_values(*reader, certificate)) open = node_opener(backend);
  const auto status = backend.status();
  if (!status) return error_response(status.error());
  const auto place =
      guidance::next_block(TimeMs{status->ledger_time_ms()}, TimeMs{status->block_time_ms()}, Epoch{status->epoch()});
  json::array actions;
  if (key)
    for (guidance::Action& action : guidance::actions_on(*snapshot, place, record, *key, open))
      actions.push_back(json::object{{"event", action.event->name},
                                     {"values", std::move(action.values)},
                                     {"missing", json::array(action.missing.begin(), action.missing.end())},
                                     {"decided", action.is_decided}});
  const json::object response{{"record", record}, {"next", std::move(next)}, {"actions", std::move(actions)}};
  return ApiResponse{200, "application/json", kCacheRevalidate, false, json::serialize(response) + "\n"};
}

}  // namespace kimberlite::api
