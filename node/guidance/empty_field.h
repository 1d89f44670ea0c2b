// Tests whether a field of an event has been filled in. Thread-safe: pure function.
#pragma once

#include <google/protobuf/descriptor.h>
#include <google/protobuf/message.h>

namespace kimberlite::guidance {

/// Returns true if the field is unset. A zero counts as unset, because the wire format cannot distinguish the two.
inline bool is_empty(const google::protobuf::Message& message, const google::protobuf::FieldDescriptor& field) {
  const auto& reflection = *message.GetReflection();
  return field.is_repeated() ? reflection.FieldSize(message, &field) == 0 : !reflection.HasField(message, &field);
}

}  // namespace kimberlite::guidance
