#include "node/api/openapi/message_schemas.h"

#include <utility>

#include "kimberlite/v1/service.pb.h"
#include "proto/messages/schema.h"
#include "proto/text/message_json.h"

namespace kimberlite::api {
namespace {

namespace json = boost::json;
using google::protobuf::Descriptor;
using google::protobuf::FieldDescriptor;

/// JSON schemas that have no corresponding protobuf message.
constexpr std::string_view kOwnSchemas = R"({
  "Rows": {"type": "object", "properties": {
    "columns": {"type": "array", "items": {"type": "string"}},
    "rows": {"type": "array", "items": {"type": "object", "additionalProperties": true}},
    "more": {"type": "boolean"}, "next": {"type": "string"},
    "height": {"type": "integer", "format": "int64"}, "time": {"type": "string"},
    "concerns": {"type": "array", "description": "only from /v1/check", "items": {"$ref": "#/components/schemas/Concern"}},
    "unchecked": {"type": "array", "description": "only from /v1/check", "items": {"type": "string"}}}},
  "Concern": {"type": "object", "required": ["code", "level", "title", "text", "values"], "properties": {
    "code": {"type": "string"}, "level": {"type": "string", "enum": ["stop", "check", "note"]},
    "title": {"type": "string"}, "text": {"type": "string"}, "values": {"type": "object", "additionalProperties": true},
    "party": {"type": "string"}, "at": {"type": "string", "format": "date-time"}, "source": {"type": "string"},
    "withheld": {"type": "boolean"}}},
  "Concerns": {"type": "object", "required": ["records"], "properties": {
    "height": {"type": "integer", "format": "int64"}, "time": {"type": "string"},
    "records": {"type": "array", "items": {"type": "object", "properties": {
      "number": {"type": "string"}, "concerns": {"type": "array", "items": {"$ref": "#/components/schemas/Concern"}},
      "unchecked": {"type": "array", "items": {"type": "string"}}}}}}},
  "Refusal": {"type": "object", "properties": {
    "reason": {"type": "string"}, "field": {"type": "string"}, "message": {"type": "string"},
    "refusal": {"$ref": "#/components/schemas/RefusalDetail"}}},
  "RecordAnswer": {"type": "object", "properties": {
    "key": {"type": "string"}, "height": {"type": "integer", "format": "int64"},
    "record": {"$ref": "#/components/schemas/AnyRecord"}}},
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
      "event": {"type": "object", "additionalProperties": true}, "filled": {"type": "array", "items": {"type": "string"}},
      "doubts": {"type": "array", "items": {"type": "object", "additionalProperties": true}},
      "concerns": {"type": "array", "items": {"$ref": "#/components/schemas/Concern"}},
      "unchecked": {"type": "array", "items": {"type": "string"}}, "stops": {"type": "array", "items": {"type": "string"}},
      "plaintext": {"type": "object", "additionalProperties": true}, "seed": {"type": "string"}, "dropped": {"type": "string"},
      "plan": {"type": "object", "additionalProperties": true}, "record": {"type": "object", "additionalProperties": true},
      "on_ledger": {"type": "boolean"}, "refusal": {"$ref": "#/components/schemas/RefusalDetail"}}}}}},
  "DryRun": {"type": "object", "required": ["accepted"], "properties": {
    "accepted": {"type": "boolean"},
    "records": {"type": "object", "additionalProperties": {"$ref": "#/components/schemas/AnyRecord"}},
    "reason": {"type": "string"}, "field": {"type": "string"}, "message": {"type": "string"},
    "refusal": {"$ref": "#/components/schemas/RefusalDetail"}}},
  "Actions": {"type": "object", "required": ["record", "next", "actions"], "properties": {
    "record": {"type": "string"},
    "next": {"type": "array", "items": {"type": "object", "properties": {
      "event": {"type": "string"}, "participant": {"type": "string"}, "duty": {"type": "string"}}}},
    "actions": {"type": "array", "items": {"type": "object", "properties": {
      "event": {"type": "string"}, "values": {"type": "object", "additionalProperties": true},
      "missing": {"type": "array", "items": {"type": "string"}}, "decided": {"type": "boolean"}}}}}},
  "Notes": {"type": "object", "required": ["notes"], "properties": {
    "notes": {"type": "array", "items": {"type": "object", "properties": {
      "id": {"type": "integer", "format": "int64"}, "at": {"type": "string", "format": "date-time"},
      "public_key": {"type": "string"}, "text": {"type": "string"}, "picture": {"type": "string", "format": "byte"}}}}}},
  "NoteChange": {"type": "object", "description": "Either a new note, or the id of a note to remove", "properties": {
    "about": {"type": "string"}, "text": {"type": "string"}, "picture": {"type": "string", "format": "byte"},
    "remove": {"type": "integer", "format": "int64"}}},
  "NoteId": {"type": "object", "properties": {"id": {"type": "integer", "format": "int64"}}},
  "Typed": {"type": "object", "properties": {
    "key": {"type": "string"}, "day": {"type": "string", "format": "date"}, "try": {"type": "boolean"},
    "consignee_named": {"type": "boolean"},
    "rows": {"type": "array", "items": {"type": "object", "additionalProperties": true}},
    "events": {"type": "array", "items": {"$ref": "#/components/schemas/Event"}}}}
})";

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
    return schema_reference(schema_name(*inner));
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
  if (schemas.contains(schema_name(type))) return;
  schemas[schema_name(type)] = nullptr;  // placeholder that stops the recursion for self-referential types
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
  schemas[schema_name(type)] = json::object{{"type", "object"}, {"properties", std::move(properties)}};
}

}  // namespace

json::object schema_reference(std::string_view schema) {
  return {{"$ref", "#/components/schemas/" + std::string(schema)}};
}

std::string schema_name(const Descriptor& type) {
  // Some generators declare a TypeScript type for each schema, and Parameters is built into that language.
  return type.name() == "Parameters" ? "NetworkParameters" : type.name();
}

json::object message_schemas() {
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
                                  {"allOf", json::array{named, schema_reference(schema_name(*kind.type))}}});
  }
  all["Event"] = json::object{{"oneOf", std::move(events)}};
  json::array records;
  for (const RecordKind& kind : record_kinds()) {
    add_schema(*kind.type, all);
    records.push_back(schema_reference(schema_name(*kind.type)));
  }
  all["AnyRecord"] = json::object{{"anyOf", std::move(records)}};
  return all;
}

}  // namespace kimberlite::api
