// Founding a network by letters, so that nobody ever holds another's secret key. Each participant offers its public
// keys, the address of its node, its offices and its stock, signed by its root key. Whoever gathers the letters makes
// the genesis document of them. The same letters and the same template give the same bytes. Thread-safe: no state.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "cli/network/network_template.h"
#include "kimberlite/v1/genesis.pb.h"
#include "proto/base/error.h"
#include "proto/ed25519.h"
#include "proto/genesis.h"

namespace kimberlite::cli {

/// An offer: the participant's part of a genesis document (one participant, with its prefixes and lots), as a C2SP
/// signed note. REQUIRES: `root` is the key that the part names.
std::string format_offer(const v1::Genesis& part, const SecretKey& root);

/// The part of a genesis document that an offer holds. `file` names it in errors: BAD_REQUEST if it is none, or offers
/// what is not a participant's own; PROOF_INVALID if it is not as its root key signed it.
Result<v1::Genesis> read_offer(std::string_view text, const std::string& file);

/// Appends an offer's participant, prefixes and lots to `genesis`. A participant that then has no prefix gets its code.
void add_offer_to(v1::Genesis& genesis, const v1::Genesis& offer);

/// The genesis document of a template and the offers, in whatever order they come. BAD_REQUEST if a participant has two
/// of them, BAD_CONFIGURATION for what the document lacks.
Result<GenesisDocument> gather(const NetworkTemplate& wanted, const std::vector<v1::Genesis>& offers);

/// Returns the names of the fields in which the document differs from the offer, for the offer's participant. Its lots
/// and prefixes must be those that add_offer_to() yields with `network_template`, which may be empty.
std::vector<std::string> differences(const v1::Genesis& document, const v1::Genesis& offer,
                                     const v1::Genesis& network_template);

}  // namespace kimberlite::cli
