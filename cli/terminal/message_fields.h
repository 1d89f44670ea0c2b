// Prints and compares protobuf messages field by field. It works by reflection, so a field that is added to a schema
// appears without further code. Thread-safe: pure.
#pragma once

#include <boost/json.hpp>
#include <string>
#include <vector>

#include "cli/terminal/table.h"

namespace google::protobuf {
class Message;
}

namespace kimberlite::cli {

/// Returns every field of the message, named and formatted as message_to_json does. An unset field is null, except that
/// numbers and flags without presence tracking are 0 or false. An event becomes its "action" followed by its fields.
/// A listing of unconnected participants has one text for each participant. Data that this release cannot decode is
/// reported under "unreadable". A field that only confidential networks accept appears only if it is set, and so
/// does one from rules version 6 on, which few events have.
boost::json::object all_fields(const google::protobuf::Message& message);

/// One scalar value of a message, at any nesting depth.
struct FlatField {
  std::string path;   ///< the name in templates and errors, such as "stock[0].lot"
  std::string label;  ///< the name for display, such as "stock 1: lot"
  std::string value;  ///< never empty, and not yet escaped for a terminal
};

/// Returns the values of a message's JSON form in order. A list of plain values is one field.
std::vector<FlatField> flatten_fields(const boost::json::object& fields);

/// Returns the result of flatten_fields() as a printable list of labels and values.
FieldList labelled_fields(const boost::json::object& fields);

/// A field or list entry in which two messages differ.
struct FieldDifference {
  std::string path;  ///< such as "stock[0].lot"; for a missing list entry, the path of the list
  std::string actual;
  std::string expected;
};

/// Compares the all_fields() of two messages of one type. The order of a list's entries is ignored, and an entry that
/// only one of the lists has is reported as a whole.
std::vector<FieldDifference> field_differences(const boost::json::object& actual, const boost::json::object& expected);

}  // namespace kimberlite::cli
