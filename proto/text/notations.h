// Infers the decimal separator and date order that an imported file uses. Each field is treated separately, because one
// file can mix data from weighing scales, spreadsheets and manual entry. Thread-safe: plain values.
#pragma once

#include <boost/json.hpp>
#include <map>
#include <string>
#include <string_view>

#include "proto/text/typed_value.h"

namespace google::protobuf {
class Descriptor;
class FieldDescriptor;
}  // namespace google::protobuf

namespace kimberlite {

using Notations = std::map<const google::protobuf::FieldDescriptor*, Notation>;

/// Infers each field's decimal separator and date order from all of the field's values in a file.
class FileNotationLearner {
 public:
  void add(const google::protobuf::FieldDescriptor& field, std::string_view text);
  /// Learns each field's number or date notation from the strings in `object`, which is a message of `type` in JSON.
  /// Keys that are not fields are ignored.
  void add(const boost::json::object& object, const google::protobuf::Descriptor& type);

  [[nodiscard]] Notations learned() const;
  /// Returns the field's first value that can be read in two ways, such as "1,234" or "01/02/2007". Returns "" if there
  /// is none.
  [[nodiscard]] std::string first_ambiguous(const google::protobuf::FieldDescriptor& field) const;

 private:
  std::map<const google::protobuf::FieldDescriptor*, NotationLearner> learners_;
};

}  // namespace kimberlite
