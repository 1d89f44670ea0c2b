// Keeps a certificate's foreign party in step with its corrections, so that no print names the company of an earlier
// destination or trader. Not thread-safe, like the session.
#pragma once

#include <string>

#include "node/office/records.h"
#include "node/office/session.h"

namespace kimberlite::office {

/// Like save_name(), but the foreign party takes effect only with the certificate's correction `id`, which may be
/// pending or applied. It is ignored if a later correction has changed that side again. Also fails with NOT_FOUND.
Result<void> save_corrected_party(Session& session, const std::string& number, const std::string& id,
                                  const ForeignParty& party);

/// The corrections' part of follow_ledger(). Each applied correction acts once: it stores the party that was saved for
/// it, or else removes the foreign party if it changed the destination or the foreign trader.
Result<void> update_corrected_parties(Session& session);

}  // namespace kimberlite::office
