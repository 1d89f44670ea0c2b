// Generates the OpenAPI 3.0 document for /v1/ from the protobuf schema and the query tables' schema. Thread-safe.
#pragma once

#include <string>
#include <string_view>

namespace kimberlite::api {

inline constexpr std::string_view kOpenApiPath = "/v1/openapi";

/// Returns the document as JSON. The first call builds it.
const std::string& openapi_document();

}  // namespace kimberlite::api
