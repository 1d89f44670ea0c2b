// Finds and loads the keys in a home folder. The layout under keys/ is:
// - <PARTICIPANT>/root.key, body-<OFFICE>.key, trader-<PSEUDONYM>.key, administrator-<NAME>.key and node.key
// - <OBSERVER>/observer.key, CLOCK/clock.key and UNSC/sanctions.key
// - <PARTY>/next.key, the recovery key that can replace the party's top-level key
//
// Not thread-safe, because keys are cached on first use.
#pragma once

#include <filesystem>
#include <iostream>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "cli/home/stored_key.h"
#include "proto/base/error.h"
#include "proto/crypto/ed25519.h"

namespace kimberlite::cli {

/// A signing key and the party on whose behalf it signs (the envelope's `participant`).
struct Signer {
  std::string party;
  const SecretKey* key = nullptr;  ///< owned by the wallet
  std::string holder;              ///< the office or trader that owns the key; empty for other keys
};

/// Loads and caches the keys in a home folder's keys/.
class Wallet {
 public:
  explicit Wallet(std::filesystem::path keys, std::ostream& warnings = std::cerr)
      : keys_(std::move(keys)), warnings_(warnings) {}

  /// These methods return one specific key. Each fails with BAD_REQUEST, naming the file, if the key is missing.
  Result<Signer> root(const std::string& participant) { return signer(participant, "root.key"); }
  Result<Signer> office(const std::string& participant, const std::string& office) {
    return signer(participant, "body-" + office + ".key");
  }
  Result<Signer> trader(const std::string& participant, const std::string& pseudonym) {
    return signer(participant, "trader-" + pseudonym + ".key");
  }
  Result<Signer> administrator(const std::string& participant, const std::string& name) {
    return signer(participant, "administrator-" + name + ".key");
  }
  Result<Signer> clock() { return signer("CLOCK", "clock.key"); }
  /// Returns the key at the top of the party's key hierarchy: a root, observer, clock or sanctions key.
  Result<Signer> top_level_key(const std::string& party) { return signer(party, top_level_key_file(party)); }
  /// Returns the file name of the party's top-level key.
  [[nodiscard]] std::string top_level_key_file(const std::string& party) const;
  /// Returns the recovery key, which can replace the party's top-level key.
  Result<Signer> recovery_key(const std::string& party) { return signer(party, "next.key"); }
  /// Makes the recovery key the party's top-level key (such as root.key) by renaming its file. Call it after the ledger
  /// has accepted the replacement. The old key is kept as replaced-<N>.key.
  Result<void> promote_recovery_key(const std::string& party);
  /// Returns the party's only key of the given `kind`, which is "body" (an office), "trader", "delegate" or
  /// "administrator". Fails with BAD_REQUEST if the party has none or several.
  Result<Signer> only_key_of_kind(const std::string& party, const std::string& kind);
  /// Loads a key from an arbitrary path, to sign for `party`.
  Result<Signer> key_from_file(const std::string& party, const std::string& file);
  /// Returns the key in the party's `file`, or generates one if the file is missing. Writes a new key only if `save` is
  /// set.
  Result<Signer> find_or_create(const std::string& party, const std::string& file, bool save);
  /// These return whether the wallet has any key of the party, or the key of one of its offices.
  [[nodiscard]] bool has_key(const std::string& party) const;
  [[nodiscard]] bool has_key(const std::string& party, const std::string& office) const;
  /// Returns the names of the party's key files that begin with `prefix`, including keys that are not saved yet.
  [[nodiscard]] std::set<std::string> key_files(const std::string& party, const std::string& prefix) const;
  /// Returns the sorted codes of the parties that have a key folder.
  [[nodiscard]] std::vector<std::string> parties() const;
  /// Returns the party's offices with their public keys, and last its top-level key with an empty name. Skips
  /// unreadable files. The keys are those of public_key_for_display(), so use them only to choose a file.
  [[nodiscard]] std::vector<std::pair<std::string, PublicKey>> official_keys(const std::string& party) const;

 private:
  Result<Signer> signer(const std::string& party, const std::string& file);

  std::filesystem::path keys_;
  std::ostream& warnings_;
  std::map<std::string, SecretKey> cache_;
};

}  // namespace kimberlite::cli
