// Generates the OpenAPI 3.0 document for /v1/ from the protobuf schema. Pure; thread-safe.
#pragma once

#include <boost/json.hpp>
#include <string_view>

namespace kimberlite::api {

inline constexpr std::string_view kOpenApiPath = "/v1/openapi";

boost::json::object openapi_document();

}  // namespace kimberlite::api
