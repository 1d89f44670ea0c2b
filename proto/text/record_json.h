// Parses state values, using the key's prefix to find their type, and converts them to JSON. Thread-safe: pure.
#pragma once

#include <google/protobuf/message.h>

#include <boost/json.hpp>
#include <memory>
#include <string>
#include <string_view>

#include "proto/base/error.h"

namespace kimberlite {

/// Parses a state value as the message type that belongs to its key. Fails with BAD_REQUEST if the key's kind is
/// unknown, and with MALFORMED if the value does not parse.
Result<std::unique_ptr<google::protobuf::Message>> parse_state_value(std::string_view key, std::string_view value);

/// Converts a record like message_to_json. For a received certificate, the receipt's amounts are included even if they
/// are zero.
boost::json::object record_to_json(const google::protobuf::Message& record);

}  // namespace kimberlite
