// The home folder's keys, as the local console uses them. The browser can list the keys and request signatures, but a
// secret key never leaves this process. Only user(), caller() and parties() are thread-safe.
#pragma once

#include <boost/json/fwd.hpp>
#include <filesystem>
#include <optional>
#include <ostream>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "proto/base/error.h"
#include "proto/crypto/digest.h"
#include "proto/crypto/ed25519.h"

namespace kimberlite::cli {

/// The holder of one of the console's keys.
struct ConsoleUser {
  std::string party;
  std::string holder;  ///< the office, trader or administrator; empty for the party's own key
  bool is_trader{};
  bool is_administrator{};

  /// Returns true if the user may not read all of the party's certificates and prices.
  [[nodiscard]] bool is_restricted() const { return is_trader || is_administrator; }
  /// Returns the value of --read-as that selects this user's key.
  [[nodiscard]] std::string key_name() const { return holder.empty() ? party : party + "/" + holder; }
};

class ConsoleKeys {
 public:
  /// Loads the keys of offices, traders, administrators and observers. With `root_keys`, also loads the root keys of
  /// participants and of the UN Security Council. Never loads node keys or recovery keys. If `chain_id` is set, only
  /// envelopes for that network are signed. Fails with BAD_REQUEST if there is no usable key, or with the errors of
  /// load_key.
  static Result<ConsoleKeys> open(const std::filesystem::path& keys, bool root_keys, std::optional<Digest> chain_id,
                                  std::ostream& warnings);

  /// Returns the keys in file order, as [{"public_key": hex, "party": "EC", "holder": "EC-BE-ANTWERP"}, ...]. Root keys
  /// that were not loaded come last and have no "public_key".
  [[nodiscard]] boost::json::array list() const;
  /// Returns the holder of a public key, which is given in hex. Fails with UNKNOWN_KEY.
  [[nodiscard]] Result<ConsoleUser> user(std::string_view public_key) const;
  /// Returns the holder of the key that signed the access token in an Authorization header, if it is a loaded key.
  [[nodiscard]] std::optional<ConsoleUser> caller(std::string_view authorization) const;
  /// Returns the parties of the loaded keys.
  [[nodiscard]] std::set<std::string> parties() const;
  /// Returns the party that the access token in an Authorization header names. Without a valid token, returns
  /// parties().
  [[nodiscard]] std::set<std::string> parties_of_caller(std::string_view authorization) const;
  /// Signs an envelope or an access token. `message` begins with a signature tag that identifies its kind. Prints a
  /// summary of each signed envelope to `log`. Errors:
  /// - BAD_REQUEST: the message is neither a valid envelope nor an access token.
  /// - WRONG_NETWORK: the envelope is for another network.
  /// - UNKNOWN_KEY: `public_key` is not among the loaded keys.
  [[nodiscard]] Result<Signature> sign(std::string_view public_key, std::string_view message, std::ostream& log) const;
  /// Returns the secret with which the web console encrypts the drafts of this key's user. It is HMAC-SHA-256 of
  /// "kimberlite/v1/drafts", keyed with the signing key's seed, and so is the same on every machine. Fails with
  /// UNKNOWN_KEY.
  [[nodiscard]] Result<Digest> draft_secret(std::string_view public_key) const;

 private:
  struct Entry {
    ConsoleUser user;
    SecretKey key;
  };
  [[nodiscard]] Result<const Entry*> find(std::string_view public_key) const;

  std::optional<Digest> chain_id_;
  std::vector<Entry> entries_;
  std::vector<std::string> unopened_root_keys_;  ///< parties whose root key file was found but not loaded
};

}  // namespace kimberlite::cli
