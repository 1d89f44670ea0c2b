// Generates the OpenAPI 3.0 document for /v1/ from the protobuf schema and the query tables' schema. Thread-safe.
#pragma once

#include <string>
#include <string_view>

#include "proto/base/error.h"

namespace kimberlite::api {

inline constexpr std::string_view kOpenApiPath = "/v1/openapi";

/// Returns the document as JSON. The first call builds it.
const std::string& openapi_document();

/// Fails with BAD_REQUEST if `target` repeats a query parameter, or has one that the document does not list for a GET
/// of its path. It accepts every path that is not literally in the document, and every table.
Result<void> check_documented_parameters(std::string_view target);

}  // namespace kimberlite::api
