#include "node/api/openapi/message_schemas.h"

#include <utility>

#include "kimberlite/v1/service.pb.h"
#include "proto/base/assert.h"
#include "proto/messages/schema.h"
#include "proto/text/message_json.h"

namespace kimberlite::api {
namespace {

namespace json = boost::json;
using google::protobuf::Descriptor;
using google::protobuf::FieldDescriptor;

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
  if (field.type() == FieldDescriptor::TYPE_BYTES) {
    json::object hex{{"type", "string"}, {"pattern", "^([0-9a-f]{2})*$"}};
    if (field_option(field).form() != v1::FieldOption::EVENT) return hex;
    return {{"anyOf", json::array{schema_reference("Event"), std::move(hex)}}};
  }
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
  json::object all;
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
  for (const std::string_view file : kSchemaFiles) {
    const json::value written = json::parse(file);
    for (const auto& [name, schema] : written.get_object()) {
      KIMBERLITE_ASSERT(!all.contains(name), "each schema has its own name");
      all[name] = schema;
    }
  }
  return all;
}

}  // namespace kimberlite::api
