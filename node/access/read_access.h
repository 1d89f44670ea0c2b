// Who is it that asks? The one decision for every port and every question, by what the genesis document says, the
// pass that the caller shows, the address that calls, and the name by which it calls. Thread-safe.
#pragma once

#include <boost/asio/ip/address.hpp>
#include <cstddef>
#include <map>
#include <mutex>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "node/access/own_names.h"
#include "node/access/reader.h"
#include "node/access/reader_addresses.h"
#include "proto/base/error.h"
#include "proto/base/types.h"
#include "proto/digest.h"
#include "proto/read_pass.h"
#include "proto/state_reader.h"

namespace kimberlite::access {

/// Clocks of readers may be ahead of the node's by so much.
inline constexpr std::int64_t kClocksDifferMs = 2LL * 60 * 1'000;
/// Most passes whose signature is not verified anew. With one more, all are forgotten.
inline constexpr std::size_t kVerifiedPassesMax = 1'024;

/// A question's sender, as a port sees it.
struct Caller {
  boost::asio::ip::address address;
  std::string pass = {};   ///< a reader's pass (proto/read_pass.h); empty: none was shown
  std::string host = {};   ///< by which name the node was asked, without a port; empty: browsers cannot ask this port
  bool forwarded = false;  ///< a proxy asks for somebody else, and says so
};

/// The ledger at one moment.
struct Moment {
  const StateReader& state;
  TimeMs block_time;  ///< of the state's block
  TimeMs now;         ///< by this machine's clock
};

class ReadAccess {
 public:
  struct Rules {
    bool is_public{};  ///< genesis opens the log to everybody
    Digest chain_id;
    std::string node;  ///< the participant whose node this is
    std::vector<ReaderAddresses> readers;
    OwnNames names;
  };
  explicit ReadAccess(Rules rules) : rules_(std::move(rules)) {}

  /// PASS_REFUSED: the pass is of another network or node, has ended, or its key is none that reads. Whoever shows none
  /// is known by his address, if he asks this node by a name of its own.
  [[nodiscard]] Result<Reader> reader(const Caller& caller, const Moment& moment) const;

 private:
  [[nodiscard]] Result<ReadPass> opened(const std::string& pass) const;
  [[nodiscard]] Result<Reader> holder_of(const std::string& pass, const Moment& moment) const;
  [[nodiscard]] Reader stranger(const Caller& caller, const Moment& moment) const;

  const Rules rules_;
  mutable std::mutex mutex_;
  mutable std::map<std::string, ReadPass, std::less<>> verified_;  ///< by their texts
};

/// Who holds this key, and so reads. PASS_REFUSED, with the cause: the key is not in force for the party, or none that
/// reads.
Result<Reader> holder_of_key(const PublicKey& key, std::string_view party, const StateReader& state, TimeMs block_time);
/// Returns whether the party is a participant that has been admitted and has not left.
bool is_member(std::string_view party, const StateReader& state, TimeMs block_time);

}  // namespace kimberlite::access
