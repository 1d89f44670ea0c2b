// Checks a message's fields against the constraints ("forms") that the schema declares in v1::FieldOption: which fields
// are required, and the formats of codes, numbers, keys and times. These checks need no ledger state, and include no
// rules on amounts, dates or parties. Thread-safe.
#pragma once

#include "proto/base/error.h"

namespace google::protobuf {
class Message;
}

namespace kimberlite {

/// Checks each field against the format that its schema declares (option `form`). Returns the first error in field
/// order, with the field's path: MISSING_FIELD, MALFORMED (bytes of the wrong size), MALFORMED_NUMBER,
/// FIELD_OUT_OF_RANGE or TEXT_TOO_LONG. A nested message is checked only if its field has the option `form`.
Result<void> check_forms(const google::protobuf::Message& message);

/// Fails with FIELD_OUT_OF_RANGE and the field's path if any text, at any depth, has characters that move the cursor,
/// hide text or begin a new line (printable.h).
Result<void> check_printable(const google::protobuf::Message& message);
/// Like check_printable, but stricter: every text must pass is_fully_visible.
Result<void> check_fully_visible(const google::protobuf::Message& message);

}  // namespace kimberlite
