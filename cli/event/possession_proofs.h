// Adds proofs of possession (proto/keys/key_claim.h) to events that register new keys. Not thread-safe.
#pragma once

#include <map>
#include <string>

#include "cli/event/event_draft.h"
#include "cli/event/event_session.h"
#include "cli/network/founding.h"
#include "proto/base/error.h"

namespace kimberlite::cli {

/// Where the proofs for an event's new keys can come from.
struct ProofSources {
  std::map<std::string, std::string> key_files;  ///< files from the command line, by their public key in hexadecimal
  std::string offer_file;                        ///< the applicant's offer, or empty if there is none
  ProofsByKey from_offer;
};

/// Adds a proof for each new key that `sources` can prove, if the rules version has a field for it. Fails with the
/// errors of load_key, or with MISSING_FIELD if there is an offer and one of the keys remains without a proof.
Result<void> add_key_proofs(const EventSession& session, const ProofSources& sources, EventDraft& draft);

}  // namespace kimberlite::cli
