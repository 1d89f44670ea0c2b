// Founds a network from signed offers, so that no participant ever holds another's secret key. An offer contains a
// participant's public keys, node address, offices and opening stock, signed with its root key. The same offers and
// template always produce the same genesis document. Thread-safe: no state.
#pragma once

#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "cli/network/network_template.h"
#include "kimberlite/v1/genesis.pb.h"
#include "proto/base/error.h"
#include "proto/crypto/ed25519.h"
#include "proto/genesis/genesis.h"
#include "proto/keys/key_claim.h"
#include "proto/log/signed_note.h"

namespace kimberlite::cli {

/// Size limit of an offer file. It leaves room for a signed note in UTF-16 with longer line ends.
inline constexpr std::size_t kOfferFileBytesMax = 3 * kNoteBytesMax;

/// Proofs of possession (key_claim.h), by the 32 bytes of the public key.
using ProofsByKey = std::map<std::string, Signature>;

/// The most proofs that fit into an offer, beside its signature and viewing key. An admission cannot have that many
/// keys.
inline constexpr std::size_t kOfferProofsMax = kNoteSignaturesMax - 2;

/// The tag with which a root key signs the viewing key in an offer, followed by the offer's text.
inline constexpr std::string_view kOfferViewingKeyTag = "kimberlite/v1/offer-viewing-key";

/// Returns the keys that admitting the offer's participant would add, without proofs. REQUIRES: `part` has one
/// participant.
std::vector<NewKey> keys_in_offer(const v1::Genesis& part);

/// Returns a signed offer as a C2SP signed note. `part` is a partial genesis document with one participant and its
/// prefixes and lots. Each proof, and the participant's viewing key, becomes a further signature line, which earlier
/// releases ignore.
/// REQUIRES: `root` is that participant's root key, and there are at most kOfferProofsMax proofs.
std::string format_offer(const v1::Genesis& part, const SecretKey& root, const ProofsByKey& proofs = {});

/// Returns the valid proofs in an offer. `part` is what read_offer() has returned for `text`.
ProofsByKey proofs_in_offer(std::string_view text, const v1::Genesis& part);

/// Verifies an offer and returns its part of the genesis document. `file` names the offer in errors. Fails with
/// BAD_REQUEST if the text is not an offer or contains more than the participant's own data, and with PROOF_INVALID if
/// the signature is invalid. Accepts a copy whose line ends, encoding or outer blank lines were changed.
Result<v1::Genesis> read_offer(std::string_view text, const std::string& file);

/// Appends an offer's participant, certificate number prefixes and stock lots to `genesis`. A participant without a
/// prefix gets the one in `list` if that has `completes_named`, and otherwise its code. The viewing key is omitted
/// unless `genesis` has confidential values.
void add_offer_to(v1::Genesis& genesis, const v1::Genesis& offer, const ParticipantList* list = nullptr);

/// A verified offer, and the file that it came from.
struct OfferFile {
  std::string file;
  v1::Genesis part;
};

/// Builds the genesis document from a template and the offers, whose order does not matter. Fails with BAD_REQUEST if a
/// participant has two offers or the template lists it as not connected, and with BAD_CONFIGURATION if an offer fails
/// check_offer(), two nodes have one address, or the document is invalid. Errors name the files and participants of the
/// offers concerned.
Result<GenesisDocument> genesis_from_offers(const NetworkTemplate& wanted, const std::vector<OfferFile>& offers);

/// Compares a participant's data in the genesis document with its offer, and returns the names of the differing fields.
/// The expected lots and prefixes are those that `network_template` and the offer produce. The
/// template may be null. The viewing key counts only if the document has confidential values.
std::vector<std::string> differences_from_offer(const v1::Genesis& document, const v1::Genesis& offer,
                                                const NetworkTemplate* network_template);

}  // namespace kimberlite::cli
