// Reads a record's corrections from a node, for `kimberlite correct NUMBER` and `kimberlite show`. Not thread-safe.
#pragma once

#include <optional>
#include <string>

#include "cli/home/home.h"
#include "cli/terminal/context.h"
#include "node/prepare/corrections/review.h"
#include "proto/base/error.h"

namespace kimberlite::cli {

/// Prints the corrections that the home folder's offices can make on a certificate, licence or note, as commands, and
/// the pending ones. `party` and `office` may be empty. Fails with NOT_FOUND, with BAD_REQUEST for an ambiguous number
/// or a rules version without corrections, and with the errors of the nodes.
Result<void> list_corrections(const Context& context, const std::string& typed, const std::string& party,
                              const std::string& office);

/// Returns the corrections of the record with this state key, with the prices that the reader can open. For the key of
/// a correction, the result has only that one. Returns nullopt if none was ever proposed. Fails with the errors of the
/// nodes.
Result<std::optional<prepare::CorrectionHistory>> fetch_corrections(const Context& context, const ClientConfig& config,
                                                                    const std::string& key,
                                                                    const google::protobuf::Message& record);

}  // namespace kimberlite::cli
