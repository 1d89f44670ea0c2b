// The enrolment of traders. An officer invites a company with a single-use link, the trader submits a new key through
// it, and the officer registers that key on the ledger. Not thread-safe, like the session.
#pragma once

#include <cstddef>
#include <cstdint>
#include <set>
#include <string>
#include <vector>

#include "node/office/session.h"

namespace kimberlite::office {

inline constexpr std::int64_t kInvitationLifetimeMs = 7 * kDayMs;
/// The number of invitations that one office can create in 24 hours.
inline constexpr std::int64_t kInvitationsPerDayMax = 200;
inline constexpr std::size_t kTokenBytes = 32;
inline constexpr std::size_t kSaltBytes = 16;
/// The number of a company's newest keys for which registered names are listed.
inline constexpr std::int64_t kRegisteredNamesMax = 20;

/// Returns the `private_digest` of the invited trader's key, in hex: SHA-256 of "kimberlite/trader-name/v1", a zero
/// byte, the salt and the name. Thread-safe.
std::string name_digest(const Invitation& invitation);

struct NewInvitation {
  Invitation invitation;
  std::string token;  ///< in hex. The store keeps only its digest.
};

/// Invites a saved company, and cancels its other invitations whose keys are not on the ledger. `replaces` is empty or
/// one of the trader's keys, in hex. Only for officers. Fails with NOT_FOUND, UNKNOWN_KEY or RECORD_FULL.
Result<NewInvitation> invite(Session& session, const std::string& trader, const std::string& replaces);
/// Cancels the trader's invitations whose keys are not on the ledger, and returns their number. Does not check who
/// asks.
Result<std::int64_t> cancel_pending_invitations(Store& store, const std::string& trader);
/// Only for officers. Fails with NOT_FOUND, or with WRONG_STATE if the invitation's key is on the ledger.
Result<void> cancel_invitation(Session& session, std::int64_t id);
/// Returns the ids of the invitations whose links are neither cancelled nor used. Does not check who asks.
Result<std::set<std::int64_t>> open_invitation_ids(Store& store);
/// Returns all unfinished invitations and the newest finished ones, newest first. Only for officers.
Result<std::vector<Invitation>> list_invitations(Session& session);

/// Returns the invitation of a link in any state. Its name is empty if the link no longer has a purpose, because an old
/// link must not reveal who is behind a pseudonym. Fails with NOT_FOUND.
Result<Invitation> open_invitation(Session& session, const std::string& token);
/// Stores the trader's key and its proof of possession, both in hex. Repeating a submission changes nothing. Fails with
/// NOT_FOUND, TOO_LATE (expired), WRONG_STATE (cancelled), EXISTS_ALREADY (used), PROOF_INVALID or KEY_EXISTS.
Result<Invitation> submit_key(Session& session, const std::string& token, const std::string& public_key,
                              const std::string& proof);

/// Returns the names that the keys on the ledger commit to, and those of submitted keys, newest first. A trader gets
/// only its own.
Result<std::vector<RegisteredName>> visible_registered_names(Session& session);

/// The invitations' part of follow_ledger().
Result<void> update_invitations(Session& session);

}  // namespace kimberlite::office
