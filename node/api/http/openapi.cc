#include "node/api/http/openapi.h"

#include <array>
#include <ranges>
#include <string>
#include <utility>

#include "kimberlite/v1/service.pb.h"
#include "node/api/http/http_ledger.h"
#include "proto/base/release.h"
#include "proto/schema.h"
#include "proto/text/message_json.h"

namespace kimberlite::api {
namespace {

namespace json = boost::json;
using google::protobuf::Descriptor;
using google::protobuf::FieldDescriptor;

/// One HTTP operation in the OpenAPI document. `request_type` and `response_type` each hold a media type or the name of
/// a JSON schema, or are empty if there is no body.
struct Operation {
  std::string_view method;
  std::string_view path;
  std::string_view summary;
  std::string_view query;  ///< space-separated parameter names; a trailing "!" marks a required parameter
  std::string_view request_type;
  std::string_view response_type;
};

constexpr std::string_view kAnyJson = "application/json";
constexpr std::string_view kAnyBytes = "application/octet-stream";

constexpr std::array kOperations{
    Operation{"get", "/v1/", "List the tables and their columns", "", "", "Rows"},
    Operation{"get", "/v1/{table}", "Query a table; any column name can be used as a parameter to filter the rows",
              "order limit offset sums wait_for format", "", "Rows"},
    Operation{"get", "/v1/check",
              "Check whether a certificate is genuine and currently valid for shipment, by its printed number or by "
              "the id of its record, such as AO-0000123-IN. The token in a receipt's QR code also reveals the "
              "importing trader and the weights",
              "number! carats receipt_token", "", "Rows"},
    Operation{"get", "/v1/status", "Get the status of the node and its network", "", "", "GetStatusResponse"},
    Operation{"get", "/v1/blocks",
              "List the final blocks below a height, newest first; only for readers who see every event",
              "before limit", "", "Blocks"},
    Operation{"get", "/v1/block/{height_or_digest}", "Get a final block; only for readers who see every event", "", "",
              "Block"},
    Operation{"get", "/v1/epochs", "List the epochs below a number with their validators, newest first", "before limit",
              "", "Epochs"},
    Operation{"get", "/v1/epoch/{epoch}", "Get an epoch's validators, and how the epoch ended", "", "", "Epoch"},
    Operation{"get", "/v1/misbehaviour",
              "List the conflicting votes and checkpoints that this node has seen, and those reported on the ledger if "
              "the reader may see them",
              "", "", "Misbehaviour"},
    Operation{"get", "/v1/record/{kind}/{id}",
              "Get a ledger record, such as certificate/BW-0000001 or certificate/AO-0000123-IN; "
              "recordings/AO-0000123 lists the ids for a printed number",
              "", "", "RecordAnswer"},
    Operation{"get", "/v1/proof/{kind}/{id}", "Get the proof of a ledger record, as a StateProof protobuf message", "",
              "", kAnyBytes},
    Operation{"get", "/v1/custody/{number}",
              "Get the evidence file for a certificate's chain of custody, as a CustodyEvidence protobuf message", "",
              "", kAnyBytes},
    Operation{"get", "/v1/opening/{number}",
              "Get the decrypted values of a certificate and their seeds, on a network with confidential values; only "
              "for the node's own government, and for its traders whom the certificate names",
              "", "", "Opening"},
    Operation{"get", "/v1/document/{document}",
              "Download the file of a document, named PARTY-DIGEST, if your key is in its audience. The header "
              "Kimberlite-Copies has the number of nodes that are known to have the file",
              "", "", kAnyBytes},
    Operation{"put", "/v1/document/{document}",
              "Upload a file of your own party, before you submit document.add or to repair a missing file", "",
              kAnyBytes, kAnyJson},
    Operation{"post", "/v1/envelope", "Submit a SignedEnvelope protobuf message and wait for its outcome", "",
              kAnyBytes, "SubmitResponse"},
    Operation{"get", "/v1/envelope/{id}", "Get the outcome of a submitted envelope", "", "", "GetEnvelopeResponse"},
    Operation{"post", "/v1/envelopes", "Submit several signed envelopes, each in base64", "", "Envelopes",
              "EnvelopesAnswer"},
    Operation{"get", "/v1/log",
              "Stream log entries as server-sent events, from the given index or else from the end of the log", "from",
              "", "text/event-stream"},
    Operation{"post", kDryRunPath, "Check whether the ledger would accept an unsigned Envelope, without storing it",
              "key!", kAnyBytes, kAnyJson},
    Operation{"post", kDryRunAliasPath, "Deprecated alias of /v1/dry-run", "key!", kAnyBytes, kAnyJson},
    Operation{"get", "/v1/actions", "List the next steps for a record, and the events that a key may sign on it",
              "record! key", "", kAnyJson},
    Operation{
        "post", "/v1/complete",
        "Fill in the default values of events, and the ids of recorded certificates, before they are signed. On a "
        "network with confidential values, also encrypt their prices; send prices only to your own node",
        "", "Typed", "Completed"},
    Operation{"get", "/v1/trade-draft",
              "Draft the events that publish a quarter's totals, on a network with confidential values; only for the "
              "node's own government",
              "period! disclose", "", kAnyJson},
    Operation{"post", "/v1/register", "Convert a register (an office's spreadsheet) to events", "", kAnyBytes,
              kAnyJson},
    Operation{"get", "/v1/office-notes", "List an office's private notes on a certificate or a key, or its drafts",
              "about!", "", kAnyJson},
    Operation{"post", "/v1/office-notes", "Add or remove a private note or photograph", "", kAnyJson, kAnyJson},
    Operation{"get", "/v1/office/companies", "List the companies of this node's traders; a trader gets only its own",
              "", "", kAnyJson},
    Operation{"post", "/v1/office/companies", "Add or change a company", "", kAnyJson, kAnyJson},
    Operation{"get", "/v1/office/foreign-parties",
              "Get the consignees or consignors of certificates, whose numbers are separated by commas", "numbers!", "",
              kAnyJson},
    Operation{"post", "/v1/office/foreign-parties", "Store a certificate's consignee or consignor", "", kAnyJson,
              kAnyJson},
    Operation{"get", "/v1/office/invitations", "List the invitations to traders", "", "", kAnyJson},
    Operation{"post", "/v1/office/invitations", "Invite a company to create a key, or cancel an invitation", "",
              kAnyJson, kAnyJson},
    Operation{"post", "/v1/office/enrolment", "Open an invitation with its token, or submit the trader's new key", "",
              kAnyJson, kAnyJson},
    Operation{"get", "/v1/office/applications", "List the applications for certificates", "id state", "", kAnyJson},
    Operation{"post", "/v1/office/applications",
              "Submit, withdraw, reject or return an application, or reserve its certificate number", "", kAnyJson,
              kAnyJson},
    Operation{"get", "/v1/office/remarks", "List the traders' remarks on a certificate, or all open discrepancies",
              "number", "", kAnyJson},
    Operation{"post", "/v1/office/remarks", "Send a remark, or close a discrepancy", "", kAnyJson, kAnyJson},
    Operation{"get", "/v1/code", "Render a text as a QR code", "text!", "", "image/svg+xml"},
    Operation{"get", "/v1/schema", "Get the definitions of all events, records, states and verdicts", "", "", kAnyJson},
    Operation{"get", kOpenApiPath, "Get this OpenAPI document", "", "", kAnyJson},
};

/// JSON schemas that have no corresponding protobuf message.
constexpr std::string_view kOwnSchemas = R"({
  "Rows": {"type": "object", "properties": {
    "columns": {"type": "array", "items": {"type": "string"}},
    "rows": {"type": "array", "items": {"type": "object", "additionalProperties": true}},
    "more": {"type": "boolean"}, "next": {"type": "string"},
    "height": {"type": "integer", "format": "int64"}, "time": {"type": "string"}}},
  "Refusal": {"type": "object", "properties": {
    "reason": {"type": "string"}, "field": {"type": "string"}, "message": {"type": "string"},
    "refusal": {"$ref": "#/components/schemas/RefusalDetail"}}},
  "RecordAnswer": {"type": "object", "properties": {
    "key": {"type": "string"}, "height": {"type": "integer", "format": "int64"},
    "record": {"$ref": "#/components/schemas/Record"}}},
  "Block": {"type": "object", "properties": {
    "height": {"type": "integer", "format": "int64"}, "digest": {"type": "string"}, "parent": {"type": "string"},
    "time": {"type": "string", "format": "date-time"}, "epoch": {"type": "integer", "format": "int64"},
    "view": {"type": "integer", "format": "int64"}, "proposer": {"type": "string"},
    "first_index": {"type": "integer", "format": "int64"}, "envelopes": {"type": "integer", "format": "int64"},
    "state_root": {"type": "string"}, "events_root": {"type": "string"}, "ends_epoch": {"type": "boolean"},
    "recovery": {"type": "boolean", "description": "true if a disaster recovery created this block"}}},
  "Blocks": {"type": "object", "properties": {
    "height": {"type": "integer", "format": "int64", "description": "the node's final height"},
    "blocks": {"type": "array", "items": {"$ref": "#/components/schemas/Block"}}}},
  "Epoch": {"type": "object", "description": "The last four fields are set once the epoch has ended", "properties": {
    "epoch": {"type": "integer", "format": "int64"},
    "validators": {"type": "array", "items": {"type": "object", "properties": {
      "participant": {"type": "string"}, "node_key": {"type": "string"}}}},
    "first_height": {"type": "integer", "format": "int64"}, "last_height": {"type": "integer", "format": "int64"},
    "ended": {"type": "string", "format": "date-time"},
    "recovery": {"type": "boolean", "description": "true if root keys ended the epoch in a disaster recovery"},
    "signers": {"type": "array", "items": {"type": "string"}}}},
  "Epochs": {"type": "object", "properties": {
    "epoch": {"type": "integer", "format": "int64", "description": "the current epoch"},
    "epochs": {"type": "array", "items": {"$ref": "#/components/schemas/Epoch"}}}},
  "Misbehaviour": {"type": "object", "properties": {
    "evidence": {"type": "array", "items": {"type": "object", "properties": {
      "participant": {"type": "string"}, "node_key": {"type": "string"},
      "kind": {"type": "string", "enum": ["votes", "checkpoints"]},
      "epoch": {"type": "integer", "format": "int64"}, "view": {"type": "integer", "format": "int64"},
      "log_size": {"type": "integer", "format": "int64"}, "reported_by": {"type": "string"},
      "at": {"type": "string", "format": "date-time"}, "envelope_id": {"type": "string"}}}},
    "recovery_conflicts": {"type": "integer", "format": "int64"}, "more": {"type": "boolean"}}},
  "Envelopes": {"type": "object", "properties": {
    "envelopes": {"type": "array", "items": {"type": "string", "format": "byte"}}}},
  "EnvelopesAnswer": {"type": "object", "properties": {
    "envelopes": {"type": "array", "items": {"$ref": "#/components/schemas/SubmitResponse"}}}},
  "Opening": {"type": "object", "properties": {
    "number": {"type": "string"},
    "values": {"type": "array", "items": {"type": "object", "properties": {
      "commitment": {"type": "string"}, "seed": {"type": "string"}, "usd": {"type": "string"},
      "lines": {"type": "array", "items": {"type": "string"}}}}}}},
  "Completed": {"type": "object", "properties": {
    "prices_seen_by": {"type": "string"},
    "events": {"type": "array", "items": {"type": "object", "properties": {
      "event": {"type": "object"}, "filled": {"type": "array", "items": {"type": "string"}},
      "doubts": {"type": "array", "items": {"type": "object"}},
      "plaintext": {"type": "object"}, "seed": {"type": "string"}, "dropped": {"type": "string"},
      "on_ledger": {"type": "boolean"}, "refusal": {"$ref": "#/components/schemas/RefusalDetail"}}}}}},
  "Typed": {"type": "object", "properties": {
    "key": {"type": "string"}, "day": {"type": "string", "format": "date"}, "try": {"type": "boolean"},
    "events": {"type": "array", "items": {"$ref": "#/components/schemas/Event"}}}}
})";

json::object reference(std::string_view schema) {
  return {{"$ref", "#/components/schemas/" + std::string(schema)}};
}

void add_schema(const Descriptor& type, json::object& schemas);

json::object value_schema(const FieldDescriptor& field, json::object& schemas) {
  switch (shape_of(field)) {
    case Shape::kHundredths:
      return {{"type", "string"}, {"pattern", R"(^-?\d+\.\d\d$)"}};
    case Shape::kDate:
      return {{"type", "string"}, {"format", "date"}};
    case Shape::kTime:
      return {{"type", "string"}, {"format", "date-time"}};
    case Shape::kPlain:
      break;
  }
  if (const Descriptor* inner = field.message_type()) {
    add_schema(*inner, schemas);
    return reference(inner->name());
  }
  if (const auto* values = field.enum_type()) {
    json::array names;
    for (int index = 0; index < values->value_count(); ++index) names.emplace_back(value_name(*values->value(index)));
    return {{"type", "string"}, {"enum", std::move(names)}};
  }
  if (field.type() == FieldDescriptor::TYPE_BYTES) return {{"type", "string"}, {"pattern", "^([0-9a-f]{2})*$"}};
  if (field.type() == FieldDescriptor::TYPE_STRING) return {{"type", "string"}};
  if (field.type() == FieldDescriptor::TYPE_BOOL) return {{"type", "boolean"}};
  return {{"type", "integer"}, {"format", "int64"}};
}

void add_schema(const Descriptor& type, json::object& schemas) {
  if (schemas.contains(type.name())) return;
  schemas[type.name()] = nullptr;  // placeholder that stops the recursion for self-referential types
  json::object properties;
  for (int index = 0; index < type.field_count(); ++index) {
    const FieldDescriptor& field = *type.field(index);
    if (is_salt(field)) continue;
    json::object schema = value_schema(field, schemas);
    if (field.is_repeated()) schema = {{"type", "array"}, {"items", std::move(schema)}};
    if (const std::string help = help_of(field); !help.empty() && !schema.contains("$ref"))
      schema["description"] = help;
    properties[json_name(field)] = std::move(schema);
  }
  schemas[type.name()] = json::object{{"type", "object"}, {"properties", std::move(properties)}};
}

json::object schemas() {
  json::object all = json::parse(kOwnSchemas).get_object();
  for (const Descriptor* type : {v1::GetStatusResponse::descriptor(), v1::SubmitResponse::descriptor(),
                                 v1::GetEnvelopeResponse::descriptor(), v1::RefusalDetail::descriptor()})
    add_schema(*type, all);
  json::object& status = all.at("GetStatusResponse").at("properties").get_object();
  status["operator_contact"] = json::object{{"type", "string"}};
  status["log_readers"] = json::object{{"type", "string"}, {"enum", json::array{"public", "members"}}};
  status["confidential_values"] = json::object{{"type", "boolean"}};
  status["value_access"] = json::object{{"type", "string"}, {"enum", json::array{"all", "own", "none"}}};
  json::array events;
  for (const EventKind& kind : event_kinds()) {
    add_schema(*kind.type, all);
    const json::object action{{"type", "string"}, {"enum", json::array{kind.name}}};
    const json::object named{
        {"type", "object"}, {"required", json::array{"action"}}, {"properties", json::object{{"action", action}}}};
    events.push_back(json::object{{"description", kind.option->help()},
                                  {"allOf", json::array{named, reference(kind.type->name())}}});
  }
  all["Event"] = json::object{{"oneOf", std::move(events)}};
  json::array records;
  for (const RecordKind& kind : record_kinds()) {
    add_schema(*kind.type, all);
    records.push_back(reference(kind.type->name()));
  }
  all["Record"] = json::object{{"anyOf", std::move(records)}};
  return all;
}

json::object content(std::string_view what) {
  if (what.find('/') == std::string_view::npos) return {{kAnyJson, json::object{{"schema", reference(what)}}}};
  const json::object schema =
      what == kAnyJson ? json::object{{"type", "object"}} : json::object{{"type", "string"}, {"format", "binary"}};
  return {{what, json::object{{"schema", schema}}}};
}

json::object parameter(std::string_view name, std::string_view place, bool required) {
  return {{"name", name}, {"in", place}, {"required", required}, {"schema", json::object{{"type", "string"}}}};
}

json::object operation_to_json(const Operation& operation) {
  json::array parameters;
  for (const auto part : std::views::split(operation.path, '/')) {
    const std::string_view name(part.begin(), part.end());
    if (name.starts_with('{')) parameters.push_back(parameter(name.substr(1, name.size() - 2), "path", true));
  }
  for (const auto part : std::views::split(operation.query, ' ')) {
    std::string_view name(part.begin(), part.end());
    if (name.empty()) continue;
    const bool required = name.ends_with('!');
    if (required) name.remove_suffix(1);
    parameters.push_back(parameter(name, "query", required));
  }
  json::object object{
      {"summary", operation.summary},
      {"parameters", std::move(parameters)},
      {"responses", json::object{{"200", json::object{{"description", "The request succeeded"},
                                                      {"content", content(operation.response_type)}}},
                                 {"default", json::object{{"description", "The request failed, for the reason given"},
                                                          {"content", content("Refusal")}}}}}};
  if (!operation.request_type.empty())
    object["requestBody"] = json::object{{"required", true}, {"content", content(operation.request_type)}};
  if (operation.path == kDryRunAliasPath) object["deprecated"] = true;
  return object;
}

}  // namespace

json::object openapi_document() {
  json::object paths;
  for (const Operation& operation : kOperations) {
    json::value& path = paths[operation.path];
    if (path.is_null()) path = json::object();
    path.get_object()[operation.method] = operation_to_json(operation);
  }
  const json::object bearer_scheme{{"type", "http"},
                                   {"scheme", "bearer"},
                                   {"description", "An access token: a SignedReadPass protobuf message in base64"}};
  return {
      {"openapi", "3.0.3"},
      {"info", json::object{{"title", "Kimberlite"}, {"version", release_version()}}},
      {"security", json::array{json::object(), json::object{{"pass", json::array()}}}},
      {"paths", std::move(paths)},
      {"components", json::object{{"securitySchemes", json::object{{"pass", bearer_scheme}}}, {"schemas", schemas()}}}};
}

}  // namespace kimberlite::api
