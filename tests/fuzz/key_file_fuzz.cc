// Fuzzes key files, which users copy, mail and edit. A file must either hold one key that survives a round trip, or be
// rejected with BAD_REQUEST.
#include <string>

#include "cli/home/stored_key.h"
#include "edits.h"
#include "proto/base/assert.h"
#include "proto/base/text_file.h"

namespace {

using namespace kimberlite;

void check_file(const std::string& text) {
  const std::string lines = normalize_text_file(text);
  KIMBERLITE_ASSERT(
      !lines.contains('\r') && !lines.contains(" \n") && !lines.starts_with('\n') && !lines.ends_with("\n\n"),
      "normalized text has only LF line ends, and no trailing spaces or outer blank lines");
  const auto stored = cli::parse_key_file(text, "a.key");
  if (!stored) {
    KIMBERLITE_ASSERT(stored.error().reason == Reason::BAD_REQUEST && !stored.error().message.empty(),
                      "a rejected file gets BAD_REQUEST and a message");
    return;
  }
  const std::string normal(normalize_key_file(text).view());
  if (const auto* key = std::get_if<ProtectedKey>(&stored->key)) {
    const std::string line = format_protected_key(*key);
    KIMBERLITE_ASSERT(normal.find(line) != std::string::npos, "a protected key has one text");
    return;
  }
  if (const auto* uri = std::get_if<std::string>(&stored->key)) {
    KIMBERLITE_ASSERT(!uri->empty() && uri->find('\n') == std::string::npos && normal.find(*uri) != std::string::npos,
                      "the URI of a key on a token is the rest of its line");
    return;
  }
  const auto& key = std::get<SecretKey>(stored->key);
  const auto again = cli::parse_key_file(format_key(key).view(), "b.key");
  KIMBERLITE_ASSERT(again && again->commented_public_key == key.public_key(),
                    "a key and its public key comment survive a round trip");
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  static const SecretKey key = SecretKey::generate();
  static const std::string open = "# the office's\r\n" + std::string(format_key(key).view());
  static const std::string closed =
      "# the office's\n" + format_protected_key(protect_key(key, "seven green parrots")) + "\n";
  check_file(fuzz::text_of(data, size));
  check_file("\xFF\xFE" + fuzz::text_of(data, size));
  check_file(fuzz::apply_edits(open, data, size));
  check_file(fuzz::apply_edits(closed, data, size));
  check_file(fuzz::apply_edits("kimberlite-key-token-v1 pkcs11:token=Ministry;object=root\n", data, size));
  return 0;
}
