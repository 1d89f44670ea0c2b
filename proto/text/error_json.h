// Errors as they pass between programs. Thread-safe: pure.
#pragma once

#include <boost/json/object.hpp>
#include <string_view>

#include "proto/base/error.h"

namespace kimberlite {

/// Applies printable() to each text of an explanation.
Explanation printable_explanation(const Explanation& explanation);

/// Sets the key "message" to the whole text, and the key "explanation" to its parts: "cause" and, where they apply,
/// "remedy", "corrections" and "field".
void add_explanation(boost::json::object& object, const Explanation& explanation);

/// Returns an object with "reason", "field" and the keys of add_explanation(). Its texts are printable().
boost::json::object error_to_json(const Error& error);

/// Reads the keys of add_explanation(). A missing or malformed part is empty.
Explanation explanation_in(const boost::json::object& object);

/// Recovers the parts of a message that arrived without them: from a node of release 0.5.0, from a journal of that or
/// an earlier release, or from a program that was written for one. Those releases' wording can no longer change. It
/// also serves for the messages of gRPC, of a web server and of the option parser.
Explanation explanation_of_released_text(std::string_view message);

}  // namespace kimberlite
