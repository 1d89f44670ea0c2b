// Decides which people get e-mail. It asks the ledger each time, so a revocation counts however it was signed. `trader`
// is a company's pseudonym, or empty for the staff. Every function fails as the store does. Not thread-safe.
#pragma once

#include <string_view>
#include <vector>

#include "node/office/people/people.h"

namespace kimberlite::office {

/// Returns true if a person with this address has a revoked key, and nobody with it has an approved, unexpired one.
Result<bool> is_mail_stopped(Store& store, const KeyStatusLookup& status_of, std::string_view trader,
                             std::string_view address);

/// Returns the people who have an address and an active key.
Result<std::vector<Person>> reachable_people(Store& store, const KeyStatusLookup& status_of, std::string_view trader);
/// Returns the administrators among them, except the one with the code `except`.
Result<std::vector<Person>> reachable_administrators(Store& store, const KeyStatusLookup& status_of,
                                                     std::string_view except);

/// Adds a notice for each reachable administrator other than the user, or one for the office if there is none.
Result<void> notify_administrators(Session& session, Notice::Kind kind);

}  // namespace kimberlite::office
