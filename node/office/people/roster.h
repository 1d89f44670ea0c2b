// Lists people together with their keys on the ledger and their invitations. Not thread-safe, like the session.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "kimberlite/v1/state.pb.h"
#include "node/office/invitations.h"
#include "node/office/people/people.h"

namespace kimberlite::office {

struct HeldKey {
  std::string public_key;  ///< in hex
  KeyStatus status{};
  v1::KeyRecord record;
};

/// A person, or a key that nobody has named.
struct RosterEntry {
  Person person;
  std::vector<HeldKey> keys = {};             ///< ordered by status
  std::optional<Invitation> invitation = {};  ///< the newest one

  [[nodiscard]] KeyStatus status() const { return keys.empty() ? KeyStatus::kUnregistered : keys.front().status; }
};

struct Roster {
  std::vector<RosterEntry> entries;
  bool has_two_administrators{};  ///< true if two different administrators can sign
};

/// Returns a company's people, or the staff if `trader` is empty. Fails with NOT_A_PARTICIPANT if a trader asks for
/// any but its own.
Result<Roster> read_roster(Session& session, const std::string& trader);

/// Gives each unnamed key the first line of its latest note, which is how release 0.4.0 named keys. It does nothing for
/// a trader, who may not read notes, or if the notes are unreadable, which the node reports to its operator.
void add_noted_names(Session& session, Roster& roster);

}  // namespace kimberlite::office
