#include "node/api/http/http_ledger.h"

#include <qrencode.h>

#include <boost/json.hpp>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "kimberlite/v1/envelope.pb.h"
#include "node/access/refusal.h"
#include "node/api/http/http_completion.h"
#include "node/api/http/http_concerns.h"
#include "node/api/http/http_custody.h"
#include "node/api/http/http_guidance.h"
#include "node/api/http/http_notes.h"
#include "node/api/http/http_office.h"
#include "node/api/http/http_register.h"
#include "node/api/http/http_trade_draft.h"
#include "node/api/http/http_values.h"
#include "node/api/http/respond_blocking.h"
#include "node/api/ledger_messages.h"
#include "node/api/openapi/openapi.h"
#include "node/guidance/dry_run.h"
#include "node/guidance/next_block.h"
#include "node/ledger/rules.h"
#include "node/tables/query.h"
#include "proto/base/encoding.h"
#include "proto/base/json_object.h"
#include "proto/base/printable.h"
#include "proto/base/stale_node.h"
#include "proto/messages/envelope.h"
#include "proto/messages/strict.h"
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

ApiResponse handle_status(const HttpBackend& backend, const ApiRequest& request) {
  return respond_blocking(backend.status, [&](const v1::GetStatusResponse& status) {
    json::object object = message_to_json(status, all_fields(status));
    object["operator_contact"] = backend.operator_contact;
    object["log_readers"] = is_for_members(*backend.snapshot()) ? "members" : "public";
    add_value_access(backend, request.caller, object);
    return json_response(object);
  });
}

ApiResponse handle_record(const HttpBackend& backend, const ApiRequest& request, const std::string& key) {
  const auto snapshot = backend.snapshot();
  std::optional<std::string> value;
  const auto check_access = [&](const access::Reader& reader) -> Result<void> {
    TRY_ASSIGN(auto shown, redacted_record(reader, key, snapshot->get(key)));
    value = std::move(shown);
    return {};
  };
  if (const auto reader = backend.authorize(request.caller, check_access); !reader)
    return error_response(reader.error());
  if (!value) return error_response({Reason::NOT_FOUND, key, "the ledger has no record with this key"});
  const auto record = parse_state_value(key, *value);
  if (!record) return error_response(record.error());
  return json_response({{"key", key}, {"height", snapshot->tip().height.value}, {"record", record_to_json(**record)}});
}

ApiResponse handle_proof(const HttpBackend& backend, const ApiRequest& request, const std::string& key) {
  const auto at = backend.snapshot();
  const auto check_access = [&](const access::Reader& reader) { return may_read_record(reader, key, at->get(key)); };
  const auto reader = backend.authorize(request.caller, check_access);
  if (!reader) return error_response(reader.error());
  const auto prove = [&]() -> Result<v1::StateProof> {
    TRY_ASSIGN(const bool with_related, wants_related_records(request));
    TRY_ASSIGN(v1::StateProof proof, backend.prove(*at, key));
    if (with_related) add_related(*at, *reader, proof);
    return proof;
  };
  return respond_blocking(prove, [](const v1::StateProof& proof) {
    return ApiResponse{200, "application/octet-stream", kCacheRevalidate, false, serialize_canonical(proof)};
  });
}

const auto kAsJson = [](const auto& message) { return json_response(message_to_json(message)); };

/// Returns true if the client requested HTTP status 422 for refused envelopes, with "/v1/envelope?refused=422".
Result<bool> wants_422_for_refusal(const std::string& target) {
  TRY_ASSIGN(const auto query, tables::parse_query(target));
  if (query.conditions.empty()) return false;
  const auto& [name, value, kind] = query.conditions.front();
  if (name == "refused" && (value == "200" || value == "422")) return value == "422";
  return fail(Reason::BAD_REQUEST, "refused",
              "expected refused=200 or refused=422. This parameter selects the HTTP status that the node returns for a "
              "rejected envelope.");
}

ApiResponse handle_envelope(const HttpBackend& backend, const ApiRequest& request, std::string_view id) {
  constexpr unsigned kUnprocessable = 422;
  const auto wants = wants_422_for_refusal(request.target);
  if (!wants) return error_response(wants.error());
  const auto format_response = [&](const auto& response) {
    ApiResponse http_response = kAsJson(response);
    if (*wants && response.outcome() == v1::OUTCOME_REFUSED) http_response.status = kUnprocessable;
    return http_response;
  };
  if (request.is_post) return respond_blocking([&] { return backend.submit(request.body); }, format_response);
  const auto digest = Digest::from_hex(id);
  if (!digest) return error_response({Reason::BAD_REQUEST, "envelope", "expected an envelope id of 64 hex digits"});
  return respond_blocking([&] { return backend.find(*digest); }, format_response);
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

ApiResponse handle_envelopes(const HttpBackend& backend, const ApiRequest& request) {
  const auto submit = [&]() -> Result<std::vector<v1::SubmitResponse>> {
    TRY_ASSIGN(const auto envelopes, read_envelopes(request.body));
    return backend.submit_many(envelopes);
  };
  return respond_blocking(submit, [](const std::vector<v1::SubmitResponse>& responses) {
    json::array list;
    for (const v1::SubmitResponse& response : responses) list.push_back(message_to_json(response));
    return json_response({{"envelopes", std::move(list)}});
  });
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

bool is_dry_run_path(std::string_view path) {
  return path == kDryRunPath || path == kDryRunAliasPath;
}

ApiResponse handle_dry_run(const HttpBackend& backend, const ApiRequest& request) {
  const auto query = tables::parse_query(request.target);
  if (!query) return error_response(query.error());
  const std::string key = query->conditions.empty() ? "" : query->conditions.front().value;
  const auto reader = backend.authorize(
      request.caller, [&](const access::Reader& caller_identity) { return access::may_dry_run(caller_identity, key); });
  if (!reader) return error_response(reader.error());
  const auto envelope = unsigned_envelope(request.body, key);
  if (!envelope) return error_response(envelope.error());
  return respond_blocking(backend.status, [&](const v1::GetStatusResponse& status) {
    const auto snapshot = backend.snapshot();
    const auto place =
        guidance::next_block(TimeMs{status.ledger_time_ms()}, TimeMs{status.block_time_ms()}, Epoch{status.epoch()});
    const auto applied = guidance::dry_run(*snapshot, place, backend.genesis_time, **envelope);
    if (!applied) {
      if (!status.progressing()) return error_response(stale_node_error(status.why()));
      const ledger::Refusal refusal =
          access::redacted_refusal(*snapshot, snapshot->tip().block_time_ms, **envelope, applied.error());
      json::object result{{"reason", reason_name(refusal.reason)},
                          {"field", printable(refusal.field)},
                          {"message", printable(refusal.message)}};
      result["refusal"] = json::object(result);
      result["accepted"] = false;
      return json_response(result);
    }
    json::object records;
    for (const auto& [name, value] : applied->changes) {
      const auto shown = redacted_record(*reader, name, value);
      if (!shown || !*shown) continue;
      if (const auto record = parse_state_value(name, **shown)) records[name] = record_to_json(**record);
    }
    return json_response({{"accepted", true}, {"records", std::move(records)}});
  });
}

ApiResponse handle_qr_code(const ApiRequest& request) {
  constexpr std::size_t kTextMax = 1'000;
  constexpr int kQuiet = 4;  // width of the blank margin that scanners need, in modules
  const auto query = tables::parse_query(request.target);
  const std::string text = query && !query->conditions.empty() ? query->conditions.front().value : "";
  if (text.empty() || text.size() > kTextMax || text.find('\0') != std::string::npos)
    return error_response(
        {Reason::BAD_REQUEST, "text", "expected 1 to 1,000 bytes of text, as in /v1/code?text=BW-0002601"});
  const std::unique_ptr<QRcode, decltype(&QRcode_free)> code(QRcode_encodeString8bit(text.c_str(), 0, QR_ECLEVEL_M),
                                                             QRcode_free);
  if (!code) return error_response({Reason::UNAVAILABLE, "text", "the node could not generate the QR code"});
  const std::string size = std::to_string(code->width + 2 * kQuiet);
  std::string drawing =
      "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 " + size + " " + size +
      "\" shape-rendering=\"crispEdges\"><rect width=\"100%\" height=\"100%\" fill=\"#fff\"/><path d=\"";
  for (int row = 0; row < code->width; ++row)
    for (int column = 0; column < code->width; ++column)
      if ((code->data[row * code->width + column] & 1) != 0)
        drawing += "M" + std::to_string(column + kQuiet) + " " + std::to_string(row + kQuiet) + "h1v1h-1z";
  // Forbid caching: the URL contains the certificate's contents.
  return {200, "image/svg+xml", "no-store", false, drawing + "\"/></svg>\n"};
}

}  // namespace

bool accepts_post(std::string_view path) {
  return path == kEnvelopePath || path == kEnvelopesPath || is_dry_run_path(path) || path == kCompletePath ||
         path == kRegisterPath || path == kNotesPath || is_office_post_path(path);
}

std::optional<ApiResponse> handle_ledger_request(const HttpBackend& backend, const ApiRequest& request,
                                                 std::string_view path) {
  constexpr std::string_view kRecords = "/v1/record/";
  constexpr std::string_view kProofs = "/v1/proof/";
  if (path == "/v1/status") return handle_status(backend, request);
  if (path.starts_with(kOpeningPrefix)) return handle_opening(backend, request, path.substr(kOpeningPrefix.size()));
  if (is_dry_run_path(path) && request.is_post) return handle_dry_run(backend, request);
  if (path == kCompletePath && request.is_post) return handle_completion(backend, request);
  if (path == kRegisterPath && request.is_post) return handle_register(backend, request);
  if (path == kEnvelopesPath && request.is_post) return handle_envelopes(backend, request);
  if (path.starts_with(kCustodyPrefix)) return handle_custody(backend, request, path.substr(kCustodyPrefix.size()));
  if (path == kTradeDraftPath) return handle_trade_draft(backend, request);
  if (path == kNotesPath) return handle_notes(backend, request);
  if (path.starts_with(kOfficePrefix)) return handle_office(backend, request);
  if (path == kConcernsPath) return handle_concerns(backend, request);
  if (path == kActionsPath) return handle_actions(backend, request);
  if (path == "/v1/code") return handle_qr_code(request);
  if (path == "/v1/schema") {
    static const ApiResponse kSchema = json_response(schema_to_json());
    return kSchema;
  }
  if (path == kOpenApiPath) return ApiResponse{200, "application/json", kCacheRevalidate, false, openapi_document()};
  if (path.starts_with(kEnvelopePath)) {
    path.remove_prefix(kEnvelopePath.size());
    if (path.empty() || path.starts_with('/'))
      return handle_envelope(backend, request, path.substr(path.empty() ? 0 : 1));
  }
  const bool record = path.starts_with(kRecords);
  if (!record && !path.starts_with(kProofs)) return std::nullopt;
  const std::string key(path.substr(record ? kRecords.size() : kProofs.size()));
  if (key.empty() || key.size() > kKeyBytesMax) return error_response({Reason::BAD_REQUEST, "key", kKeyLengthMessage});
  return record ? handle_record(backend, request, key) : handle_proof(backend, request, key);
}

}  // namespace kimberlite::api
