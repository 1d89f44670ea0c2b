// The enrolment of traders and officers. An officer or administrator sends a single-use link, the invited person
// submits a new key through it, and the key is then registered on the ledger. Not thread-safe, like the session.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "node/office/people/people.h"
#include "node/office/session.h"

namespace kimberlite::office {

inline constexpr std::int64_t kInvitationLifetimeMs = 7 * kDayMs;
/// The number of invitations that one office can create in 24 hours.
inline constexpr std::int64_t kInvitationsPerDayMax = 200;
inline constexpr std::size_t kTokenBytes = 32;
inline constexpr std::size_t kSaltBytes = 16;
/// The number of a company's newest keys for which registered names are listed.
inline constexpr std::int64_t kRegisteredNamesMax = 20;

/// An invitation to create a key. Keys, salts and proofs are in hex.
struct Invitation {
  std::int64_t id{};
  std::string state;
  std::string office;  ///< the office that invited the trader, or for which the officer will sign
  std::string trader;  ///< empty for an officer
  std::string name;    ///< the company's or officer's name at the time of the invitation
  std::string salt;
  std::string replaces;  ///< the lost key, or empty
  TimeMs created;
  TimeMs expires;
  std::string public_key;  ///< empty until a key is submitted
  std::string proof;
  std::int64_t person{};   ///< 0 if the link is for the company's own address
  std::string invited_by;  ///< the key that invited the person
  bool exporting{};        ///< an officer's role, like `importing`
  bool importing{};

  [[nodiscard]] bool is_for_officer() const { return trader.empty(); }
  /// Returns true if the invitation can still lead to a key, which is not on the ledger yet.
  [[nodiscard]] bool is_pending() const { return state == state::kOpen || state == state::kSubmitted; }
};

/// Returns the `private_digest` of the invited key, in hex: SHA-256 of "kimberlite/trader-name/v1", a zero
/// byte, the salt and the name. Thread-safe.
std::string name_digest(const Invitation& invitation);

struct NewInvitation {
  Invitation invitation;
  std::string token;  ///< in hex. The store keeps only its digest.
};

/// Invites a person, and cancels that person's pending invitations. `wanted` has either the pseudonym of a saved
/// company, or an office and a role, and may name a lost key. `invitee` has either an id, or a name and an address.
/// Without one, the link is for the company. Officers invite traders, and administrators invite officers. Fails with
/// NOT_A_PARTICIPANT, NOT_FOUND, MISSING_FIELD, UNKNOWN_KEY or RECORD_FULL. REQUIRES: an officer is an `invitee`.
Result<NewInvitation> invite(Session& session, Invitation wanted, const std::optional<Person>& invitee);
/// Cancels the pending invitations whose links are for the company's address, and returns their number. Does not check
/// who asks.
Result<std::int64_t> cancel_invitations_to(Session& session, const Company& company);
/// Does not check who asks.
Result<std::optional<Invitation>> newest_invitation_of(Session& session, std::int64_t person);
/// Only for those who can send it. Fails with NOT_FOUND, or with WRONG_STATE if the invitation's key is on the ledger.
Result<void> cancel_invitation(Session& session, std::int64_t id);
/// Returns the ids of the invitations whose links are neither cancelled nor used. Does not check who asks.
Result<std::set<std::int64_t>> open_invitation_ids(Store& store);
/// Returns the traders' unfinished invitations and the newest finished ones, newest first. Only for officers.
Result<std::vector<Invitation>> list_invitations(Session& session);

/// Returns the invitation of a link in any state. Its name is empty if the link no longer has a purpose, because an old
/// link must not reveal who is behind a pseudonym. Fails with NOT_FOUND.
Result<Invitation> open_invitation(Session& session, const std::string& token);
/// Stores the new key and its proof of possession, both in hex. Repeating a submission changes nothing. Fails with
/// NOT_FOUND, TOO_LATE (expired), WRONG_STATE (cancelled), EXISTS_ALREADY (used), PROOF_INVALID or KEY_EXISTS.
Result<Invitation> submit_key(Session& session, const std::string& token, const std::string& public_key,
                              const std::string& proof);

/// Returns the names that the keys on the ledger commit to, and those of submitted keys, newest first. A trader gets
/// only its own.
Result<std::vector<RegisteredName>> visible_registered_names(Session& session);

/// The invitations' part of follow_ledger().
Result<void> update_invitations(Session& session);

}  // namespace kimberlite::office
