// Reviews a participant's keys after its root key was replaced: reports what the replacement has undone, lists the keys
// that a thief of the old root key could have added, and revokes those that the user chooses. Not thread-safe.
#pragma once

#include <boost/json/object.hpp>
#include <cstdint>
#include <string>
#include <vector>

#include "cli/home/home.h"
#include "cli/nodes/client.h"
#include "cli/terminal/context.h"
#include "kimberlite/v1/state.pb.h"
#include "proto/base/error.h"
#include "proto/base/types.h"

namespace kimberlite::cli {

struct KeyReviewArguments {
  std::string party;
  std::string revoke_since;  ///< revoke the listed keys that were registered at or after this time; may be empty
  bool yes = false;          ///< never prompt
  std::string node;          ///< the node to read first, because it has the replacement; may be empty
};

/// Parses the value of --revoke-since, which is a time or a date (midnight UTC). Fails with BAD_REQUEST if it is
/// neither, and with NOT_YET_IN_FORCE if the ledger does not record who registers keys under `rules_version`.
Result<TimeMs> parse_revoke_since(const std::string& text, std::uint32_t rules_version);

/// Runs the review, and returns its findings for --json. Without --json, it prints them and may prompt on a terminal.
/// The revocations share one envelope, unless there are more than kEnvelopeEventsMax. Fails with NOT_FOUND if the party
/// is not a participant whose root key was replaced under rules that record this, or with the errors of the nodes.
Result<boost::json::object> review_keys(const Context& context, const KeyReviewArguments& arguments);

/// Marks the key as revoked and returns true if a replacement of the root key has ended it, which its stored record
/// does not show. Fails with the node's error.
Result<bool> apply_end_with_root_key(NodeClient& node, v1::KeyRecord& key);
/// Does the same with any node, and prints a warning if none responds.
bool apply_end_with_root_key(const Context& context, const ClientConfig& config, v1::KeyRecord& key);

/// Returns a note for `show` if the key has ended with the root key. Prints a warning if that cannot be checked.
std::vector<std::string> fetch_key_notes(const Context& context, const ClientConfig& config, v1::KeyRecord key);

}  // namespace kimberlite::cli
