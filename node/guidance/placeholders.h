// Fills an incomplete event with placeholder values, so that a dry run can check the other fields. Events with
// placeholders are never signed. Thread-safe: pure function.
#pragma once

#include <string>

#include "kimberlite/v1/event.pb.h"
#include "proto/base/types.h"
#include "proto/state/state_reader.h"

namespace google::protobuf {
class Message;
}

namespace kimberlite::guidance {

/// Puts a well-formed value into each empty field that is required or is free text. Times and dates are set to `now`.
void fill_with_placeholders(google::protobuf::Message& message, TimeMs now);

/// Adapts a filled event of `party` to a network with confidential values, and returns it. It replaces the prices with
/// an encrypted placeholder, and gives a comment or a dissent the form that the review's state requires. `message` is
/// changed too. REQUIRES: the genesis state is applied.
v1::Event with_confidential_placeholders(const StateReader& state, TimeMs now, const std::string& party,
                                         google::protobuf::Message& message);

}  // namespace kimberlite::guidance
