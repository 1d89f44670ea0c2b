// Compares a genesis document with the defaults and with the agreed template, and prints all of it for the founders
// who must accept it. Thread-safe: no state.
#pragma once

#include <ostream>
#include <string>
#include <string_view>
#include <vector>

#include "cli/network/founding.h"
#include "cli/network/network_template.h"
#include "cli/terminal/message_fields.h"
#include "kimberlite/v1/genesis.pb.h"
#include "proto/base/error.h"
#include "proto/genesis/genesis.h"

namespace kimberlite::cli {

/// Returns the fields in which the document differs from the defaults, which are the values that a minimal template
/// produces. The participants and their lots have no default. A participant's default certificate number prefix is its
/// code, or the one in the newest list. The comparison omits the unconnected participants and the shipped list's
/// territories, which print_genesis() lists separately.
std::vector<FieldDifference> differences_from_defaults(const v1::Genesis& document);

/// Rebuilds the genesis document from the template and the offers, and returns the fields in which `document` differs
/// from the result. If a participant's offer is not in `offers`, its entry and lots are copied from `document`, and it
/// is assumed to have offered no prefix. Fails with BAD_CONFIGURATION if the rebuilt document is invalid.
Result<std::vector<FieldDifference>> differences_from_template(const v1::Genesis& document,
                                                               const NetworkTemplate& network_template,
                                                               const std::vector<OfferFile>& offers);

/// Returns a warning if the network starts under an older rules version than the newest, and otherwise "".
std::string old_rules_warning(const v1::Genesis& genesis);

/// Returns a warning if nobody can impose an embargo under the network's first rules version, and otherwise "".
std::string embargo_warning(const v1::Genesis& genesis);

/// Returns a warning for each unconnected participant that has a caution in the shipped list, and no measure.
/// Returns none for a replay network, which carries no real trade and may be set in another year.
std::vector<std::string> unconnected_warnings(const v1::Genesis& genesis);

/// Returns a warning for each connected participant without a viewing key, if the network has confidential values.
std::vector<std::string> viewing_key_warnings(const v1::Genesis& genesis);

/// Prints every field of the document, a summary, the permanent choices, the participants without a receipt policy, the
/// differences from the defaults and the fingerprint. Each unconnected participant takes one row of a table.
void print_genesis(const GenesisDocument& document, std::ostream& out);

/// Prints one line for each difference. `reference` names the source of the expected values, such as "template".
void print_differences(const std::vector<FieldDifference>& differences, std::string_view reference, std::ostream& out);

/// Returns the chain id in groups of four digits, for reading aloud.
std::string grouped_fingerprint(const Digest& chain_id);
/// Returns a typed fingerprint in lower case, without spaces, line breaks or separators. Does not validate it.
std::string ungrouped_fingerprint(const std::string& text);

}  // namespace kimberlite::cli
