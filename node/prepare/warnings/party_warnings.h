// Decides which companies a certificate needs, for every client. The scheme requires a certificate to identify its
// exporter and its importer, although the ledger's rules do not. Thread-safe if the state reader is.
//
// - "no_exporter" and "no_importer" mean that a company is not identified. A form should not continue without it.
// - "importer_not_enrolled" means that the importer cannot use the ledger for this shipment, which is allowed.
#pragma once

#include <vector>

#include "kimberlite/v1/event.pb.h"
#include "node/prepare/warnings/warnings.h"
#include "proto/state/state_reader.h"

namespace kimberlite::prepare {

/// Appends the warnings about the companies of a certificate that a completed event issues, replaces, records or
/// amends. REQUIRES: the genesis state is applied.
void add_party_warnings(const StateReader& state, const v1::Event& event, const SigningParty& signer,
                        std::vector<EventWarning>& warnings);

}  // namespace kimberlite::prepare
