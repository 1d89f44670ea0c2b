// The guided step after a theft: lists what a stolen key has left behind, and ends what the user does not recognize.
// Not thread-safe.
#pragma once

#include <boost/json/object.hpp>
#include <optional>
#include <string>
#include <vector>

#include "cli/event/keys/review_arguments.h"
#include "cli/home/home.h"
#include "cli/nodes/client.h"
#include "cli/nodes/submitter.h"
#include "cli/terminal/context.h"
#include "kimberlite/v1/state.pb.h"
#include "proto/base/error.h"
#include "proto/base/types.h"

namespace kimberlite::cli {

/// Fails with BAD_REQUEST if a time or a key is malformed or a time is in the future, or with the errors of the home
/// folder and nodes. A time may be a date, which means midnight UTC.
Result<void> check_review_arguments(const Context& context, const KeyReviewArguments& arguments);

/// Returns when the root key was replaced, if the home folder and the ledger show that `key replace` has recently done
/// that with this new recovery key (a file or a digest). Fails with the errors of files, nodes and proofs.
Result<std::optional<TimeMs>> find_recent_replacement(const Context& context, const std::string& party,
                                                      const std::string& recovery_key);

/// Runs the review, and returns its findings for --json. Without --json, it prints them and may prompt on a terminal.
/// `replacement` is the key.replace that this command has just sent, if any. Fails as TheftSearch::find() does, with
/// BAD_REQUEST if an option is wrong, the user declines or the root key is needed and missing, or with the ledger's
/// refusal. It can then be run again.
Result<boost::json::object> review_keys(const Context& context, const KeyReviewArguments& arguments,
                                        const Verdict* replacement = nullptr);

/// Marks the key as revoked and returns true if a replacement of the root key has ended it, which its stored record
/// does not show. Fails with the node's error.
Result<bool> apply_end_with_root_key(NodeClient& node, v1::KeyRecord& key);
/// Does the same with any node, and prints a warning if none responds.
bool apply_end_with_root_key(const Context& context, const ClientConfig& config, v1::KeyRecord& key);

/// Returns a note for `show` if the key has ended with the root key. Prints a warning if that cannot be checked.
std::vector<std::string> fetch_key_notes(const Context& context, const ClientConfig& config, v1::KeyRecord key);

}  // namespace kimberlite::cli
