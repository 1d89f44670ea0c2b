// Selects the key that signs access tokens, which are needed on networks whose log only members may read. Thread-safe.
#pragma once

#include <cstdint>
#include <filesystem>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <string_view>

#include "cli/terminal/context.h"
#include "proto/base/error.h"
#include "proto/base/types.h"
#include "proto/crypto/digest.h"
#include "proto/crypto/ed25519.h"
#include "proto/genesis/genesis.h"

namespace kimberlite::cli {

/// Returns how far a node's clock is ahead of this machine's, limited to one day in either direction. `node_time` is
/// the ledger time in a status response just received from the node. REQUIRES: the network uses the wall clock, not the
/// simulated clock of a replay network.
std::int64_t node_clock_ahead_ms(TimeMs node_time);

class AccessKey {
 public:
  /// The key in `file` is loaded on first use, because loading may prompt for a passphrase.
  AccessKey(std::string party, std::filesystem::path file, Digest chain_id)
      : party_(std::move(party)), file_(std::move(file)), chain_id_(chain_id) {}
  /// Signs with a key that is already unlocked. REQUIRES: `key` outlives this object.
  AccessKey(std::string party, const SecretKey& key, Digest chain_id);

  /// Returns an "authorization" header value with an access token that was signed in the last minute. `node` is the
  /// participant whose node gets the request. That node's clock is `clock_ahead_ms` ahead of this machine's, and the
  /// token's expiry is shifted to match. Fails with the errors of load_key, or if a hardware token cannot sign.
  [[nodiscard]] Result<std::string> authorization(std::string_view node, std::int64_t clock_ahead_ms = 0) const;

  [[nodiscard]] const std::string& party() const { return party_; }
  /// Returns false if the key's file is that of a trader, an administrator or an observer.
  [[nodiscard]] bool is_governments() const {
    const std::string name = file_.filename().string();
    return !name.starts_with("trader-") && !name.starts_with("administrator-") && name != "observer.key";
  }

 private:
  const std::string party_;
  const std::filesystem::path file_;
  const Digest chain_id_;
  mutable std::once_flag opened_;
  mutable std::optional<Result<SecretKey>> key_;
  struct SignedHeader {
    TimeMs until;
    std::string text;
  };
  mutable std::mutex mutex_;
  mutable std::map<std::string, SignedHeader> newest_;  ///< by node; guarded by `mutex_`
};

/// Returns the key that signs access tokens. With --read-as, that is the named key, and a missing key fails with
/// BAD_REQUEST. Otherwise picks a key from the home folder, preferring one without a passphrase, and returns null if
/// the log is public or there is no key.
Result<std::shared_ptr<const AccessKey>> load_access_key(const GlobalOptions& options, const GenesisDocument& genesis);
/// Like load_access_key(), but also picks a key if the log is public, because a public log does not open the documents.
Result<std::shared_ptr<const AccessKey>> load_document_access_key(const GlobalOptions& options,
                                                                  const GenesisDocument& genesis);

/// Returns a key that may use the office records of `party`: the one that --read-as names, or else the party's best
/// office key or root key. Fails with BAD_REQUEST if the home folder has none.
Result<std::shared_ptr<const AccessKey>> load_officers_access_key(const GlobalOptions& options,
                                                                  const GenesisDocument& genesis,
                                                                  const std::string& party);

}  // namespace kimberlite::cli
