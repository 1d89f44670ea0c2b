// Tests whether a field of an event has been filled in. Thread-safe: pure.
#pragma once

#include <google/protobuf/descriptor.h>
#include <google/protobuf/message.h>

#include <boost/json.hpp>
#include <vector>

#include "kimberlite/v1/event.pb.h"
#include "proto/text/message_json.h"

namespace kimberlite::prepare {

/// Returns true if the field is unset. A zero counts as unset, because the wire format cannot distinguish the two.
inline bool is_empty(const google::protobuf::Message& message, const google::protobuf::FieldDescriptor& field) {
  const auto& reflection = *message.GetReflection();
  return field.is_repeated() ? reflection.FieldSize(message, &field) == 0 : !reflection.HasField(message, &field);
}

/// Returns true if the field is unset, and the user did not set it to 0 in `typed`, the JSON from which it was parsed.
inline bool is_omitted(const google::protobuf::Message& message, const google::protobuf::FieldDescriptor& field,
                       const boost::json::object& typed) {
  if (!is_empty(message, field)) return false;
  const boost::json::value* written = typed.empty() ? nullptr : typed.if_contains(json_name(field));
  return written == nullptr || written->is_null();
}

/// Returns the message as message_to_json() does, with the figures that the user set to 0 in `typed`.
inline boost::json::object with_typed_zeros(const google::protobuf::Message& message,
                                            const boost::json::object& typed) {
  std::vector<int> zeros;
  for (int index = 0; index < message.GetDescriptor()->field_count(); ++index) {
    const google::protobuf::FieldDescriptor& field = *message.GetDescriptor()->field(index);
    const bool is_figure =
        shape_of(field) == Shape::kHundredths || field.cpp_type() == google::protobuf::FieldDescriptor::CPPTYPE_UINT32;
    if (is_figure && !is_omitted(message, field, typed)) zeros.push_back(field.number());
  }
  return message_to_json(message, zeros);
}

/// Returns true if any of the three fields for origins is set. None of them is filled in then.
inline bool states_origin(const v1::CertificateIssue& issue) {
  return !issue.origin().empty() || !issue.origins().empty() || issue.unknown_origin();
}

}  // namespace kimberlite::prepare
