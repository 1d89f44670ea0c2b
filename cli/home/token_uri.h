// Parses a PKCS#11 URI (RFC 7512), and finds the connected tokens that it matches. Not thread-safe: token_key.cc makes
// all calls under one lock.
#pragma once

#include <p11-kit/p11-kit.h>
#include <p11-kit/uri.h>

#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "proto/base/error.h"
#include "proto/keys/key_file.h"

namespace kimberlite::cli {

/// A token that is in its reader.
struct TokenSlot {
  CK_FUNCTION_LIST* module{};
  CK_SLOT_ID slot{};
};

class TokenUri {
 public:
  /// Fails with BAD_REQUEST. The error does not quote the text, which may contain a PIN.
  static Result<TokenUri> parse(std::string_view text);

  /// Returns the URI without `pin-value` and without unknown query attributes. Only this form may be stored or printed.
  [[nodiscard]] const std::string& text() const { return text_; }
  /// Returns the value of `pin-value`, or nullopt if the URI has none.
  [[nodiscard]] std::optional<SecretText> pin_value() const;
  /// Returns the path of the file that `pin-source` names, or an empty string.
  [[nodiscard]] std::string pin_file() const;
  /// Returns the attributes that select a key on a token: its label and its id. They point into this object.
  [[nodiscard]] std::vector<CK_ATTRIBUTE> key_attributes() const;
  /// Returns the initialized tokens that match the URI's module, library, slot and token attributes. Fails with
  /// BAD_REQUEST if the module cannot be loaded, or if no token matches.
  [[nodiscard]] Result<std::vector<TokenSlot>> find_tokens() const;

  /// Returns a BAD_REQUEST error about this URI.
  [[nodiscard]] std::unexpected<Error> error(std::string_view cause, Remedy remedy) const;

 private:
  TokenUri() : parsed_(p11_kit_uri_new(), p11_kit_uri_free) {}
  [[nodiscard]] Result<std::vector<CK_FUNCTION_LIST*>> load_modules() const;
  [[nodiscard]] bool matches(CK_FUNCTION_LIST* module, CK_SLOT_ID slot) const;

  std::shared_ptr<P11KitUri> parsed_;
  std::string text_;
};

}  // namespace kimberlite::cli
