// Who asks a node, as far as he has shown it, and what he may see of the ledger. Whatever a node answers with state
// goes through here; tables go through node/tables/sight.h, which asks the same reader. Thread-safe: pure.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <string_view>

#include "proto/base/error.h"
#include "proto/base/types.h"
#include "proto/ed25519.h"

namespace kimberlite::access {

/// What somebody may see.
enum class Sight {
  kEverything,      ///< members, and everybody where the log is public
  kWithoutValues,   ///< observers: everything but what a certificate says in dollars, and reports still being discussed
  kOwnParcels,      ///< traders: the certificates that name them, their licences and notes, and what is open
  kOwnApplication,  ///< parties that are not admitted yet: their own reviews, and the open records
  kOpenRecords,     ///< anybody: the roll, measures and decisions; of a certificate, what its paper is worth
};

struct Reader {
  Sight sight = Sight::kOpenRecords;
  std::string participant = {};       ///< of a trader: who registered it; of an observer or applicant: its own code
  std::string trader = {};            ///< its pseudonym
  std::optional<PublicKey> key = {};  ///< that he showed; nullopt: none
  TimeMs until = {};                  ///< when he needs a new pass; 0: never
  std::string unknown_name = {};      ///< why he does not read from here: the name by which he asked this node
  bool is_at_home = false;            ///< an office of the node's own participant, or a program of the node's machine
};

/// Whether a reader may have what he asks for. NOT_A_PARTICIPANT, with whose key would do.
using Check = std::function<Result<void>(const Reader&)>;

/// NOT_A_PARTICIPANT: `what` is not for this reader, but for the key of `whose`.
std::unexpected<Error> not_for(const Reader& reader, std::string_view what, std::string_view whose);

/// Whether he may read this value of the state, as it stands there. `value`: nullopt if there is none.
Result<void> may_read_record(const Reader& reader, std::string_view key, const std::optional<std::string>& value);
/// The value as he may read it: to observers certificates tell no dollars. Errors: as may_read_record.
Result<std::optional<std::string>> shown_record(const Reader& reader, std::string_view key,
                                                std::optional<std::string> value);
/// Whether he may ask what the ledger says to an event that this key would sign (in hexadecimal digits). Members read
/// everything, so they may try what anybody would sign. Others try what they sign themselves.
Result<void> may_try(const Reader& reader, std::string_view key);
/// Whether he may list the records whose keys begin so. Of these he gets what shown_record gives.
Result<void> may_list_records(const Reader& reader, std::string_view prefix);
/// The same for the log's entries, which hold everything.
Result<void> may_read_log(const Reader& reader);

}  // namespace kimberlite::access
