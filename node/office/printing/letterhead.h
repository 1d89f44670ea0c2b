// The name and postal address of the authority on an office's printed certificates. The ledger's contacts have no
// postal address, and earlier rules versions have no contacts. Not thread-safe, like the session.
#pragma once

#include <string>

#include "node/office/session.h"

namespace kimberlite::office {

/// Either text is empty if it is unknown.
struct Letterhead {
  std::string name = {};
  std::string address = {};
};

/// Returns the letterhead of an office of the node's participant. A name that is published on the ledger replaces the
/// stored one, because a certificate's check shows that name. Fails with the store's errors.
Result<Letterhead> letterhead_of(Session& session, const std::string& office);

/// Stores and logs the letterhead of the user's office. Fails with NOT_A_PARTICIPANT unless the user has an office's
/// key.
Result<void> save_letterhead(Session& session, const Letterhead& letterhead);

}  // namespace kimberlite::office
