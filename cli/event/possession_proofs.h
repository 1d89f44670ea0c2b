// Adds proofs of possession (proto/keys/key_claim.h) to events that register new keys. Thread-safe: no state.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>

#include "cli/network/founding.h"
#include "kimberlite/v1/event.pb.h"
#include "proto/base/error.h"
#include "proto/crypto/digest.h"

namespace kimberlite::cli {

/// Where the proofs for an event's new keys can come from.
struct ProofSources {
  std::map<std::string, std::string> key_files;  ///< files from the command line, by their public key in hexadecimal
  std::string offer_file;                        ///< the applicant's offer, or empty if there is none
  ProofsByKey from_offer;
};

/// Returns the first rules version under which the event can have proofs, or 0 if it adds no key.
std::uint32_t first_version_with_proofs(const v1::Event& event);

/// Returns the event with a proof for each new key that `sources` can prove. `party` signs the event. Fails with the
/// errors of load_key, or with MISSING_FIELD if there is an offer and one of the keys remains without a proof.
Result<v1::Event> with_possession_proofs(const v1::Event& event, const ProofSources& sources, const Digest& chain_id,
                                         std::string_view party);

}  // namespace kimberlite::cli
