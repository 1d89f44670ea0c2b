// Identifies a company or a person in the office's records. The functions fail as the stores do. Not thread-safe, like
// the session.
#pragma once

#include <cstdint>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "node/office/session.h"

namespace kimberlite::office {

namespace party_kind {
inline constexpr std::string_view kCompany = "company";  ///< The subject is its pseudonym.
inline constexpr std::string_view kPerson = "person";    ///< The subject is the person's id.
inline constexpr std::string_view kKey = "key";          ///< a person whom only the notes on this key name
inline constexpr std::string_view kForeign = "foreign";  ///< The subject is a name on certificates or applications.
}  // namespace party_kind

struct Party {
  std::string kind;
  std::string subject;
  std::string name = {};
  std::string holder = {};  ///< a person's office or company
  std::set<std::string> keys = {};
};

/// Returns the parties whose details the office has, except for foreign ones.
Result<std::vector<Party>> known_parties(Session& session);

/// Returns when the last of the party's keys stopped being valid, 0 if the ledger has none, or kKeysNotEnded.
std::int64_t keys_ended_ms(const Session& session, const Party& party);
inline constexpr std::int64_t kKeysNotEnded = INT64_MAX;

/// Present and earlier names, addresses and telephone numbers.
struct PartyDetails {
  std::set<std::string> own;
  std::set<std::string> others;
  /// The party's details that the session's administrator entered, except for names that another user approved.
  std::set<std::string> self_entered;
};
/// A company's own details include those of its people.
Result<PartyDetails> details_of(Session& session, const Party& party);

/// Returns a JSON array, which a statement can read with json_each().
std::string sql_list(const std::set<std::string>& texts);

}  // namespace kimberlite::office
