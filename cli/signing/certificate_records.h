// Finds the certificate records that a printed number or an id names. Thread-safe if the state reader is.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "cli/nodes/client.h"
#include "cli/nodes/remote_state.h"
#include "cli/terminal/context.h"
#include "kimberlite/v1/state.pb.h"
#include "proto/base/error.h"
#include "proto/genesis/genesis.h"
#include "proto/state/state_reader.h"

namespace kimberlite::cli {

/// For an id, returns that record. For a printed number, returns the certificate that the exporter issued and then the
/// importers' records, oldest first. Voided records are included. The result is empty if there is no record.
std::vector<v1::CertificateRecord> certificates_named(const StateReader& state, const std::string& number);

/// Returns facts::whole_number(), and tells the user if the digits changed. It reads the genesis document if no node
/// responds. Returns any other text unchanged.
std::string resolve_typed_number(const Context& context, const std::string& typed, std::string_view event = {});

/// Returns a reader of the records that the genesis document defines.
RemoteState genesis_records(const GenesisDocument& genesis);

/// Prefetches the records that an assessment of the certificate with this number or id usually reads, in two round
/// trips. The assessment fetches any other record itself. Fails as NodeClient::prefetch() does.
Result<void> prefetch_certificate(NodeClient& node, const std::string& number);
/// Like prefetch_certificate(), for a certificate that is about to be issued.
Result<void> prefetch_draft(NodeClient& node, const std::string& number, const std::string& exporter,
                            const std::string& importer);

/// Returns the record that a reader means by the name for which certificates_named() returned `records`: the only
/// one that is not voided, or else the issued certificate or the only record. Otherwise returns null.
const v1::CertificateRecord* obvious_record(const std::vector<v1::CertificateRecord>& records);

/// Returns the BAD_REQUEST error that asks the user to choose among `records`.
Error ambiguous_number(const std::string& number, const std::vector<v1::CertificateRecord>& records);

/// Returns the BAD_REQUEST error for a printed number that cannot be resolved without a node. `importer` may be empty.
Error id_needed_offline(const std::string& number, const std::string& importer);

/// Returns the cause in the history line by which recording the certificate put its goods on hold. Returns "" if they
/// are not on hold, or if a later event held them.
std::string cause_of_recorded_hold(const v1::CertificateRecord& certificate);

/// Returns the newest holder of the number's prefix, or "".
std::string prefix_holder_now(const StateReader& state, const std::string& number);

/// Returns true if `code` is a participant that does not use this ledger.
bool is_listed_as_unconnected(const StateReader& state, const std::string& code);

}  // namespace kimberlite::cli
