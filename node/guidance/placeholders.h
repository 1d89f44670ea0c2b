// Fills an incomplete event with placeholder values, so that a dry run can check the other fields. Events with
// placeholders are never signed. Thread-safe: pure function.
#pragma once

#include "proto/base/types.h"

namespace google::protobuf {
class Message;
}

namespace kimberlite::guidance {

/// Puts a well-formed value into each empty field that is required or is free text. Times and dates are set to `now`.
void fill_with_placeholders(google::protobuf::Message& message, TimeMs now);

}  // namespace kimberlite::guidance
