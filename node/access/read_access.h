// Authenticates the sender of a read request, and determines its access scope (the data that it may read). Every API of
// the node uses this code. The result depends on the genesis document, the access token, the client's address and the
// requested host name. Thread-safe.
#pragma once

#include <boost/asio/ip/address.hpp>
#include <cstddef>
#include <map>
#include <mutex>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "node/access/own_host_names.h"
#include "node/access/reader.h"
#include "node/access/reader_addresses.h"
#include "proto/base/error.h"
#include "proto/base/types.h"
#include "proto/crypto/digest.h"
#include "proto/keys/access_token.h"
#include "proto/state/state_reader.h"

namespace kimberlite::access {

/// How far a client's clock may be ahead of the node's clock.
inline constexpr std::int64_t kClockSkewMs = 2LL * 60 * 1'000;
/// The capacity of the cache of verified access tokens. The cache is cleared when it is full.
inline constexpr std::size_t kVerifiedTokensMax = 1'024;

/// What the server knows about the sender of a request.
struct Caller {
  boost::asio::ip::address address;
  std::string access_token = {};  ///< The access token (proto/keys/access_token.h), or empty if none was sent.
  /// The host name in the request, without its port. Empty for protocols that browsers cannot use.
  std::string host = {};
  bool forwarded = false;  ///< True if the request declares that a proxy forwarded it.
  /// True if the request comes from a web page of another origin, or looks like that of a proxy that does not declare
  /// itself. It then gets no decrypted values without an access token.
  bool may_be_relayed = false;
  /// True if the request may carry a delegate's token. Such a reader has the scope of an anonymous client.
  bool accepts_delegates = false;
};

/// The ledger state and the times against which a request is authenticated.
struct AccessContext {
  const StateReader& state;
  TimeMs block_time;  ///< The time of the block that produced `state`.
  TimeMs now;         ///< The current time on this machine.
};

class ReadAccess {
 public:
  struct Rules {
    bool is_public{};  ///< True if the genesis document makes the log public.
    Digest chain_id;
    std::string node;  ///< The code of the participant that runs this node.
    std::vector<ReaderAddresses> readers;
    OwnHostNames names;
  };
  explicit ReadAccess(Rules rules) : rules_(std::move(rules)) {}

  /// Replaces the addresses that may read without a key.
  void set_readers(std::vector<ReaderAddresses> readers);

  /// Returns the caller's identity and access scope. A caller without a token is identified by its address, provided
  /// that it used one of this node's host names. Fails with PASS_REFUSED if the token is invalid, has expired, is for
  /// another network or node, or is signed by a key without read access.
  [[nodiscard]] Result<Reader> authenticate(const Caller& caller, const AccessContext& context) const;

 private:
  [[nodiscard]] Result<AccessToken> verify_token(const std::string& token) const;
  [[nodiscard]] Result<Reader> token_holder(const Caller& caller, const AccessContext& context) const;
  [[nodiscard]] Reader anonymous_reader(const Caller& caller, const AccessContext& context) const;

  Rules rules_;
  mutable std::mutex mutex_;  ///< Guards `rules_.readers` and `verified_`. The other rules never change.
  /// Verified access tokens, indexed by their encoded text.
  mutable std::map<std::string, AccessToken, std::less<>> verified_;
};

/// Returns the reader that holds `key`. Fails with PASS_REFUSED, giving the cause, if the key is not valid for `party`
/// or is of a kind that has no read access. A delegate's key is of such a kind, unless `accepts_delegates` is set.
Result<Reader> holder_of_key(const PublicKey& key, std::string_view party, const StateReader& state, TimeMs block_time,
                             bool accepts_delegates = false);
/// Returns whether the party is a participant that has been admitted and has not left.
bool is_member(std::string_view party, const StateReader& state, TimeMs block_time);

}  // namespace kimberlite::access
