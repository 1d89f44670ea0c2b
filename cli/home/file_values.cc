#include "cli/home/file_values.h"

#include <filesystem>

#include "cli/home/open_file.h"
#include "cli/home/stored_key.h"
#include "cli/home/viewing_keys.h"
#include "kimberlite/v1/options.pb.h"
#include "proto/base/encoding.h"
#include "proto/crypto/digest.h"
#include "proto/messages/schema.h"
#include "proto/text/message_json.h"

namespace kimberlite::cli {

Result<std::string> resolve_file_value(const google::protobuf::FieldDescriptor& field, const std::string& text) {
  const v1::FieldOption& option = field_option(field);
  const bool is_key = option.form() == v1::FieldOption::PUBLIC_KEY;
  if (!is_key && option.form() != v1::FieldOption::DIGEST) return text;
  std::error_code status;
  if (!std::filesystem::is_regular_file(text, status)) {
    if (from_hex(text)) return text;
    return fail(Reason::BAD_REQUEST, json_name(field), "the file \"" + text + "\" does not exist",
                "Give an existing file or 64 hexadecimal digits.");
  }
  if (field.containing_type() == v1::KeyViewing::descriptor()) {
    TRY_ASSIGN(const auto key, load_viewing_key(text));
    return to_hex(key.public_key());
  }
  if (is_key || option.of_key()) {
    TRY_ASSIGN(const auto key, load_key(text));
    return is_key ? key.public_key().hex() : sha256(key.public_key().view()).hex();
  }
  TRY_ASSIGN(const auto file, OpenFile::open(text));
  TRY_ASSIGN(const Digest digest, file.digest());
  return digest.hex();
}

}  // namespace kimberlite::cli
