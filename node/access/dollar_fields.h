// The fields of state records that hold dollar amounts, which observers may not read. Thread-safe.
#pragma once

#include <google/protobuf/descriptor.h>

namespace kimberlite::access {

/// Returns true if `field` of a state record, or of a message nested in one, is declared as a dollar amount. A test
/// checks that these fields match the dollar columns in node/tables/policy_records.cc.
bool is_dollar_field(const google::protobuf::FieldDescriptor& field);
/// Returns true if `field` holds the bytes of an event that can have a price. No table has a column for it.
bool is_encoded_with_dollars(const google::protobuf::FieldDescriptor& field);

}  // namespace kimberlite::access
