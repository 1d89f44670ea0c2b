#include "node/api/http/http_ledger.h"

#include <qrencode.h>

#include <array>
#include <boost/json.hpp>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "kimberlite/v1/envelope.pb.h"
#include "node/access/refusal.h"
#include "node/api/http/http_custody.h"
#include "node/api/http/http_values.h"
#include "node/api/ledger_messages.h"
#include "node/api/openapi/openapi.h"
#include "node/ledger/rules.h"
#include "node/prepare/dry_run.h"
#include "node/prepare/next_block.h"
#include "node/tables/query.h"
#include "proto/base/encoding.h"
#include "proto/base/json_object.h"
#include "proto/base/stale_node.h"
#include "proto/messages/envelope.h"
#include "proto/messages/strict.h"
#include "proto/text/error_json.h"
#include "proto/text/message_json.h"
#include "proto/text/record_json.h"
#include "proto/text/schema_json.h"

namespace kimberlite::api {
namespace {

namespace json = boost::json;

/// Returns the numbers of all fields of `message`. Used to include zero-valued fields in JSON.
std::vector<int> all_fields(const google::protobuf::Message& message) {
  std::vector<int> numbers;
  for (int index = 0; index < message.GetDescriptor()->field_count(); ++index)
    numbers.push_back(message.GetDescriptor()->field(index)->number());
  return numbers;
}

/// Converts an envelope's outcome to JSON. A final one always has its `log_index`, which is 0 for the log's first
/// entry.
template <typename Response>
json::object outcome_to_json(const Response& response) {
  if (response.outcome() != v1::OUTCOME_FINAL) return message_to_json(response);
  return message_to_json(response, std::array<int, 1>{Response::kLogIndexFieldNumber});
}

/// Returns true if the client requested HTTP status 422 for refused envelopes, with "/v1/envelope?refused=422".
Result<bool> wants_422_for_refusal(const std::string& target) {
  TRY_ASSIGN(const auto query, tables::parse_query(target));
  if (query.conditions.empty()) return false;
  const auto& [name, value, kind] = query.conditions.front();
  if (name == "refused" && (value == "200" || value == "422")) return value == "422";
  return fail(Reason::BAD_REQUEST, "refused", "expected refused=200 or refused=422",
              "This parameter selects the HTTP status that the node returns for a rejected envelope.");
}

/// Decodes the signed envelopes in a body of the form {"envelopes": [BASE64, ...]}.
Result<std::vector<std::string>> read_envelopes(const std::string& body) {
  TRY_ASSIGN(auto object, parse_object(body, "body"));
  const auto* list = object.if_contains("envelopes");
  if (list == nullptr || !list->is_array())
    return fail(Reason::BAD_REQUEST, "envelopes", "expected a list of signed envelopes, each in base64");
  std::vector<std::string> envelopes;
  for (const json::value& one : list->get_array()) {
    auto bytes = from_base64(one.is_string() ? std::string_view(one.get_string()) : "?");
    if (!bytes)
      return fail(Reason::BAD_REQUEST, "envelopes[" + std::to_string(envelopes.size()) + "]",
                  "expected a signed envelope in padded base64");
    envelopes.push_back(*std::move(bytes));
  }
  return envelopes;
}

/// Parses an envelope payload and returns it as if `key` (in hex) had signed it.
Result<EnvelopePtr> unsigned_envelope(const std::string& payload, std::string_view key) {
  const auto bytes = from_hex(key);
  const auto signer = bytes ? PublicKey::from_bytes(*bytes) : std::nullopt;
  if (!signer)
    return fail(Reason::BAD_REQUEST, "key",
                "expected the signer's public key (64 hex digits), as in /v1/dry-run?key=HEX");
  auto envelope = std::make_unique<v1::Envelope>();
  TRY(parse_strict(payload, *envelope));
  TRY(check_envelope_shape(*envelope));
  return std::make_shared<const OpenedEnvelope>(std::string(), Digest{}, *signer, std::move(envelope));
}

Result<void> check_key_length(std::string_view key) {
  if (key.empty() || key.size() > kKeyBytesMax) return fail(Reason::BAD_REQUEST, "key", kKeyLengthMessage);
  return {};
}

}  // namespace

Result<ApiResponse> handle_status(const HttpBackend& backend, const ApiRequest& request) {
  TRY_ASSIGN(const auto status, backend.status());
  json::object object = message_to_json(status, all_fields(status));
  object["operator_contact"] = backend.operator_contact;
  object["log_readers"] = is_for_members(*backend.snapshot()) ? "members" : "public";
  add_value_access(backend, request.caller, object);
  return json_response(object);
}

Result<ApiResponse> handle_record(const HttpBackend& backend, const ApiRequest& request, std::string_view name) {
  TRY(check_key_length(name));
  const std::string key(name);
  const auto snapshot = backend.snapshot();
  std::optional<std::string> value;
  const auto check_access = [&](const access::Reader& reader) -> Result<void> {
    TRY_ASSIGN(value, redacted_record(reader, key, snapshot->get(key), &*snapshot));
    return {};
  };
  TRY(backend.authorize(request.caller, check_access));
  if (!value) return fail(Reason::NOT_FOUND, key, "the ledger has no record with this key");
  TRY_ASSIGN(const auto record, parse_state_value(key, *value));
  return json_response({{"key", key}, {"height", snapshot->tip().height.value}, {"record", record_to_json(*record)}});
}

Result<ApiResponse> handle_proof(const HttpBackend& backend, const ApiRequest& request, std::string_view name) {
  TRY(check_key_length(name));
  const std::string key(name);
  const auto at = backend.snapshot();
  const auto check_access = [&](const access::Reader& reader) {
    return may_read_record(reader, key, at->get(key), &*backend.snapshot());
  };
  TRY_ASSIGN(const auto reader, backend.authorize(request.caller, check_access));
  TRY_ASSIGN(const auto with_related, wants_related_records(request));
  TRY_ASSIGN(auto proof, backend.prove(*at, key));
  if (with_related) add_related(*at, reader, proof);
  return ApiResponse{200, "application/octet-stream", kCacheRevalidate, false, serialize_canonical(proof)};
}

Result<ApiResponse> handle_envelope(const HttpBackend& backend, const ApiRequest& request, std::string_view id) {
  constexpr unsigned kUnprocessable = 422;
  TRY_ASSIGN(const auto wants, wants_422_for_refusal(request.target));
  const auto format_response = [&](const auto& response) {
    if (!response) return error_response(response.error());
    ApiResponse http_response = json_response(outcome_to_json(*response));
    if (wants && response->outcome() == v1::OUTCOME_REFUSED) http_response.status = kUnprocessable;
    return http_response;
  };
  if (request.is_post) return format_response(backend.submit(request.body));
  const auto digest = Digest::from_hex(id);
  if (!digest) return fail(Reason::BAD_REQUEST, "envelope", "expected an envelope id of 64 hex digits");
  return format_response(backend.find(*digest));
}

Result<ApiResponse> handle_envelopes(const HttpBackend& backend, const ApiRequest& request) {
  TRY_ASSIGN(const auto envelopes, read_envelopes(request.body));
  TRY_ASSIGN(const auto responses, backend.submit_many(envelopes));
  json::array list;
  for (const v1::SubmitResponse& response : responses) list.push_back(outcome_to_json(response));
  return json_response({{"envelopes", std::move(list)}});
}

Result<ApiResponse> handle_dry_run(const HttpBackend& backend, const ApiRequest& request) {
  TRY_ASSIGN(const auto query, tables::parse_query(request.target));
  const std::string key = query.conditions.empty() ? "" : query.conditions.front().value;
  TRY_ASSIGN(const auto reader, backend.authorize(request.caller, [&](const access::Reader& caller_identity) {
    return access::may_dry_run(caller_identity, key);
  }));
  TRY_ASSIGN(const auto envelope, unsigned_envelope(request.body, key));
  TRY_ASSIGN(const auto status, backend.status());
  const auto snapshot = backend.snapshot();
  const auto place =
      prepare::next_block(TimeMs{status.ledger_time_ms()}, TimeMs{status.block_time_ms()}, Epoch{status.epoch()});
  const auto applied = prepare::dry_run(*snapshot, place, backend.genesis_time, *envelope);
  if (!applied) {
    if (!status.progressing()) return error_response(stale_node_error(status.why()));
    const ledger::Refusal refusal =
        access::redacted_refusal(*snapshot, snapshot->tip().block_time_ms, *envelope, applied.error());
    json::object result = error_to_json({refusal.reason, refusal.field, refusal.message});
    result["refusal"] = json::object(result);
    result["accepted"] = false;
    return json_response(result);
  }
  json::object records;
  for (const auto& [name, value] : applied->changes) {
    const auto shown = redacted_record(reader, name, value);
    if (!shown || !*shown) continue;
    if (const auto record = parse_state_value(name, **shown)) records[name] = record_to_json(**record);
  }
  return json_response({{"accepted", true}, {"records", std::move(records)}});
}

Result<ApiResponse> handle_qr_code(const HttpBackend& /*backend*/, const ApiRequest& request) {
  constexpr std::size_t kTextMax = 1'000;
  constexpr int kQuiet = 4;  // width of the blank margin that scanners need, in modules
  const auto query = tables::parse_query(request.target);
  const std::string text = query && !query->conditions.empty() ? query->conditions.front().value : "";
  if (text.empty() || text.size() > kTextMax || text.find('\0') != std::string::npos)
    return fail(Reason::BAD_REQUEST, "text", "expected 1 to 1,000 bytes of text, as in /v1/code?text=BW-0002601");
  const std::unique_ptr<QRcode, decltype(&QRcode_free)> code(QRcode_encodeString8bit(text.c_str(), 0, QR_ECLEVEL_M),
                                                             QRcode_free);
  if (!code) return fail(Reason::UNAVAILABLE, "text", "the node could not generate the QR code");
  const std::string size = std::to_string(code->width + 2 * kQuiet);
  std::string drawing =
      "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 " + size + " " + size +
      "\" shape-rendering=\"crispEdges\"><rect width=\"100%\" height=\"100%\" fill=\"#fff\"/><path d=\"";
  for (int row = 0; row < code->width; ++row)
    for (int column = 0; column < code->width; ++column)
      if ((code->data[row * code->width + column] & 1) != 0)
        drawing += "M" + std::to_string(column + kQuiet) + " " + std::to_string(row + kQuiet) + "h1v1h-1z";
  // Forbid caching: the URL contains the certificate's contents.
  return ApiResponse{200, "image/svg+xml", "no-store", false, drawing + "\"/></svg>\n"};
}

Result<ApiResponse> handle_schema(const HttpBackend& /*backend*/, const ApiRequest& /*request*/) {
  static const ApiResponse kSchema = json_response(schema_to_json());
  return kSchema;
}

Result<ApiResponse> handle_openapi(const HttpBackend& /*backend*/, const ApiRequest& /*request*/) {
  return ApiResponse{200, "application/json", kCacheRevalidate, false, openapi_document()};
}

}  // namespace kimberlite::api
