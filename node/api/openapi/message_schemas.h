// The JSON schemas of events, records and responses in the OpenAPI document. Pure; thread-safe.
#pragma once

#include <google/protobuf/descriptor.h>

#include <boost/json.hpp>
#include <span>
#include <string>
#include <string_view>

namespace kimberlite::api {

/// The texts of schemas/*.json, which have the schemas without a protobuf message. The build embeds them.
extern const std::span<const std::string_view> kSchemaFiles;

/// Returns the schemas by name. Most are generated from the protobuf schema.
boost::json::object message_schemas();
/// Returns the name of a protobuf message's schema.
std::string schema_name(const google::protobuf::Descriptor& type);
/// Returns a reference to the schema with this name.
boost::json::object schema_reference(std::string_view schema);

}  // namespace kimberlite::api
