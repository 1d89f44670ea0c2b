// Removes erased text from the node's files, after the erasure's transaction. Each step can be repeated, and an
// erasure's state changes only after its steps, so an interrupted purge is never taken for a complete one. Not
// thread-safe, like the session.
#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <vector>

#include "node/office/session.h"

namespace kimberlite::office {

struct Erasure {
  std::int64_t entry{};  ///< in the activity log
  TimeMs at;
  std::string kind;     ///< a Party's, or "retention"
  std::string subject;  ///< never a name
  std::string trader;   ///< whose waiting e-mail may have erased text
  /// "pending" until both stores have been rewritten, "copies" while `files` exist, "mail" while earlier e-mail waits,
  /// and then "complete".
  std::string state;
  std::string files;  ///< names in the data folder, separated by commas
};

/// Returns the erasures of parties that are unfinished or among the newest, and the latest one by the retention period,
/// newest first. Fails as the store does.
Result<std::vector<Erasure>> list_erasures(Store& store);

/// Returns true if e-mail to this trader or to the staff, written up to `until`, may still wait. It may be null.
using HasWaitingMail = std::function<bool(const std::string& trader, TimeMs until)>;

/// Advances the unfinished erasures, and returns them with their new states. It also erases notes again that a restore
/// has brought back. Call it outside a transaction. Fails as the stores and Store::rewrite() do.
Result<std::vector<Erasure>> finish_erasures(Session& session, const HasWaitingMail& has_waiting_mail);

}  // namespace kimberlite::office
