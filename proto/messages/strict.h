// Strict protobuf parsing. A message is accepted only if it parses completely, has no unknown fields or enum values at
// any depth, has only UTF-8 text of bounded length, and serialises back to the same bytes. Each value therefore has
// exactly one encoding. Thread-safe.
//
// The first call silences protobuf's own log in this process, except for fatal errors. Otherwise any client could flood
// the log by sending invalid UTF-8.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

#include "proto/base/error.h"

namespace google::protobuf {
class Message;
}

namespace kimberlite {

/// The default maximum size of a string field, in bytes. The schema may set a lower limit.
inline constexpr std::size_t kTextBytesMax = 512;
/// The default maximum number of entries in a repeated field.
inline constexpr std::size_t kRepeatedMax = 256;
/// The maximum nesting depth of messages.
inline constexpr int kNestingMax = 16;

/// Limits for parse_strict. Proof files and peer messages need higher limits than events.
struct StrictLimits {
  std::size_t text_bytes_max = kTextBytesMax;
  std::size_t repeated_max = kRepeatedMax;
};

/// Parses `bytes` into `message`. Fails with MALFORMED, UNKNOWN_FIELD, FIELD_OUT_OF_RANGE (unknown enum value, or too
/// many entries), NOT_UTF8 or TEXT_TOO_LONG. The error has the field's path, such as
/// "events[3].certificate_issue.hs_lines[0].code". The path of an unknown field ends in its number.
Result<void> parse_strict(std::string_view bytes, google::protobuf::Message& message, const StrictLimits& limits = {});

/// Returns the canonical bytes of a message: fields in number order, with defaults omitted. The message must have no
/// maps.
std::string serialize_canonical(const google::protobuf::Message& message);

}  // namespace kimberlite
