// Compares a genesis document with the defaults and with the agreed template, and prints all of it for the founders
// who must accept it. Thread-safe: no state.
#pragma once

#include <ostream>
#include <string_view>
#include <vector>

#include "cli/terminal/message_fields.h"
#include "kimberlite/v1/genesis.pb.h"
#include "proto/base/error.h"
#include "proto/genesis.h"

namespace kimberlite::cli {

/// Returns the fields in which the document differs from one whose template sets only the required fields. The
/// participants and their lots have no default, and each participant's default prefix is its code.
std::vector<FieldDifference> differences_from_defaults(const v1::Genesis& document);

/// Returns the fields in which the document differs from what the template produces. A participant whose offer is not
/// among `offers` is taken from the document with its lots, and is expected to have offered no prefix. Fails with
/// BAD_CONFIGURATION if the template yields no valid document with these participants.
Result<std::vector<FieldDifference>> differences_from_template(const v1::Genesis& document,
                                                               const v1::Genesis& network_template,
                                                               const std::vector<v1::Genesis>& offers);

/// Prints every field of the document, a summary, the differences from the defaults and the fingerprint.
void print_genesis(const GenesisDocument& document, std::ostream& out);

/// Prints one line for each difference. `reference` names the source of the expected values, such as "template".
void print_differences(const std::vector<FieldDifference>& differences, std::string_view reference, std::ostream& out);

}  // namespace kimberlite::cli
