// Parses untrusted JSON objects. Thread-safe: pure.
#pragma once

#include <boost/json/object.hpp>
#include <string>
#include <string_view>

#include "proto/base/error.h"

namespace kimberlite {

/// Parses one JSON object. Fails with BAD_REQUEST on a syntax error, on a value that is not an object, and on a
/// duplicate key at any depth. The argument `field` becomes the error's field.
Result<boost::json::object> parse_object(std::string_view text, const std::string& field);

}  // namespace kimberlite
