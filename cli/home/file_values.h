// Lets the user give a file name for a field that takes a public key or a digest. Thread-safe.
#pragma once

#include <string>

#include "proto/base/error.h"

namespace google::protobuf {
class FieldDescriptor;
}

namespace kimberlite::cli {

/// For a key or digest field, converts a file name to the hex public key or digest. Returns hex text and the values of
/// other fields unchanged. Fails with BAD_REQUEST if the text is neither a file nor hex, or with the errors of load_key
/// and OpenFile.
Result<std::string> resolve_file_value(const google::protobuf::FieldDescriptor& field, const std::string& text);

}  // namespace kimberlite::cli
